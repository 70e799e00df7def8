package dev.talma.benchmarks;

import static dev.talma.benchmarks.Side.GROUPS;
import static dev.talma.benchmarks.Side.HANDLER;
import static dev.talma.benchmarks.Side.PEKKO;
import static dev.talma.benchmarks.Side.PEKKO_EVENTS;
import static dev.talma.benchmarks.Side.PEKKO_TUNED;
import static dev.talma.benchmarks.Side.SINGLE;

import dev.talma.benchmarks.durable.DurableProbe;
import dev.talma.benchmarks.durable.SizeProbe;
import dev.talma.benchmarks.durable.StoredWorkProbe;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// The rows of the benchmark table that measure durable actors.
final class DurableRows {
  /// The JVM option that permits native libraries. The SQLite driver loads a native library.
  static final List<String> NATIVE = List.of("--enable-native-access=ALL-UNNAMED");

  private static final Target HALF_OF_GROUPS = new Target.AtLeastRatio(GROUPS, 0.5);

  private DurableRows() {}

  static Stream<Row> all() {
    return Stream.of(
        row("sqlite", "SQLite", List.of(HANDLER), HALF_OF_GROUPS),
        row(
            "postgres",
            "PostgreSQL",
            List.of(PEKKO, PEKKO_EVENTS, PEKKO_TUNED, HANDLER),
            HALF_OF_GROUPS,
            new Target.AtLeastRatio(PEKKO, 5),
            new Target.AtLeastRatio(PEKKO_TUNED, 2.3)),
        work("sqlite", "SQLite"),
        work("postgres", "PostgreSQL"),
        size("sqlite", "SQLite"),
        size("postgres", "PostgreSQL"));
  }

  private static Row size(String database, String title) {
    var name = "durable-size-" + database;
    return new Row(
        name,
        "100,000 and 1,000,000 actors, due reminders and waiting messages on %s, with 256 MB"
            .formatted(title),
        Row.Group.DURABLE_SIZE,
        Row.Processes.ONE,
        Stream.of("actors", "reminders", "messages")
            .flatMap(work -> size(name + "-" + work, title + ", " + work, database, work))
            .toList());
  }

  private static Stream<Line> size(String name, String title, String database, String work) {
    var options = Stream.concat(NATIVE.stream(), Stream.of("-Xms256m", "-Xmx256m")).toList();
    var job =
        new Job.Probe(
            SizeProbe.class.getName(), List.of(database, work), options, Duration.ofMinutes(15));
    var cost = line(name, job, "cost", "  time of one, in plain changes", "x");
    return Stream.of(
        line(name, job, "small", title + ": 100,000", "1/s"),
        line(name, job, "large", "  1,000,000", "1/s"),
        line(name, job, "growth", "  time for ten times as many", "x")
            .target(HANDLER, new Target.AtMost(12)),
        work.equals("reminders") ? cost.target(HANDLER, new Target.AtMost(5)) : cost,
        line(name, job, "wait", "  longest wait for another actor", "ms"));
  }

  private static Row work(String database, String title) {
    var name = "durable-work-" + database;
    var job = new Job.Probe(StoredWorkProbe.class.getName(), List.of(database), NATIVE);
    String asChanges = "  time, in plain changes";
    return new Row(
        name,
        "stored messages, askOnce, and a single caller on " + title,
        Row.Group.DURABLE,
        Row.Processes.SEVERAL,
        List.of(
            line(name, job, "messages", title + ", stored messages between actors", "1/s"),
            line(name, job, "messages-cost", asChanges, "x").target(HANDLER, new Target.AtMost(4)),
            line(name, job, "once", title + ", askOnce", "1/s"),
            line(name, job, "once-cost", asChanges, "x").target(HANDLER, new Target.AtMost(4)),
            line(name, job, "alone", title + ", a single caller: time until the reply", "ms"),
            line(name, job, "alone-cost", "  time, in single commits of JDBC", "x")
                .target(HANDLER, new Target.AtMost(2))));
  }

  static Line line(String row, Job job, String metric, String title, String unit) {
    return Line.of(row + "-" + metric, title, unit).with(HANDLER, job, metric);
  }

  /// @param actors the compared systems that have actors; the other systems write to the database
  ///   without actors
  private static Row row(String database, String title, List<Side> actors, Target... targets) {
    var name = "durable-" + database;
    var job =
        new Job.Probe(
            DurableProbe.class.getName(), List.of(database), NATIVE, Duration.ofMinutes(5));
    var changes =
        Line.of(name + "-changes", title + ", 1,000 durable actors: changes", "1/s")
            .with(GROUPS, job, GROUPS.key())
            .with(SINGLE, job, SINGLE.key())
            .target(HANDLER, targets);
    var median = Line.of(name + "-median", "  time until the reply, median", "ms");
    var slow = Line.of(name + "-slow", "  99th percentile", "ms");
    for (var side : actors) {
      changes = changes.with(side, job, side.key());
      median = median.with(side, job, side.key() + "-median");
      slow = slow.with(side, job, side.key() + "-slow");
    }
    return new Row(
        name,
        "1,000 durable actors on %s, one caller each; confirmed changes per second"
            .formatted(title),
        Row.Group.DURABLE,
        Row.Processes.SEVERAL,
        List.of(changes, median, slow));
  }
}
