package dev.talma.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.benchmarks.Measurement.Result;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TableTest {
  private static final Line LINE =
      Line.of("line", "a line", "ns")
          .target(Side.HANDLER, new Target.Ratio(Side.PEKKO, 0.5))
          .target(Side.LOOP, new Target.Ratio(Side.PEKKO, 2), new Target.Ratio(Side.BEAM, 1));

  private final Table table = new Table(EnumSet.allOf(Side.class), true);

  private static Cell measured(double... values) {
    return new Cell.Measured(
        java.util.Arrays.stream(values).mapToObj(value -> new Sample(value, false)).toList());
  }

  private List<String> lines() {
    return table.toString().lines().toList();
  }

  private List<String> columns(int line) {
    return List.of(lines().get(line).split(" {2,}", -1));
  }

  @Test
  void marksAndExplainsAColdFigure() {
    table.add(new Result(LINE, Map.of(Side.HANDLER, measured(400))));
    assertFalse(table.toString().contains("cold"), table.toString());
    var cold = new Cell.Measured(List.of(new Sample(500, false, true)));
    table.add(new Result(LINE, Map.of(Side.HANDLER, cold)));
    assertEquals("cold 500", columns(2).get(2));
    assertTrue(lines().getLast().startsWith("cold: "), table.toString());
  }

  @Test
  void shows_medians_ratios_targets_and_verdicts() {
    table.add(
        new Result(
            LINE,
            Map.of(
                Side.PEKKO, measured(100, 2_000, 1_000),
                Side.HANDLER, measured(400),
                Side.LOOP, measured(1_500),
                Side.BEAM, measured(1_200))));
    assertEquals(
        List.of("Pekko", "Talma handler", "Talma loop", "BEAM", "handler/Pekko", "loop/Pekko"),
        columns(0).subList(1, 7));
    assertEquals(
        List.of(
            "a line",
            "ns",
            "~1,000",
            "400",
            "1,500",
            "1,200",
            "0.40",
            "1.50",
            "≤ 0.5 Pekko | ≤ 2 Pekko, ≤ 1 BEAM",
            "ok",
            "miss 1.3×"),
        columns(1));
    assertFalse(table.hasFailures());
  }

  @Test
  void a_target_whose_baseline_is_absent_does_not_count() {
    table.add(
        new Result(
            LINE,
            Map.of(
                Side.PEKKO, measured(1_000),
                Side.HANDLER, measured(600),
                Side.LOOP, measured(1_500))));
    assertTrue(lines().get(1).endsWith("miss 1.2×  ok"), table.toString());
  }

  @Test
  void line_whose_higher_figures_are_better_misses_target_below_it() {
    var line =
        Line.of("line", "changes", "1/s")
            .target(Side.HANDLER, new Target.AtLeastRatio(Side.GROUPS, 0.5));
    table.add(new Result(line, Map.of(Side.HANDLER, measured(600), Side.GROUPS, measured(1_000))));
    table.add(new Result(line, Map.of(Side.HANDLER, measured(250), Side.GROUPS, measured(1_000))));
    assertEquals(List.of("≥ 0.5 JDBC groups", "ok"), columns(1).subList(5, 7));
    assertEquals(List.of("0.25", "≥ 0.5 JDBC groups", "miss 2.0×"), columns(2).subList(4, 7));
  }

  @Test
  void side_without_any_figure_has_no_column() {
    table.add(new Result(LINE, Map.of(Side.HANDLER, measured(1))));
    assertEquals(List.of("Talma handler", "targets"), columns(0).subList(1, 3));
  }

  @Test
  void unfinished_measurement_is_shown_as_lower_bound() {
    table.add(
        new Result(
            LINE,
            Map.of(
                Side.PEKKO, new Cell.Measured(List.of(new Sample(3_000, true))),
                Side.HANDLER, measured(300),
                Side.LOOP, measured(300))));
    assertTrue(lines().get(1).contains("> 3,000"), table.toString());
    assertTrue(lines().get(1).contains("< 0.10"), table.toString());
  }

  @Test
  void a_failure_is_no_figure_and_is_explained_once() {
    var failed = new Cell.Failed("it broke");
    table.add(new Result(LINE, Map.of(Side.HANDLER, failed)));
    table.add(new Result(LINE, Map.of(Side.HANDLER, failed)));
    assertTrue(table.hasFailures());
    assertTrue(lines().get(1).contains("failed"), table.toString());
    assertEquals("  Talma handler: it broke (line, line)", lines().getLast());
  }

  @Test
  void tableForUsersShowsNoTargets() {
    var plain = new Table(EnumSet.allOf(Side.class), false);
    plain.add(new Result(LINE, Map.of(Side.PEKKO, measured(1_000), Side.HANDLER, measured(600))));
    assertTrue(plain.toString().endsWith("0.60\n"), plain::toString);
  }
}
