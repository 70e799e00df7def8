package dev.talma.benchmarks;

import dev.talma.benchmarks.Svg.Color;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/// Draws series of figures as lines.
///
/// @param axis names the values from left to right
/// @param caption describes the machine, in small letters below the plot
record Plot(String title, String axis, Spacing spacing, String caption, List<Series> series) {
  private static final int HEIGHT = 400;
  private static final int LEFT = 70;
  private static final int RIGHT = 590;
  private static final int TOP = 60;
  private static final int BOTTOM = 310;

  /// The number of horizontal lines should be near this number.
  private static final int STEPS = 5;

  /// In the row `overload`, one system has several lines, so each line takes the next color.
  private static final List<Color> OVERLOAD_COLORS =
      List.of(Color.BLUE, Color.ORANGE, Color.GREEN, Color.PURPLE);

  /// The spacing of the values from left to right.
  enum Spacing {
    LINEAR,
    LOGARITHMIC
  }

  /// One line of the plot.
  record Series(String name, Color color, SortedMap<Integer, Double> points) {}

  /// {@return the plot of a report's row `scale` or `overload`}
  ///
  /// @param json the text that [JsonReport] has written
  /// @throws Options.UsageException if the report has no figures of these rows
  static Plot of(String json) {
    var report = new Report(json);
    var scale = new LinkedHashMap<String, Series>();
    var overload = new LinkedHashMap<String, Series>();
    for (var key : report.keys()) {
      var parts = List.of(key.split("-", -1));
      boolean isScale = key.startsWith(ScaleRow.KEY);
      for (var side : List.of(Side.HANDLER, Side.LOOP, Side.PEKKO)) {
        var median = report.median(key, side);
        if ((isScale || key.startsWith(OverloadRows.KEY)) && median.isPresent()) {
          var name =
              isScale
                  ? side.title()
                  : (side == Side.PEKKO ? "Pekko, " : "") + OverloadRows.titleOf(parts.get(1));
          Color color =
              isScale
                  ? Color.of(side)
                  : OVERLOAD_COLORS.get(overload.size() % OVERLOAD_COLORS.size());
          (isScale ? scale : overload)
              .computeIfAbsent(name, _ -> new Series(name, color, new TreeMap<>()))
              .points()
              .put(Integer.valueOf(parts.getLast()), median.getAsDouble());
        }
      }
    }
    if (scale.isEmpty() && overload.isEmpty()) {
      throw new Options.UsageException(
          "the file has no figures to plot; make it with ./talma bench scale --json FILE");
    }
    return scale.isEmpty()
        ? new Plot(
            "Answered work (% of the capacity), higher is better",
            "offered work (% of the capacity)",
            Spacing.LOGARITHMIC,
            report.caption("overload"),
            List.copyOf(overload.values()))
        : new Plot(
            "Time of a message to an idle actor (ns), lower is better",
            "number of actors",
            Spacing.LOGARITHMIC,
            report.caption("scale"),
            List.copyOf(scale.values()));
  }

  /// {@return the text of the SVG file}
  String svg() {
    double highest =
        series.stream().flatMap(each -> each.points.values().stream()).reduce(1.0, Math::max);
    double step = step(highest / STEPS);
    double top = step * Math.ceil(highest / step);

    var svg = new Svg(HEIGHT, title, caption);
    for (double value = 0; value <= top; value += step) {
      int y = y(value, top);
      svg.gridLine(LEFT, RIGHT, y);
      svg.text("", "end", LEFT - 10, y + 4, number(value));
    }
    for (int tick : ticks()) {
      svg.text("", "middle", x(tick), BOTTOM + 22, number(tick));
    }
    svg.text("", "middle", (LEFT + RIGHT) / 2, BOTTOM + 46, axis);
    series.forEach(each -> line(svg, each, top));
    return svg.toString();
  }

  private List<Integer> ticks() {
    return series.stream()
        .flatMap(each -> each.points.keySet().stream())
        .distinct()
        .sorted()
        .toList();
  }

  private void line(Svg svg, Series line, double top) {
    svg.line(
        line.points.entrySet().stream()
            .map(point -> x(point.getKey()) + "," + y(point.getValue(), top))
            .collect(Collectors.joining(" ")),
        line.color);
    line.points.forEach((at, value) -> svg.dot(x(at), y(value, top), line.color));
    if (series.size() == 1) { // the figures of several lines would overlap
      line.points.forEach(
          (at, value) -> svg.text("name", "end", x(at) + 4, y(value, top) - 10, number(value)));
    }
    int legend = TOP + 22 * series.indexOf(line);
    svg.bar(RIGHT + 4, legend - 4, 8, 8, line.color);
    svg.text("name", "start", RIGHT + 16, legend + 4, line.name);
  }

  private int x(int value) {
    double least = ticks().getFirst();
    double most = ticks().getLast();
    double share =
        switch (spacing) {
          case LINEAR -> value / most;
          case LOGARITHMIC -> Math.log10(value / least) / Math.max(1, Math.log10(most / least));
        };
    return LEFT + 20 + (int) Math.round((RIGHT - LEFT - 40) * share);
  }

  private static int y(double value, double top) {
    return BOTTOM - (int) Math.round((BOTTOM - TOP) * value / top);
  }

  /// {@return the smallest of the numbers 1, 2, 5, 10, 20, 50, … that is not below the given
  /// number}
  private static double step(double least) {
    double power = Math.pow(10, Math.floor(Math.log10(least)));
    return DoubleStream.of(1, 2, 5, 10)
        .map(factor -> factor * power)
        .filter(step -> step >= least)
        .findFirst()
        .orElseThrow();
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, "%,.0f", value);
  }
}
