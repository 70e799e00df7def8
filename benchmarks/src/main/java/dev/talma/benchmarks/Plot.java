package dev.talma.benchmarks;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/// Draws the row `scale` or `overload` of a JSON report as an SVG image. The image is readable on light
/// and on dark pages.
///
/// @param axis names the values from left to right
/// @param caption describes the machine, in small letters below the plot
/// @param series the medians of each line, by its name
record Plot(
    String title, String axis, String caption, Map<String, TreeMap<Integer, Double>> series) {
  private static final int WIDTH = 760;
  private static final int HEIGHT = 400;
  private static final int LEFT = 70;
  private static final int RIGHT = 610;
  private static final int TOP = 60;
  private static final int BOTTOM = 310;

  /// The number of horizontal lines should be near this number.
  private static final int STEPS = 5;

  /// {@return the plot of a report}
  ///
  /// @param json the text that [JsonReport] has written
  /// @throws Options.UsageException if the report has no figures of these rows
  static Plot of(String json) {
    var report = new Report(json);
    var scale = new LinkedHashMap<String, TreeMap<Integer, Double>>();
    var overload = new LinkedHashMap<String, TreeMap<Integer, Double>>();
    for (var key : report.keys()) {
      var parts = List.of(key.split("-", -1));
      boolean isScale = key.startsWith(ScaleRow.KEY);
      for (var side : List.of(Side.EVENTS, Side.LOOP, Side.PEKKO)) {
        var median = report.median(key, side);
        if ((isScale || key.startsWith(OverloadRows.KEY)) && median.isPresent()) {
          var name =
              isScale
                  ? side.title()
                  : (side == Side.PEKKO ? "Pekko, " : "") + OverloadRows.titleOf(parts.get(1));
          (isScale ? scale : overload)
              .computeIfAbsent(name, _ -> new TreeMap<>())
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
            "Answered work (% of the capacity)",
            "offered work (% of the capacity)", caption("overload", report), overload)
        : new Plot(
            "Time of a message to an idle actor (ns)",
            "number of actors",
            caption("scale", report),
            scale);
  }

  private static String caption(String row, Report report) {
    return "./talma bench %s · JDK %s · %s cores, %s · %s"
        .formatted(
            row,
            report.fact("jdk"),
            report.fact("cores"),
            report.fact("processor"),
            report.fact("date"));
  }

  /// {@return the text of the SVG file}
  String svg() {
    double highest =
        series.values().stream().flatMap(each -> each.values().stream()).reduce(1.0, Math::max);
    double step = step(highest / STEPS);
    double top = step * Math.ceil(highest / step);

    var svg = new StringBuilder();
    svg.append(
        """
        <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" role="img">
        <title>%s</title>
        <style>
        svg { --page: #fcfcfb; --text: #0b0b0b; --soft: #52514e; --grid: #e1e0d9;
          --0: #2a78d6; --1: #d95926; --2: #1a8f66; --3: #8a5cc9; font-family: system-ui, sans-serif }
        @media (prefers-color-scheme: dark) {
          svg { --page: #1a1a19; --text: #ffffff; --soft: #c3c2b7; --grid: #3a3a37;
            --0: #3987e5; --1: #e8703c; --2: #2fb585; --3: #a783e0 } }
        .page { fill: var(--page) } text { fill: var(--soft); font-size: 13px }
        .head { fill: var(--text); font-size: 16px; font-weight: 600 } .name { fill: var(--text) }
        .small { font-size: 11px } .grid { stroke: var(--grid) }
        .line { fill: none; stroke-width: 2; stroke-linejoin: round }
        </style>
        <rect class="page" width="100%%" height="100%%" rx="8"/>
        """
            .formatted(WIDTH, HEIGHT, title));
    text(svg, "head", "start", 20, 30, title);
    for (double value = 0; value <= top; value += step) {
      long y = y(value, top);
      svg.append("<path class=\"grid\" d=\"M%d %dH%d\"/>\n".formatted(LEFT, y, RIGHT));
      text(svg, "", "end", LEFT - 10, y + 4, number(value));
    }
    for (int tick : ticks()) {
      text(svg, "", "middle", x(tick), BOTTOM + 22, number(tick));
    }
    text(svg, "", "middle", (LEFT + RIGHT) / 2, BOTTOM + 46, axis);
    series.forEach((name, points) -> line(svg, name, points, top));
    text(svg, "small", "start", 20, HEIGHT - 14, caption);
    return svg.append("</svg>\n").toString();
  }

  private List<Integer> ticks() {
    return series.values().stream()
        .flatMap(each -> each.keySet().stream())
        .distinct()
        .sorted()
        .toList();
  }

  private void line(StringBuilder svg, String name, TreeMap<Integer, Double> points, double top) {
    int index = List.copyOf(series.keySet()).indexOf(name);
    var color = "var(--%d)".formatted(index);
    var path =
        points.entrySet().stream()
            .map(point -> x(point.getKey()) + "," + y(point.getValue(), top))
            .collect(Collectors.joining(" "));
    svg.append("<polyline class=\"line\" stroke=\"%s\" points=\"%s\"/>\n".formatted(color, path));
    points.forEach((at, value) -> dot(svg, x(at), y(value, top), color));
    svg.append(
        "<path class=\"line\" stroke=\"%s\" d=\"M%d %dh10\"/>\n"
            .formatted(color, RIGHT, TOP + 22 * index));
    text(svg, "name", "start", RIGHT + 14, TOP + 22L * index + 4, name);
  }

  private static void dot(StringBuilder svg, long x, long y, String color) {
    svg.append("<circle r=\"4\" cx=\"%d\" cy=\"%d\" fill=\"%s\"/>\n".formatted(x, y, color));
  }

  private static void text(
      StringBuilder svg, String style, String anchor, long x, long y, String text) {
    var escaped = text.replace("&", "&amp;").replace("<", "&lt;");
    svg.append(
        "<text class=\"%s\" text-anchor=\"%s\" x=\"%d\" y=\"%d\">%s</text>\n"
            .formatted(style, anchor, x, y, escaped));
  }

  /// {@return the position of a value on the axis} Each factor of ten has the same width.
  private long x(int value) {
    double least = ticks().getFirst();
    double share = Math.log10(value / least) / Math.max(1, Math.log10(ticks().getLast() / least));
    return LEFT + 20 + Math.round((RIGHT - LEFT - 40) * share);
  }

  private static long y(double nanos, double top) {
    return BOTTOM - Math.round((BOTTOM - TOP) * nanos / top);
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
