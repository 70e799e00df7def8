package dev.talma.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// Checks that each command in the documentation exists, in the script `talma` or in `talma-cli`.
class DocumentedCommandsTest {
  private static final Path ROOT = Path.of("../..");
  private static final String SCRIPT = "./talma";

  /// The program, a command, and perhaps a subcommand.
  private static final Pattern CALL =
      Pattern.compile("(\\./talma|talma-cli\\.jar|`talma) ([a-z][a-z-]*)(?: ([a-z][a-z-]*))?");

  private final Map<String, CommandLine> ofTool = TalmaCli.commandLine().getSubcommands();
  private final String script = Files.readString(ROOT.resolve("talma"));

  /// The labels of the script's last `case`.
  private final Set<String> ofScript =
      Pattern.compile("(?m)^  ([a-z| -]+)\\)")
          .matcher(script.substring(script.lastIndexOf("\ncase $command in")))
          .results()
          .flatMap(it -> Stream.of(it.group(1).split(" \\| ")))
          .collect(Collectors.toSet());

  DocumentedCommandsTest() throws IOException {}

  @Test
  void eachDocumentedCommandExists() throws IOException {
    List<String> known = new ArrayList<>();
    List<String> unknown = new ArrayList<>();
    for (Path page : pages()) {
      CALL.matcher(Files.readString(page))
          .results()
          .forEach(it -> (exists(it) ? known : unknown).add(page + ": " + it.group()));
    }
    assertEquals(List.of(), unknown);
    assertFalse(known.isEmpty(), "no command was found");
  }

  @Test
  void scriptHasEachCommandOfTheToolAndShowsItInItsHelp() {
    assertEquals(
        List.of(),
        ofTool.keySet().stream()
            .filter(it -> !ofScript.contains(it) || !script.contains("\n  " + it + " "))
            .toList());
  }

  private boolean exists(MatchResult call) {
    CommandLine command = ofTool.get(call.group(2));
    if (call.group(1).equals(SCRIPT) ? !ofScript.contains(call.group(2)) : command == null) {
      return false;
    }
    return command == null
        || call.group(3) == null
        || command.getSubcommands().isEmpty()
        || command.getSubcommands().containsKey(call.group(3));
  }

  private static List<Path> pages() throws IOException {
    List<Path> pages = new ArrayList<>(List.of(ROOT.resolve("README.md")));
    pages.add(ROOT.resolve("CONTRIBUTING.md"));
    for (String folder : List.of("manual", "reference", "contributors")) {
      try (Stream<Path> files = Files.walk(ROOT.resolve("docs").resolve(folder))) {
        files.filter(it -> it.toString().endsWith(".md")).forEach(pages::add);
      }
    }
    try (Stream<Path> examples = Files.list(ROOT.resolve("examples"))) {
      examples.map(it -> it.resolve("README.md")).filter(Files::exists).forEach(pages::add);
    }
    return pages;
  }
}
