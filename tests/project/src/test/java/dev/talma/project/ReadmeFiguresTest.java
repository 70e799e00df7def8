package dev.talma.project;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Holds the figures of the README equal to those of the page about performance. Another library has
/// the faster one of its two settings.
class ReadmeFiguresTest {
  private final List<List<List<String>>> measured = tables("docs/manual/performance.md");

  @Test
  void readmeHasTheFiguresOfThePerformancePage() {
    String changes = "PostgreSQL: changes";
    String flows = "200 callers";
    String ask = "ask, one after the other, median";
    var expected =
        List.of(
            List.of(figure(ask, "Talma"), "Pekko: " + figure(ask, "Pekko")),
            List.of(
                figure(changes, "Talma"),
                "Pekko: " + best(changes, "Pekko, states", "Pekko, events")),
            List.of(figure(flows, "Talma"), "DBOS: " + bestOfDbos(flows)),
            List.of(figure("one caller", "Talma"), "DBOS: " + bestOfDbos("one caller")));

    assertEquals(
        expected,
        tables("README.md").stream()
            .filter(table -> table.getFirst().contains("Talma"))
            .flatMap(table -> table.stream().skip(2))
            .map(row -> row.subList(1, row.size()))
            .toList());
  }

  private String bestOfDbos(String name) {
    return best(name, "DBOS, 10 connections", "DBOS, 50 connections");
  }

  private String best(String name, String... columns) {
    return Stream.of(columns)
        .map(column -> figure(name, column))
        .max(Comparator.comparingDouble(rate -> Double.parseDouble(rate.replaceAll("[^0-9.]", ""))))
        .orElseThrow();
  }

  /// {@return the only figure in a row and a column, with the unit from the row's second cell}
  private String figure(String name, String column) {
    List<String> found = new ArrayList<>();
    for (var table : measured) {
      int index = table.getFirst().indexOf(column);
      for (var row : table) {
        if (index >= 0 && row.getFirst().equals(name)) {
          found.add((row.get(index) + " " + row.get(1)).replace(" 1/s", "/s"));
        }
      }
    }
    assertEquals(1, found.size(), () -> "figures of " + name + " for " + column + ": " + found);
    return found.getFirst();
  }

  /// {@return the cells of each row of each table of a page}
  private static List<List<List<String>>> tables(String page) {
    return Stream.of(DocumentationTest.read(Modules.ROOT.resolve(page)).split("(\r?\n){2}"))
        .filter(block -> block.startsWith("|"))
        .map(table -> table.lines().map(ReadmeFiguresTest::cells).toList())
        .toList();
  }

  private static List<String> cells(String row) {
    return Stream.of(row.replace("**", "").substring(1).split("\\|")).map(String::strip).toList();
  }
}
