package dev.talma.benchmarks;

import static dev.talma.benchmarks.Side.BEAM;
import static dev.talma.benchmarks.Side.HANDLER;
import static dev.talma.benchmarks.Side.LOOP;
import static dev.talma.benchmarks.Side.PEKKO;

import dev.talma.benchmarks.durable.MixedProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The row of the benchmark table that measures short calls beside busy actors.
final class MixedRow {
  private static final String NAME = "mixed";
  private static final List<Side> TALMA = List.of(HANDLER, LOOP);
  private static final List<Side> ALL = List.of(PEKKO, HANDLER, LOOP, BEAM);

  private MixedRow() {}

  static Row row() {
    List<Line> lines = new ArrayList<>();
    lines.addAll(call("ask", "ask to an idle actor", ALL));
    lines.addAll(call("timer", "lateness of a timer", ALL));
    lines.addAll(call("request", "HTTP request on a virtual thread", TALMA));
    lines.addAll(call("durable", "durable ask", TALMA));
    lines.addAll(call("workflow", "workflow of three steps", TALMA));
    lines.add(line("rate", "messages of the busy actors", "1/s", ALL));
    return new Row(
        NAME,
        "short calls beside four busy actors for each core, with messages of 20 µs; needs PostgreSQL",
        Row.Group.CLASSIC,
        Row.Processes.ONE,
        lines);
  }

  private static List<Line> call(String name, String title, List<Side> sides) {
    Line slow = line(name + "-slow", "  99th percentile", "ms", sides);
    return List.of(
        line(name + "-median", title + ", median", "ms", sides),
        sides.contains(PEKKO)
            ? slow.target(HANDLER, new Target.Ratio(PEKKO, 1), new Target.Ratio(BEAM, 2))
            : slow,
        line(name + "-idle", "  median without the busy actors", "ms", sides));
  }

  private static Line line(String metric, String title, String unit, List<Side> sides) {
    Line line = Line.of(NAME + "-" + metric, title, unit);
    for (Side side : sides) {
      Job job =
          side == BEAM
              ? new Job.Beam(NAME)
              : new Job.Probe(
                  MixedProbe.class.getName(),
                  List.of(side.key()),
                  List.of(),
                  Duration.ofMinutes(5));
      line = line.with(side, job, metric);
    }
    return line;
  }
}
