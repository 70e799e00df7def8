package dev.talma.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks that "Talma on one page" stays short, and is enough for a reader without other pages.
class OnePageTest {
  private static final Path MANUAL = Modules.ROOT.resolve("docs/manual");
  private static final Pattern IMPORT = Pattern.compile("import (dev\\.talma[a-z.]*)\\.(\\w+);");

  private final String page = DocumentationTest.read(MANUAL.resolve("one-page.md"));

  @Test
  void pageHasAtMost4200WordsAndNoInferredVariables() {
    int words = page.split("\\s+").length;
    assertTrue(words <= 4_200, words + " words");
    assertFalse(Pattern.compile("\\bvar\\b").matcher(page).find());
  }

  @Test
  void pageHasAtMostSixWorstMistakes() {
    String list = page.substring(page.indexOf("## The worst mistakes")).split("\n## ", -1)[0];
    long mistakes = Pattern.compile("(?m)^(\\d+\\.|-) ").matcher(list).results().count();
    assertTrue(mistakes >= 1 && mistakes <= 6, mistakes + " mistakes");
  }

  @Test
  void pageLinksEachPageOfTheManual() throws IOException {
    try (Stream<Path> files = Files.list(MANUAL)) {
      assertEquals(
          List.of("one-page.md"),
          files
              .map(it -> it.getFileName().toString())
              .filter(it -> it.endsWith(".md") && !page.contains("](" + it + ")"))
              .toList());
    }
  }

  @Test
  void pageNamesThePackageOfEachTypeThatItUses() throws IOException {
    String code =
        DocumentationTest.read(
            DocumentationTest.sources()
                .filter(it ->
                    it.getParent().endsWith("main/java/com/example/tickets")
                        || it.endsWith("tickets/TicketsTest.java")));
    List<MatchResult> imports = IMPORT.matcher(code).results().toList();
    assertFalse(imports.isEmpty());
    for (MatchResult each : imports) {
      assertTrue(
          page.lines()
              .anyMatch(row ->
                  row.contains("| `" + each.group(1) + "` |")
                      && row.contains("`" + each.group(2) + "`")),
          each.group());
    }
  }
}
