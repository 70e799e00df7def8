package dev.talma.support;

import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;

/// Reads the table "Breaking changes" in the section `Unreleased` of the changelog. Its columns say
/// who is affected, what they will see, and the upgrade step.
public final class BreakingChanges {
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  private BreakingChanges() {}

  /// {@return the [names][#names(String)] in the project's changelog}
  public static Set<String> names() throws IOException {
    return names(Files.readString(Path.of("../../CHANGELOG.md")));
  }

  /// {@return the strings in code font in the first column of each row that has an upgrade step}
  public static Set<String> names(String changelog) {
    return changelog
        .lines()
        .dropWhile(line -> !line.equals("## [Unreleased]"))
        .skip(1)
        .takeWhile(line -> !line.startsWith("## "))
        .dropWhile(line -> !line.equals("### Breaking changes"))
        .skip(1)
        .takeWhile(line -> !line.startsWith("### "))
        .map(line -> line.split("\\|"))
        .filter(cells -> cells.length == 4 && !cells[3].isBlank())
        .flatMap(cells -> CODE.matcher(cells[1]).results())
        .map(code -> code.group(1))
        .collect(toSet());
  }
}
