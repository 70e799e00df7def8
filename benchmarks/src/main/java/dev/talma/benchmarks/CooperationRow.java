package dev.talma.benchmarks;

import dev.talma.benchmarks.workload.CooperationProbe;
import java.util.List;

/// The row that measures `ctx.askAll`, actors that follow a stream, and `ctx.async` with a timeout.
final class CooperationRow {
  private static final Target NOTHING = new Target.AtMost(16);

  private CooperationRow() {}

  static Row row() {
    return new Row(
        "cooperation",
        "askAll for each key, the heap of a follower, and what stays after their ends",
        Row.Group.CLASSIC,
        Row.Processes.ONE,
        List.of(
            line("ask-all-1000", "askAll, for each of 1,000 keys", "ns"),
            line("ask-all-10000", "  for each of 10,000 keys", "ns"),
            line("ask-all-left", "  heap for each key after the end", "B", NOTHING),
            line("follower", "heap for following a stream", "B", new Target.AtMost(5_000)),
            line("follower-left", "  after the end", "B", NOTHING),
            line("timed-async-left", "heap after a ctx.async with a timeout", "B", NOTHING)));
  }

  private static Line line(String key, String title, String unit, Target... targets) {
    Line line = Line.of(key, title, unit);
    for (Side side : List.of(Side.HANDLER, Side.LOOP)) {
      var job = new Job.Probe(CooperationProbe.class.getName(), List.of(side.key()), List.of());
      line = line.with(side, job, key).target(side, targets);
    }
    return line;
  }
}
