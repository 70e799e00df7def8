package dev.talma.benchmarks;

import dev.talma.benchmarks.Measurement.Result;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Writes the results as a table.
final class Table {
  /// If the spread of the samples is greater than this value, the table marks the figure with `~`.
  private static final double NOISY = 0.3;

  /// The mark before a figure with a [cold][Sample#isCold()] sample.
  static final String COLD = "cold ";

  /// The systems with which the table compares the two styles of Talma.
  private static final List<Side> BASELINES =
      List.of(
          Side.PEKKO,
          Side.PEKKO_TUNED,
          Side.DBOS,
          Side.SINK,
          Side.BASELINE,
          Side.GROUPS,
          Side.SINGLE);

  private final Set<Side> sides;
  private final boolean showsTargets;
  private final List<Result> results = new ArrayList<>();
  private final Map<String, List<String>> failures = new LinkedHashMap<>();

  Table(Set<Side> sides, boolean showsTargets) {
    this.showsTargets = showsTargets;
    this.sides = sides;
  }

  void add(Result result) {
    results.add(result);
    for (var side : sides) {
      if (cell(result.cells(), side) instanceof Cell.Failed(var reason)) {
        failures
            .computeIfAbsent(side.title() + ": " + reason, _ -> new ArrayList<>())
            .add(result.line().key());
      }
    }
  }

  /// A column.
  ///
  /// @param title the text in the first line
  /// @param words whether the texts are aligned to the left
  /// @param text the text for a result
  private record Column(String title, boolean words, Function<Result, String> text) {}

  /// {@return the columns} A system without any figure has no column.
  private List<Column> columns() {
    var shown = sides.stream().filter(side -> hasAny(List.of(side))).toList();
    var talma = shown.stream().filter(Side::isTalma).toList();
    var columns = new ArrayList<Column>();
    columns.add(new Column("", true, result -> result.line().title()));
    columns.add(new Column("", true, result -> result.line().unit()));
    for (var side : shown) {
      columns.add(new Column(side.title(), false, result -> figure(result, side)));
    }
    for (var baseline : BASELINES) {
      for (var side : talma) {
        if (shown.contains(baseline) && hasAny(List.of(side, baseline))) {
          columns.add(
              new Column(
                  (side == Side.LOOP ? "loop/" : "handler/") + baseline.title(),
                  false,
                  result -> ratio(result.cells(), side, baseline)));
        }
      }
    }
    if (!showsTargets) {
      return columns;
    }
    columns.add(new Column("targets", true, result -> targets(result.line(), talma)));
    for (var side : talma) {
      columns.add(new Column("", true, result -> verdict(result, side)));
    }
    return columns;
  }

  /// {@return whether at least one line has a figure for each of the given systems}
  private boolean hasAny(List<Side> all) {
    return results.stream()
        .anyMatch(result ->
            all.stream().noneMatch(side -> cell(result.cells(), side) instanceof Cell.Absent));
  }

  private static String figure(Result result, Side side) {
    return switch (cell(result.cells(), side)) {
      case Cell.Absent() -> "–";
      case Cell.Failed _ -> "failed";
      case Cell.Measured measured -> figure(measured);
    };
  }

  static String figure(Cell.Measured measured) {
    var median = measured.median();
    String cold = median.isCold() ? COLD : "";
    if (median.value() > 0 && median.value() < 0.05) {
      return cold + "< 0.1";
    }
    return cold + (median.atLeast() ? "> " : isNoisy(measured) ? "~" : "") + number(median.value());
  }

  private static boolean isNoisy(Cell cell) {
    return cell instanceof Cell.Measured(var samples) && Sample.spread(samples) > NOISY;
  }

  private static String ratio(Map<Side, Cell> cells, Side side, Side baseline) {
    if (cell(cells, side) instanceof Cell.Measured value
        && cell(cells, baseline) instanceof Cell.Measured other) {
      double ratio = value.median().value() / other.median().value();
      return (other.median().atLeast() ? "< " : "")
          + String.format(Locale.ROOT, ratio < 10 ? "%.2f" : "%.0f", ratio);
    }
    return "–";
  }

  private static String targets(Line line, List<Side> talma) {
    if (line.targets().isEmpty()) {
      return "–";
    }
    return talma.stream()
        .map(side -> targets(line.targets().getOrDefault(side, List.of())))
        .filter(text -> !text.isEmpty())
        .distinct()
        .collect(Collectors.joining(" | "));
  }

  private static String targets(List<Target> targets) {
    return targets.stream()
        .map(target ->
            switch (target) {
              case Target.AtMost(double limit) -> "≤ " + number(limit);
              case Target.Ratio(var side, double limit) ->
                  "≤ %s %s".formatted(plain(limit), side.title());
              case Target.AtLeastRatio(var side, double limit) ->
                  "≥ %s %s".formatted(plain(limit), side.title());
            })
        .collect(Collectors.joining(", "));
  }

  private static String verdict(Result result, Side side) {
    if (!result.line().targets().containsKey(side)) {
      return "";
    }
    OptionalDouble multiple = result.line().multiple(side, result.cells());
    if (multiple.isEmpty()) {
      return "?";
    }
    double value = multiple.getAsDouble();
    return value <= 1 ? "ok" : "miss " + String.format(Locale.ROOT, "%.1f", value) + "×";
  }

  private static Cell cell(Map<Side, Cell> cells, Side side) {
    return cells.getOrDefault(side, new Cell.Absent());
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, value < 10 ? "%.1f" : "%,.0f", value);
  }

  private static String plain(double value) {
    return value == Math.rint(value)
        ? String.format(Locale.ROOT, "%.0f", value)
        : Double.toString(value);
  }

  private boolean hasNoise(Result result) {
    return sides.stream().anyMatch(side -> isNoisy(cell(result.cells(), side)));
  }

  private boolean hasColdFigure(Result result) {
    return sides.stream()
        .anyMatch(
            side -> cell(result.cells(), side) instanceof Cell.Measured it && it.median().isCold());
  }

  /// {@return whether a job failed}
  boolean hasFailures() {
    return !failures.isEmpty();
  }

  @Override
  public String toString() {
    var columns = columns();
    var rows = new ArrayList<List<String>>();
    rows.add(columns.stream().map(Column::title).toList());
    for (var result : results) {
      rows.add(columns.stream().map(column -> column.text.apply(result)).toList());
    }
    var widths =
        IntStream.range(0, columns.size())
            .map(i -> rows.stream().mapToInt(row -> row.get(i).length()).max().orElse(0))
            .toArray();
    var text = new StringBuilder();
    for (var row : rows) {
      var line = new StringBuilder();
      for (int i = 0; i < widths.length; i++) {
        boolean words = columns.get(i).words;
        var blanks = " ".repeat(widths[i] - row.get(i).length());
        line.append(words ? "" : blanks).append(row.get(i));
        line.append(words ? blanks : "").append("  ");
      }
      text.append(line.toString().stripTrailing()).append('\n');
    }
    if (results.stream().anyMatch(this::hasNoise)) {
      text.append("\n~ the samples vary much; measure again on a quieter machine\n");
    }
    if (results.stream().anyMatch(this::hasColdFigure)) {
      text.append("\ncold: the JIT compiler still worked; measure again on a quieter machine\n");
    }
    if (hasFailures()) {
      text.append("\nfailed:\n");
      failures.forEach((reason, lines) ->
          text.append("  %s (%s)%n".formatted(reason, String.join(", ", lines))));
    }
    return text.toString();
  }
}
