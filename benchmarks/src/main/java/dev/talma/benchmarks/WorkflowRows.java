package dev.talma.benchmarks;

import static dev.talma.benchmarks.Side.DBOS;
import static dev.talma.benchmarks.Side.DBOS_50;
import static dev.talma.benchmarks.Side.HANDLER;

import dev.talma.benchmarks.durable.ChildrenProbe;
import dev.talma.benchmarks.durable.CpuProbe;
import dev.talma.benchmarks.durable.DistanceProbe;
import dev.talma.benchmarks.durable.FirstMinutesProbe;
import dev.talma.benchmarks.durable.LimitProbe;
import dev.talma.benchmarks.durable.ShopProbe;
import dev.talma.benchmarks.durable.SignalsProbe;
import dev.talma.benchmarks.durable.WorkflowProbe;
import dev.talma.benchmarks.durable.WorkflowQueueProbe;
import dev.talma.benchmarks.durable.WorkflowSizeProbe;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The rows of the benchmark table that measure workflows.
final class WorkflowRows {
  private WorkflowRows() {}

  static Stream<Row> all() {
    return Stream.of(
        rates(),
        firstMinutes(),
        shop(),
        cpu(),
        distance(),
        signals(),
        sizes(),
        children(),
        queue(),
        limit(),
        backlog());
  }

  private static Row rates() {
    var job =
        new Job.Probe(WorkflowProbe.class.getName(), List.of(), List.of(), Duration.ofMinutes(15));
    return new Row(
        "workflows",
        "workflows of three steps on PostgreSQL, beside DBOS Transact",
        Row.Group.WORKFLOWS,
        Row.Processes.ONE,
        List.of(
            atLeast(8, line(job, "many", "workflows of three steps, 200 callers", "1/s")),
            line(job, "many-median", "  time until the result, median", "ms"),
            line(job, "many-log", "  PostgreSQL's log for each", "B"),
            atLeast(1.5, line(job, "one", "workflows of three steps, one caller", "1/s"))));
  }

  private static Line line(Job job, String metric, String title, String unit) {
    Line line = Line.of("workflows-" + metric, title, unit);
    for (Side side : List.of(DBOS, Side.DBOS_25, DBOS_50, HANDLER, Side.GROUPS)) {
      line = line.with(side, job, side.key() + "-" + metric);
    }
    return line;
  }

  private static Line atLeast(double ratio, Line line) {
    return line.target(
        HANDLER,
        new Target.AtLeastRatio(DBOS, ratio),
        new Target.AtLeastRatio(Side.DBOS_25, ratio),
        new Target.AtLeastRatio(DBOS_50, ratio));
  }

  private static Row shop() {
    return new Row(
        "shop",
        "actors, events and workflows at once, on a local PostgreSQL and 2 ms away; up to 15 minutes",
        Row.Group.WORKFLOWS,
        Row.Processes.ONE,
        Stream.concat(shop("local", 0), shop("distant", 2)).toList());
  }

  private static Stream<Line> shop(String place, int delay) {
    var job =
        new Job.Probe(
            ShopProbe.class.getName(), List.of("" + delay), List.of(), Duration.ofMinutes(15));
    return Stream.of(
        shop(job, place, "visit", "a shop, " + place + " database: visits, 64 callers", "1/s"),
        shop(job, place, "visit-one", "  a visit of one caller, median", "ms"),
        shop(job, place, "order", "  only the orders, 64 callers", "1/s")
            .with(DBOS_50, job, "dbos-50-order"),
        shop(job, place, "order-one", "  an order of one caller, median", "ms")
            .with(DBOS_50, job, "dbos-50-order-one"));
  }

  private static Line shop(Job job, String place, String metric, String title, String unit) {
    Line line =
        Line.of("shop-" + place + "-" + metric, title, unit)
            .with(HANDLER, job, "handler-" + metric);
    return System.getenv(ShopProbe.BASELINE) == null
        ? line
        : line.with(Side.BASELINE, job, "baseline-" + metric);
  }

  private static Row cpu() {
    String name = "workflows-cpu";
    var job = new Job.Probe(CpuProbe.class.getName(), List.of(), List.of(), Duration.ofMinutes(6));
    return new Row(
        name,
        "CPU time of the JVM and PostgreSQL: small changes, workflows, and large states",
        Row.Group.WORKFLOWS,
        Row.Processes.ONE,
        List.of(
            DurableRows.line(name, job, "small", "CPU time of a small change", "µs"),
            DurableRows.line(name, job, "workflow", "CPU time of a workflow of three steps", "µs"),
            DurableRows.line(name, job, "workflow-server", "  in PostgreSQL", "µs"),
            DurableRows.line(name, job, "workflow-cost", "  in small changes", "x")
                .target(HANDLER, new Target.AtMost(6)),
            DurableRows.line(name, job, "large", "CPU time of a change of 100 kB", "µs"),
            DurableRows.line(name, job, "large-server", "  in PostgreSQL", "µs"),
            DurableRows.line(name, job, "large-cost", "  in small changes", "x")
                .target(HANDLER, new Target.AtMost(15))));
  }

  private static Row distance() {
    String name = "workflows-distant";
    var job =
        new Job.Probe(DistanceProbe.class.getName(), List.of(), List.of(), Duration.ofMinutes(6));
    return new Row(
        name,
        "one workflow after the other, with 3 ms to PostgreSQL and back",
        Row.Group.WORKFLOWS,
        Row.Processes.ONE,
        List.of(
            DurableRows.line(name, job, "trip", "a distant database: one round trip", "ms"),
            DurableRows.line(name, job, "median", "a workflow of three steps, median", "ms")
                .with(DBOS, job, "dbos-median"),
            DurableRows.line(name, job, "trips", "  in round trips", "x")
                .target(HANDLER, new Target.AtMost(5)),
            DurableRows.line(name, job, "slow", "  99th percentile", "ms")
                .with(DBOS, job, "dbos-slow"),
            DurableRows.line(name, job, "tail", "  in medians", "x")
                .target(HANDLER, new Target.AtMost(2))));
  }

  private static Row signals() {
    String name = "workflows-signals";
    var job =
        new Job.Probe(SignalsProbe.class.getName(), List.of(), List.of(), Duration.ofMinutes(10));
    return new Row(
        name,
        "workflows that continue after a signal, with 5 ms to PostgreSQL and back",
        Row.Group.WORKFLOWS,
        Row.Processes.ONE,
        List.of(
            Line.of(name, "workflows that continue after a signal, 200 callers", "1/s")
                .with(DBOS, job, "dbos-rate")
                .with(DBOS_50, job, "dbos-50-rate")
                .with(HANDLER, job, "handler-rate")));
  }

  private static Row sizes() {
    var job =
        new Job.Probe(
            WorkflowSizeProbe.class.getName(),
            List.of("100000"),
            List.of("-Xms128m", "-Xmx128m"),
            Duration.ofMinutes(10));
    return new Row(
        "workflows-size",
        "long journals, and 100,000 sleeping workflows with 128 MB, on PostgreSQL",
        Row.Group.WORKFLOWS,
        Row.Processes.ONE,
        List.of(
            size(job, "short", "PostgreSQL's log for 100 steps of 1 kB", "kB"),
            size(job, "long", "  for 400 steps", "kB"),
            size(job, "growth", "  four times the steps", "x")
                .target(HANDLER, new Target.AtMost(4.4)),
            size(job, "started", "100,000 sleeping workflows: starts", "1/s"),
            size(job, "heap", "  heap while they sleep", "MB")
                .target(HANDLER, new Target.AtMost(128)),
            size(job, "woken", "  all due at once: ends", "1/s")));
  }

  private static Row firstMinutes() {
    String name = "workflows-first-minutes";
    var job =
        new Job.Probe(
            FirstMinutesProbe.class.getName(), List.of(), List.of(), Duration.ofMinutes(5));
    return new Row(
        name,
        "workflows of 200 callers in the first two minutes of a JVM",
        Row.Group.WORKFLOWS,
        Row.Processes.ONE,
        IntStream.rangeClosed(1, FirstMinutesProbe.PERIODS)
            .map(i -> i * FirstMinutesProbe.PERIOD)
            .mapToObj(end ->
                DurableRows.line(
                    name,
                    job,
                    "until-" + end,
                    "workflows in a new JVM, until second " + end,
                    "1/s"))
            .toList());
  }

  private static Row children() {
    String name = "workflows-children";
    var job =
        new Job.Probe(ChildrenProbe.class.getName(), List.of(), List.of(), Duration.ofMinutes(15));
    return new Row(
        name,
        "1,000 and 10,000 children that end one by one, on PostgreSQL",
        Row.Group.WORKFLOWS,
        Row.Processes.ONE,
        List.of(
            DurableRows.line(name, job, "small", "the end of one of 1,000 children", "ms"),
            DurableRows.line(name, job, "large", "  of 10,000", "ms"),
            DurableRows.line(name, job, "growth", "  with ten times the children", "x")
                .target(HANDLER, new Target.AtMost(1.5))));
  }

  private static Row queue() {
    var job =
        new Job.Probe(
            WorkflowQueueProbe.class.getName(),
            List.of("1000000"),
            List.of("-Xms256m", "-Xmx256m"),
            Duration.ofMinutes(20));
    return new Row(
        "workflows-queue",
        "a million queued workflows with 256 MB, on PostgreSQL",
        Row.Group.WORKFLOWS,
        Row.Processes.ONE,
        List.of(
            queued(job, "started", "a million queued workflows: starts", "1/s"),
            queued(job, "heap", "  heap", "MB").target(HANDLER, new Target.AtMost(256)),
            queued(job, "restarted", "  heap after a restart", "MB")
                .target(HANDLER, new Target.AtMost(256)),
            queued(job, "ended", "  100 at a time: ends", "1/s")));
  }

  private static Row limit() {
    var job =
        new Job.Probe(LimitProbe.class.getName(), List.of(), List.of(), Duration.ofMinutes(10));
    return new Row(
        "workflows-limit",
        "steps with and without a limit, on PostgreSQL",
        Row.Group.WORKFLOWS,
        Row.Processes.ONE,
        List.of(
            Line.of("workflows-limit-plain", "steps without a limit", "1/s")
                .with(HANDLER, job, "plain"),
            Line.of("workflows-limit-roomy", "  with a limit that has room", "1/s")
                .with(HANDLER, job, "roomy"),
            Line.of("workflows-limit-full", "  with a full limit", "1/s")
                .with(HANDLER, job, "full")));
  }

  private static Row backlog() {
    var job =
        new Job.Probe(
            LimitProbe.class.getName(),
            List.of("100000", "1000000"),
            List.of("-Xms256m", "-Xmx256m"),
            Duration.ofMinutes(45));
    return new Row(
        "workflows-backlog",
        "a million workflows before a limit with 256 MB, on PostgreSQL",
        Row.Group.WORKFLOWS,
        Row.Processes.ONE,
        List.of(
            Line.of("workflows-backlog-small", "a backlog of 100,000: ends", "1/s")
                .with(HANDLER, job, "small"),
            Line.of("workflows-backlog-large", "  of a million", "1/s").with(HANDLER, job, "large"),
            Line.of("workflows-backlog-growth", "  time for ten times as many", "x")
                .with(HANDLER, job, "growth")
                .target(HANDLER, new Target.AtMost(12)),
            Line.of("workflows-backlog-heap", "  heap", "MB")
                .with(HANDLER, job, "heap")
                .target(HANDLER, new Target.AtMost(256))));
  }

  private static Line queued(Job job, String metric, String title, String unit) {
    return Line.of("workflows-queue-" + metric, title, unit).with(HANDLER, job, metric);
  }

  private static Line size(Job job, String metric, String title, String unit) {
    return Line.of("workflows-size-" + metric, title, unit).with(HANDLER, job, metric);
  }
}
