package dev.talma.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.benchmarks.Measurement.Result;
import dev.talma.benchmarks.PublishedTable.Column;
import dev.talma.benchmarks.PublishedTable.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class PagesTest {
  private static final PublishedTable TABLE =
      new PublishedTable(
          "test",
          List.of(new Column(Side.PEKKO, "peer"), new Column(Side.EVENTS, "own")),
          List.of(new Entry("row", List.of("key"))));

  private static Cell measured(double value, boolean atLeast) {
    return new Cell.Measured(List.of(new Sample(value, atLeast)));
  }

  private static Report report(String key, String unit, Cell peer) {
    var machine = new Machine("today", "25", "fast", 2, "Linux", new WakeUp(5, 0.2));
    var result =
        new Result(
            Line.of(key, "title", unit),
            Map.of(Side.PEKKO, peer, Side.EVENTS, measured(20, false)));
    return new Report(
        JsonReport.of(machine, Effort.QUICK, Options.parse().forks(), List.of(result)));
  }

  private static String row(String unit, Cell peer) {
    return TABLE.markdown(report("key", unit, peer)).lines().toList().getLast();
  }

  @Test
  void pagesHaveTheFiguresOfThePublishedRun() throws IOException {
    Path root = Path.of("..");
    var report = new Report(Files.readString(root.resolve(Pages.SAMPLES)));
    for (var page : new Pages(report).in(root).entrySet()) {
      assertEquals(
          page.getValue(),
          Files.readString(page.getKey()),
          "run ./talma bench publish " + Pages.SAMPLES);
    }
  }

  @Test
  void figureIsBoldIfAPeerBeatsIt() {
    assertEquals("| row | ns | 10 | **20** |", row("ns", measured(10, false)));
    assertEquals("| row | ns | 30 | 20 |", row("ns", measured(30, false)));
    assertEquals("| row | 1/s | 10 | 20 |", row("1/s", measured(10, false)));
    assertEquals("| row | 1/s | 30 | **20** |", row("1/s", measured(30, false)));
    assertEquals("| row | ns | > 10 | 20 |", row("ns", measured(10, true)));
    assertEquals("| row | ns | – | 20 |", row("ns", new Cell.Absent()));
  }

  @Test
  void failedOrMissingFigureIsNotPublished() {
    assertThrows(Options.UsageException.class, () -> row("ns", new Cell.Failed("it broke")));
    Report other = report("other", "ns", measured(10, false));
    assertThrows(Options.UsageException.class, () -> TABLE.markdown(other));
  }

  @Test
  void onlyTheTableAfterTheCommentIsReplaced() {
    String page = "| first |\n\n<!-- bench: a -->\n\n| old |\n| rows |\n\nText.\n\n| last |\n";
    assertEquals(
        page.replace("| old |\n| rows |", "| new |"), Pages.withTable(page, "a", "| new |\n"));
    assertThrows(Options.UsageException.class, () -> Pages.withTable(page, "b", "| new |\n"));
  }

  @Test
  void eachMeasuredSystemOfEachPublishedLineHasAColumn() {
    Map<String, Line> measured =
        PublishedTables.rows().stream()
            .flatMap(row -> row.lines().stream())
            .collect(Collectors.toMap(Line::key, line -> line));
    for (PublishedTable table : PublishedTables.ALL) {
      Set<Side> sides =
          table.entries().stream()
              .flatMap(entry -> entry.keys().stream())
              .flatMap(key -> measured.get(key).sources().keySet().stream())
              .collect(Collectors.toSet());
      assertEquals(
          sides,
          table.columns().stream().map(Column::side).collect(Collectors.toSet()),
          table.name());
    }
  }
}
