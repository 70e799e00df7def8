package dev.talma.benchmarks;

import dev.talma.benchmarks.workload.CallsProbe;
import dev.talma.benchmarks.workload.ScaleProbe;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The row that measures messages among 1 to 1,000,000 actors.
final class ScaleRow {
  /// The beginning of the key of each line. The number of actors follows.
  static final String KEY = "scale-";

  private static final int MAX_HANDLERS = 1_000_000;
  private static final int MOST_LOOP = 100_000; // each has a thread, so they need more memory

  private ScaleRow() {}

  static Row row() {
    var lines = new ArrayList<Line>();
    for (int actors = 1; actors <= MAX_HANDLERS; actors *= 10) {
      var title =
          String.format(
              Locale.ROOT, actors == 1 ? "message among %d actor" : "  %,d actors", actors);
      var line =
          Line.of(KEY + actors, title, "ns")
              .with(Side.HANDLER, job(Side.HANDLER, 1, MAX_HANDLERS, "shuffled"), "" + actors);
      lines.add(
          actors <= MOST_LOOP
              ? line.with(Side.LOOP, job(Side.LOOP, 1, MOST_LOOP, "shuffled"), "" + actors)
              : line);
    }
    lines.add(
        Line.of("ordered-scale", "    visited as they lie in memory", "ns")
            .with(
                Side.HANDLER,
                job(Side.HANDLER, MAX_HANDLERS, MAX_HANDLERS, "ordered"),
                "" + MAX_HANDLERS));
    return new Row(
        "scale",
        "one token visits 1 to 1,000,000 idle actors in turn; ns per message",
        Row.Group.CLASSIC,
        Row.Processes.SEVERAL,
        lines);
  }

  static Row calls() {
    var job = new Job.Probe(CallsProbe.class.getName(), List.of(), List.of());
    var lines = new ArrayList<Line>();
    for (String call : CallsProbe.CALLS) {
      for (int size : CallsProbe.SIZES) {
        String sample = call + "-" + size;
        lines.add(
            Line.of(
                    "calls-" + sample,
                    String.format(Locale.ROOT, "%s, among %,d", call, size),
                    "µs")
                .with(Side.HANDLER, job, sample));
      }
    }
    return new Row(
        "calls",
        "calls about one actor among 500 and 50,000",
        Row.Group.CLASSIC,
        Row.Processes.ONE,
        lines);
  }

  private static Job job(Side side, int least, int most, String order) {
    return new Job.Probe(
        ScaleProbe.class.getName(), List.of(side.key(), "" + least, "" + most, order), List.of());
  }
}
