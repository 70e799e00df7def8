package dev.talma.benchmarks;

import dev.talma.benchmarks.durable.DrainProbe;
import dev.talma.benchmarks.durable.OverloadProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The rows of the benchmark table that offer more work than the system can do.
final class OverloadRows {
  /// The beginning of the key of each plotted line. The service and the load follow.
  static final String KEY = "overload-";

  private OverloadRows() {}

  static Stream<Row> all() {
    return Stream.of(overload(), drain());
  }

  static String titleOf(String service) {
    return switch (service) {
      case "one" -> "one slow actor";
      case "many" -> "20 durable actors";
      default -> service;
    };
  }

  private static Row overload() {
    List<Line> lines = new ArrayList<>();
    for (String service : List.of("one", "many", "workflows")) {
      for (int load : OverloadProbe.LOADS) {
        String title = "%s, %d %% offered: answered".formatted(titleOf(service), load);
        lines.add(of(Line.of(KEY + service + "-" + load, title, "%"), service, "answered-" + load));
      }
      lines.add(
          of(Line.of("recovery-" + service, "  normal again after", "s"), service, "recovery-500")
              .target(Side.HANDLER, new Target.AtMost(15)));
    }
    return new Row(
        "overload",
        "0.5 to 5 times the capacity in an open loop; answered work in percent of the capacity",
        Row.Group.CLASSIC,
        Row.Processes.ONE,
        lines);
  }

  private static Line of(Line line, String service, String metric) {
    Line own = line.with(Side.HANDLER, job(service), metric);
    return service.equals("one") ? own.with(Side.PEKKO, job("pekko"), metric) : own;
  }

  private static Job job(String service) {
    return new Job.Probe(
        OverloadProbe.class.getName(), List.of(service), List.of(), Duration.ofMinutes(3));
  }

  private static Row drain() {
    String name = "durable-drain";
    var job =
        new Job.Probe(
            DrainProbe.class.getName(),
            List.of(),
            List.of("-Xms256m", "-Xmx256m", "-XX:+ExitOnOutOfMemoryError"),
            Duration.ofMinutes(30));
    return new Row(
        name,
        "a million reminders, messages, calls from SQL and workflows, with 256 MB, on PostgreSQL",
        Row.Group.DURABLE_SIZE,
        Row.Processes.ONE,
        List.of(
            DurableRows.line(name, job, "time", "a backlog of a million items is gone after", "s"),
            DurableRows.line(
                name, job, "answered", "  asks of another type that are answered", "%"),
            DurableRows.line(name, job, "median", "  their time, median", "ms"),
            DurableRows.line(name, job, "slowest", "  the slowest", "ms")));
  }
}
