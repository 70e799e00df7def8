package dev.talma.benchmarks;

import static dev.talma.benchmarks.Side.HANDLER;
import static dev.talma.benchmarks.Side.PEKKO_TUNED;

import dev.talma.benchmarks.durable.BeansProbe;
import dev.talma.benchmarks.durable.EventsProbe;
import dev.talma.benchmarks.durable.FindProbe;
import dev.talma.benchmarks.durable.InPlaceProbe;
import dev.talma.benchmarks.durable.KafkaProbe;
import dev.talma.benchmarks.durable.RehearsalProbe;
import dev.talma.benchmarks.durable.RowsProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The rows of the benchmark table that measure events, indexes, rows and kinds of states.
final class DataRows {
  private DataRows() {}

  static Stream<Row> all() {
    return Stream.of(events(), kafka(), inPlace(), beans(), find(), rehearsal(), rows());
  }

  private static Row rows() {
    String name = "durable-rows";
    var job =
        new Job.Probe(
            RowsProbe.class.getName(),
            List.of(),
            List.of("-Xms256m", "-Xmx256m"),
            Duration.ofMinutes(6));
    var target = new Target.AtMost(3);
    return new Row(
        name,
        "CPU time of a change of one row among 10,000 and among a million, with 256 MB, on PostgreSQL",
        Row.Group.DURABLE,
        Row.Processes.ONE,
        List.of(
            DurableRows.line(name, job, "one", "one row of 10,000, one caller", "µs"),
            DurableRows.line(name, job, "one-cost", "  in small changes", "x")
                .target(HANDLER, target),
            DurableRows.line(name, job, "million", "one row of a million, one caller", "µs"),
            DurableRows.line(name, job, "million-cost", "  in small changes", "x")
                .target(HANDLER, target),
            DurableRows.line(name, job, "many", "one row of 10,000, 100 actors and callers", "µs"),
            DurableRows.line(name, job, "many-cost", "  in small changes", "x")
                .target(HANDLER, target)));
  }

  private static Row events() {
    var job =
        new Job.Probe(EventsProbe.class.getName(), List.of(), List.of(), Duration.ofMinutes(5));
    return new Row(
        "durable-events",
        "changes with one event each on PostgreSQL, and a projection, beside Pekko's journal",
        Row.Group.DURABLE,
        Row.Processes.SEVERAL,
        List.of(
            Line.of("durable-events-plain", "PostgreSQL, changes without events", "1/s")
                .with(HANDLER, job, "plain"),
            Line.of("durable-events-changes", "  with one event each", "1/s")
                .with(PEKKO_TUNED, job, "pekko-tuned")
                .with(HANDLER, job, "events")
                .target(HANDLER, new Target.AtLeastRatio(PEKKO_TUNED, 1)),
            Line.of("durable-events-projected", "  and a projection", "1/s")
                .with(HANDLER, job, "projected"),
            Line.of("durable-events-behind", "  the projection is done after", "ms")
                .with(HANDLER, job, "behind")
                .target(HANDLER, new Target.AtMost(200))));
  }

  private static Row kafka() {
    var job = new Job.Probe(KafkaProbe.class.getName(), List.of(), List.of());
    String name = "durable-kafka";
    return new Row(
        name,
        "records from a Kafka broker to 1,000 durable actors, beside plain changes",
        Row.Group.DURABLE,
        Row.Processes.ONE,
        List.of(
            DurableRows.line(name, job, "plain", "PostgreSQL, plain changes", "1/s"),
            DurableRows.line(name, job, "single", "  records from Kafka, one in a change", "1/s"),
            DurableRows.line(name, job, "cost", "  time of one, in plain changes", "x")
                .target(HANDLER, new Target.AtMost(2)),
            DurableRows.line(name, job, "usual", "  records, with the recipe's defaults", "1/s")));
  }

  private static Row inPlace() {
    var job = new Job.Probe(InPlaceProbe.class.getName(), List.of(), List.of());
    return new Row(
        "durable-in-place",
        "the cost of a state that can change in place",
        Row.Group.DURABLE,
        Row.Processes.ONE,
        List.of(
            Line.of("durable-in-place-json", "a list of 1,000 records: its JSON", "µs")
                .with(HANDLER, job, "json"),
            Line.of("durable-in-place-immutable", "  a change, if it is immutable", "µs")
                .with(HANDLER, job, "immutable"),
            Line.of("durable-in-place-compare", "  ArrayList: the comparison", "µs")
                .with(HANDLER, job, "compare"),
            Line.of("durable-in-place-copy", "  ArrayList: the copy", "µs")
                .with(HANDLER, job, "copy")));
  }

  private static Row beans() {
    String name = "durable-beans";
    var job = new Job.Probe(BeansProbe.class.getName(), List.of(), List.of());
    List<Line> lines = new ArrayList<>();
    for (int size : BeansProbe.SIZES) {
      String state = "state-" + size;
      lines.add(
          DurableRows.line(
              name, job, state + "-record", "a change of " + size + " kB: a record", "µs"));
      lines.add(DurableRows.line(name, job, state + "-bean", "  an equal bean", "µs"));
      lines.add(
          DurableRows.line(name, job, state + "-cost", "  ratio", "x")
              .target(HANDLER, new Target.AtMost(2)));
    }
    lines.add(
        DurableRows.line(name, job, "ask-record", "1 kB as request and reply: a record", "µs"));
    lines.add(DurableRows.line(name, job, "ask-bean", "  an equal bean", "µs"));
    lines.add(DurableRows.line(name, job, "ask-cost", "  ratio", "x"));
    return new Row(
        name,
        "CPU time for a bean as a state, and as a request and its reply, beside an equal record",
        Row.Group.DURABLE,
        Row.Processes.SEVERAL,
        lines);
  }

  private static Row find() {
    return new Row(
        "durable-size-find",
        "a page of find among 100,000 and 1,000,000 actors",
        Row.Group.DURABLE_SIZE,
        Row.Processes.ONE,
        Stream.concat(find("sqlite", "SQLite"), find("postgres", "PostgreSQL")).toList());
  }

  private static Stream<Line> find(String database, String title) {
    var job =
        new Job.Probe(
            FindProbe.class.getName(),
            List.of(database),
            DurableRows.NATIVE,
            Duration.ofMinutes(5));
    String name = "durable-size-find-" + database;
    return Stream.of(
        DurableRows.line(name, job, "small", title + ", a page of find among 100,000", "ms"),
        DurableRows.line(name, job, "large", "  among 1,000,000", "ms"),
        DurableRows.line(name, job, "growth", "  ratio", "x")
            .target(HANDLER, new Target.AtMost(2)));
  }

  private static Row rehearsal() {
    return new Row(
        "durable-size-rehearsal",
        "a rehearsal in a heap of 256 MB",
        Row.Group.DURABLE_SIZE,
        Row.Processes.ONE,
        Stream.concat(rehearsal("sqlite", "SQLite"), rehearsal("postgres", "PostgreSQL")).toList());
  }

  private static Stream<Line> rehearsal(String database, String title) {
    var job =
        new Job.Probe(
            RehearsalProbe.class.getName(),
            List.of(database),
            Stream.concat(DurableRows.NATIVE.stream(), Stream.of("-Xms256m", "-Xmx256m")).toList(),
            Duration.ofMinutes(10));
    String name = "durable-size-rehearsal-" + database;
    return Stream.of(
        DurableRows.line(name, job, "large", title + ", 1,000,000 states, 100,000 workflows", "s"),
        DurableRows.line(name, job, "small", "  a tenth of them", "s"),
        DurableRows.line(name, job, "growth", "  ratio", "x")
            .target(HANDLER, new Target.AtMost(12)));
  }
}
