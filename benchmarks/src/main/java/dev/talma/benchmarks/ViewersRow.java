package dev.talma.benchmarks;

import dev.talma.benchmarks.web.ViewersProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The row that measures Server-Sent Events to many connections.
final class ViewersRow {
  private static final List<Integer> SIZES = List.of(1_000, 10_000);

  private ViewersRow() {}

  static Row row() {
    var lines = new ArrayList<Line>();
    var aim = new Target.Ratio(Side.SINK, 1.3);
    for (int size : SIZES) {
      String title = String.format(Locale.ROOT, "event to the last of %,d viewers", size);
      lines.addAll(lines("time-" + size, title, "ms", aim));
      lines.addAll(lines("heap-" + size, "  heap for each viewer", "kB", aim));
      lines.addAll(lines("cpu-" + size, "  CPU time for each viewer and event", "µs"));
    }
    return new Row(
        "viewers",
        "Server-Sent Events to 1,000 and 10,000 connections, beside a Reactor sink",
        Row.Group.CLASSIC,
        Row.Processes.ONE,
        lines);
  }

  private static List<Line> lines(String metric, String title, String unit, Target... targets) {
    return List.of(
        Line.of("viewers-" + metric, title, unit)
            .with(Side.SINK, job("sink"), metric)
            .with(Side.HANDLER, job("local"), metric)
            .target(Side.HANDLER, targets),
        Line.of("viewers-remote-" + metric, "    with the actor on another node", unit)
            .with(Side.HANDLER, job("remote"), metric));
  }

  private static Job job(String source) {
    var arguments = Stream.concat(Stream.of(source), SIZES.stream().map(String::valueOf));
    return new Job.Probe(
        ViewersProbe.class.getName(), arguments.toList(), List.of(), Duration.ofMinutes(5));
  }
}
