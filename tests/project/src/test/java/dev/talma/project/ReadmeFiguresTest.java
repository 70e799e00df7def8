package dev.talma.project;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Holds the figures of the README equal to those of the page about performance. Another library has
/// the figure of its best set-up.
class ReadmeFiguresTest {
  private static final Comparator<String> HIGHER =
      Comparator.comparingDouble(figure -> Double.parseDouble(figure.replaceAll("[^0-9.]", "")));

  private final List<List<List<String>>> measured = tables("docs/manual/performance.md");

  @Test
  void readmeHasTheFiguresOfThePerformancePage() {
    String changes = "PostgreSQL: changes";
    String pairs = "ping-pong, 32 pairs";
    String flows = "200 callers";
    String ask = "ask, one after the other, median";
    var expected =
        List.of(
            List.of(figure(pairs, "Talma loop"), best(pairs, "Pekko", HIGHER.reversed())),
            List.of(figure(ask, "Talma"), best(ask, "Pekko", HIGHER.reversed())),
            List.of(figure(changes, "Talma"), best(changes, "Pekko", HIGHER)),
            List.of(figure(flows, "Talma"), best(flows, "DBOS", HIGHER)),
            List.of(figure("one caller", "Talma"), best("one caller", "DBOS", HIGHER)));

    assertEquals(
        expected,
        tables("README.md").stream()
            .filter(table -> table.getFirst().contains("Talma"))
            .flatMap(table -> table.stream().skip(2))
            .map(row -> row.subList(1, row.size()))
            .toList());
  }

  private String best(String name, String peer, Comparator<String> better) {
    return peer + ": " + figures(name, peer).stream().max(better).orElseThrow();
  }

  private String figure(String name, String library) {
    List<String> found = figures(name, library);
    assertEquals(1, found.size(), () -> "figures of " + name + " for " + library + ": " + found);
    return found.getFirst();
  }

  /// {@return a row's figure for each set-up of a library, with the unit from the row's second cell}
  private List<String> figures(String name, String library) {
    List<String> found = new ArrayList<>();
    for (var table : measured) {
      List<String> columns = table.getFirst();
      for (var row : table) {
        for (int index = 0; index < columns.size(); index++) {
          if (row.getFirst().equals(name) && columns.get(index).startsWith(library)) {
            found.add((row.get(index) + " " + row.get(1)).replace(" 1/s", "/s"));
          }
        }
      }
    }
    return found;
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
