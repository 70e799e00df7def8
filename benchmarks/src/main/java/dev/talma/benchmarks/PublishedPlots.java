package dev.talma.benchmarks;

import dev.talma.benchmarks.Svg.Color;
import dev.talma.benchmarks.durable.FirstMinutesProbe;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The plots of the page about performance.
final class PublishedPlots {
  /// The keys of the first minutes begin with this prefix, and end with a period's last second.
  static final String FIRST_MINUTES = "workflows-first-minutes-until-";

  private static final BarPlot MESSAGES =
      new BarPlot(
          "Messages and actors on one node",
          PublishedTables.messages(),
          List.of(
              "ping-pong-1-pair",
              "ping-pong-32-pairs",
              "fan-in",
              "ring-of-500",
              "spawn-1-message",
              "heap"));
  private static final BarPlot DURABLE =
      new BarPlot(
          "1,000 durable actors, with plain JDBC as a baseline",
          PublishedTables.durable(),
          List.of("durable-postgres-changes", "durable-postgres-slow"));
  private static final BarPlot WORKFLOWS =
      new BarPlot(
          "Workflows on PostgreSQL, with plain JDBC as a baseline",
          PublishedTables.workflows(),
          List.of("workflows-many", "workflows-one", "workflows-signals", "shop-local-order-one"));

  private PublishedPlots() {}

  /// {@return the text of each SVG file, by the file's name}
  static Map<String, String> of(Report report) {
    return Map.of(
        "messages.svg", MESSAGES.svg(report),
        "durable.svg", DURABLE.svg(report),
        "workflows.svg", WORKFLOWS.svg(report),
        "first-minutes.svg", firstMinutes(report).svg());
  }

  private static Plot firstMinutes(Report report) {
    var rates = new TreeMap<Integer, Double>();
    for (String key : report.keysWithPrefix(FIRST_MINUTES)) {
      int second = Integer.parseInt(key.substring(FIRST_MINUTES.length()));
      rates.put(second, report.sample(key, Side.HANDLER).value());
    }
    return new Plot(
        "Workflows per second in a new JVM, higher is better",
        "seconds under load; each point is the rate of the last " + FirstMinutesProbe.PERIOD + " s",
        Plot.Spacing.LINEAR,
        report.caption("publish"),
        List.of(new Plot.Series("Talma", Color.of(Side.HANDLER), rates)));
  }
}
