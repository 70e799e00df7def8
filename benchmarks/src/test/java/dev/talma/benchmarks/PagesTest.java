package dev.talma.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.benchmarks.Measurement.Result;
import dev.talma.benchmarks.PublishedTable.Column;
import dev.talma.benchmarks.PublishedTable.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class PagesTest {
  private static final PublishedTable TABLE =
      new PublishedTable(
          "test",
          List.of(new Column(Side.PEKKO, "peer"), new Column(Side.HANDLER, "own")),
          List.of(new Entry("row", "key")));

  private static Cell measured(double value, boolean atLeast) {
    return new Cell.Measured(List.of(new Sample(value, atLeast)));
  }

  private static Report report(String key, String unit, Side side, Cell peer) {
    Map<Side, Cell> cells = Map.of(side, peer, Side.HANDLER, measured(20, false));
    return report(List.of(new Result(Line.of(key, "title", unit), cells)));
  }

  private static Report report(List<Result> results) {
    var machine =
        new Machine("today", "25", "fast", 2, "Linux", new WakeUp(5, 0.2), Optional.of("29"));
    return new Report(JsonReport.of(machine, Effort.QUICK, Options.parse().forks(), results));
  }

  private static Map<String, Line> publishedLines() {
    return PublishedTables.rows().stream()
        .flatMap(row -> row.lines().stream())
        .collect(Collectors.toMap(Line::key, line -> line));
  }

  private static Map<Path, String> pagesOfRun(ToDoubleBiFunction<Line, Side> figure)
      throws IOException {
    List<Result> results = new ArrayList<>();
    for (Line line : publishedLines().values()) {
      var cells = new EnumMap<Side, Cell>(Side.class);
      for (Side side : line.sources().keySet()) {
        cells.put(side, measured(figure.applyAsDouble(line, side), false));
      }
      results.add(new Result(line, cells));
    }
    return new Pages(report(results)).in(Path.of(".."));
  }

  private static String row(String unit, Cell peer) {
    return TABLE.markdown(report("key", unit, Side.PEKKO, peer)).lines().toList().getLast();
  }

  @Test
  void pagesAndPlotsHaveTheFiguresOfThePublishedRun() throws IOException {
    Path root = Path.of("..");
    var report = new Report(Files.readString(root.resolve(Pages.SAMPLES)));
    for (var page : new Pages(report).in(root).entrySet()) {
      assertEquals(
          page.getValue(),
          Files.readString(page.getKey()),
          page.getKey() + " is outdated; run ./talma bench publish " + Pages.SAMPLES);
    }
  }

  @Test
  void readmeAndItsPlotShowTheBestSetUpOfEachPeer() throws IOException {
    Set<Side> faster = Set.of(Side.PEKKO_TUNED, Side.BEAM, Side.DBOS_25);
    Map<Path, String> files =
        pagesOfRun(
            (line, side) -> faster.contains(side) == line.unit().equals("1/s") ? 7_777 : 1_111);

    String readme = files.get(Path.of("../README.md"));
    assertTrue(readme.contains("| Pekko: **1,111 µs** |"), readme);
    assertTrue(readme.contains("| Pekko: **7,777/s** |"), readme);
    assertTrue(readme.contains("| DBOS: **7,777/s** |"), readme);
    String plot = files.get(Path.of("../docs/manual/plots/messages.svg"));
    assertTrue(plot.contains(">Pekko, tuned<") && plot.contains(">BEAM<"), plot);
    assertFalse(plot.contains(">BEAM, tuned<"), plot);
    assertTrue(files.get(Path.of("../docs/manual/performance.md")).contains("| Erlang/OTP | 29 |"));
  }

  @Test
  void bestFigureOfARowIsBold() {
    assertEquals("| row | ns | **10** | 20 |", row("ns", measured(10, false)));
    assertEquals("| row | ns | 30 | **20** |", row("ns", measured(30, false)));
    assertEquals("| row | 1/s | 10 | **20** |", row("1/s", measured(10, false)));
    assertEquals("| row | 1/s | **30** | 20 |", row("1/s", measured(30, false)));
  }

  @Test
  void figuresThatArePrintedAsTheSameNumberAreBothBold() {
    assertEquals("| row | ns | **20** | **20** |", row("ns", measured(20.3, false)));
    var noisy = new Cell.Measured(List.of(new Sample(20, false), new Sample(90, false)));
    assertEquals("| row | ns | **~20** | **20** |", row("ns", noisy));
  }

  @Test
  void coldFigureKeepsItsMarkInTheFileAndOnThePage() {
    var cold = new Cell.Measured(List.of(new Sample(20, false, true)));
    assertEquals("| row | ns | **cold 20** | **20** |", row("ns", cold));
  }

  @Test
  void nothingIsBoldIfALowerBoundLeavesTheOrderOpen() {
    assertEquals("| row | ns | > 10 | 20 |", row("ns", measured(10, true)));
    assertEquals("| row | 1/s | > 10 | 20 |", row("1/s", measured(10, true)));
    assertEquals("| row | ns | > 30 | **20** |", row("ns", measured(30, true)));
  }

  @Test
  void figureWithoutARivalIsNotBold() {
    assertEquals("| row | ns | – | 20 |", row("ns", new Cell.Absent()));
  }

  @Test
  void plainJdbcIsNoRival() {
    Report report = report("key", "ns", Side.GROUPS, measured(10, false));
    assertEquals(Set.of(), PublishedTables.durable().best(report, new Entry("row", "key")));
  }

  @Test
  void noTableShowsAMeasurementTwice() {
    Map<String, Line> lines = publishedLines();
    List<Line.Source> shown =
        PublishedTables.ALL.stream()
            .flatMap(table -> table.entries().stream())
            .flatMap(entry -> entry.sides().stream().map(lines.get(entry.key()).sources()::get))
            .filter(Objects::nonNull)
            .toList();
    assertEquals(shown.stream().distinct().toList(), shown);
  }

  @Test
  void runMeasuresAllThatThePagesAndPlotsNeed() throws IOException {
    pagesOfRun((_, _) -> 4_321)
        .forEach((file, text) -> assertTrue(text.contains("4,321"), file.toString()));
  }

  @Test
  void failedOrMissingFigureIsNotPublished() {
    assertThrows(Options.UsageException.class, () -> row("ns", new Cell.Failed("it broke")));
    Report other = report("other", "ns", Side.PEKKO, measured(10, false));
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
    Map<String, Line> measured = publishedLines();
    for (PublishedTable table : PublishedTables.ALL) {
      Set<Side> sides =
          table.entries().stream()
              .map(Entry::key)
              .flatMap(key -> measured.get(key).sources().keySet().stream())
              .collect(Collectors.toSet());
      assertEquals(
          sides,
          table.columns().stream().map(Column::side).collect(Collectors.toSet()),
          table.name());
    }
  }
}
