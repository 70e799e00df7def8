package dev.talma.benchmarks;

import static dev.talma.benchmarks.Side.HANDLER;
import static dev.talma.benchmarks.Side.PEKKO;

import dev.talma.benchmarks.cluster.ActorDeployProbe;
import dev.talma.benchmarks.cluster.ChangesProbe;
import dev.talma.benchmarks.cluster.DeployProbe;
import dev.talma.benchmarks.cluster.FailoverProbe;
import dev.talma.benchmarks.cluster.IdleProbe;
import dev.talma.benchmarks.cluster.LossProbe;
import dev.talma.benchmarks.cluster.MessagesProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The rows about clusters.
final class ClusterRows {
  private ClusterRows() {}

  static Stream<Row> all() {
    return Stream.of(
        messages("cluster-messages", "plain", ""),
        messages("cluster-messages-tls", "tls", ", TLS"),
        changes(),
        failover(),
        idle(),
        deploy(),
        loss("lan", "LAN"),
        loss("wan", "WAN"));
  }

  private static Row messages(String name, String protection, String title) {
    return new Row(
        name,
        "two JVMs%s: 100-byte messages, one ask after the other, 64 asks pending".formatted(title),
        Row.Group.CLUSTER,
        Row.Processes.SEVERAL,
        List.of(
            line(name, protection, "message", "two JVMs%s: 100-byte message".formatted(title), "ns")
                .target(HANDLER, new Target.Ratio(PEKKO, 0.2)),
            line(name, protection, "ask", "  ask, one after the other, median", "µs")
                .target(HANDLER, new Target.Ratio(PEKKO, 0.4)),
            line(name, protection, "ask-64", "  ask, 64 pending", "ns")
                .target(HANDLER, new Target.Ratio(PEKKO, 0.5))));
  }

  private static Line line(
      String name, String protection, String metric, String title, String unit) {
    var line = Line.of(name + "-" + metric, title, unit);
    for (var side : List.of(PEKKO, HANDLER)) {
      line =
          line.with(
              side,
              new Job.Probe(
                  MessagesProbe.class.getName(), List.of(side.key(), protection), List.of()),
              metric);
    }
    return line;
  }

  private static Row loss(String timing, String title) {
    var name = "cluster-loss-" + timing;
    var job = new Job.Probe(LossProbe.class.getName(), List.of(timing, "20"), List.of());
    return new Row(
        name,
        "one of 20 nodes is paused or killed, timing %s; until all others have removed it"
            .formatted(title),
        Row.Group.CLUSTER_LOSS,
        Row.Processes.ONE,
        List.of(
            Line.of(name + "-silent", "one of 20 is paused, removed by all, " + title, "ms")
                .with(HANDLER, job, "silent"),
            Line.of(name + "-killed", "  is killed, removed by all", "ms")
                .with(HANDLER, job, "killed")));
  }

  private static Row failover() {
    List<Line> lines = new ArrayList<>();
    for (var engine :
        List.of(
            Map.entry("postgres", "PostgreSQL, 2 nodes"),
            Map.entry("seeds-fast", "seeds and fast failover, 3 nodes"),
            Map.entry("seeds", "seeds, 3 nodes"))) {
      var job = new Job.Probe(FailoverProbe.class.getName(), List.of(engine.getKey()), List.of());
      String name = "cluster-failover-" + engine.getKey();
      Line killed =
          Line.of(name + "-killed", engine.getValue() + ": kill -9 to a durable answer", "ms")
              .with(HANDLER, job, "killed");
      lines.add(lines.isEmpty() ? killed.target(HANDLER, new Target.AtMost(1_000)) : killed);
      lines.add(
          Line.of(name + "-silent", "  the node falls silent", "ms").with(HANDLER, job, "silent"));
    }
    return new Row(
        "cluster-failover",
        "a process is killed or frozen; until one of its durable actors answers on another node",
        Row.Group.CLUSTER,
        Row.Processes.ONE,
        lines);
  }

  private static Row deploy() {
    var job =
        new Job.Probe(DeployProbe.class.getName(), List.of(), List.of(), Duration.ofMinutes(10));
    var actors =
        new Job.Probe(
            ActorDeployProbe.class.getName(), List.of(), List.of(), Duration.ofMinutes(3));
    var none = new Target.AtMost(0);
    return new Row(
        "deploy",
        "both replicas are replaced under short orders, durable asks and steps of 60 s",
        Row.Group.CLASSIC,
        Row.Processes.ONE,
        List.of(
            Line.of("deploy-requests", "short requests during a deploy", "")
                .with(HANDLER, job, "requests"),
            Line.of("deploy-median", "  their time, median", "ms").with(HANDLER, job, "median"),
            Line.of("deploy-p99", "  99th percentile", "ms").with(HANDLER, job, "p99"),
            Line.of("deploy-slowest", "  the slowest", "ms")
                .with(HANDLER, job, "slowest")
                .target(HANDLER, new Target.AtMost(1_000)),
            Line.of("deploy-failed", "  failed requests", "")
                .with(HANDLER, job, "failed")
                .target(HANDLER, none),
            Line.of("deploy-repeated", "  steps that ran twice", "")
                .with(HANDLER, job, "repeated")
                .target(HANDLER, none),
            Line.of("deploy-actors-join", "actors without workflows: slowest ask at a join", "ms")
                .with(HANDLER, actors, "cold-join-ask"),
            Line.of("deploy-actors-warm-join", "  if the JVM is warm", "ms")
                .with(HANDLER, actors, "warm-join-ask"),
            Line.of("deploy-actors-leave", "  slowest ask at a leave", "ms")
                .with(HANDLER, actors, "cold-leave-ask"),
            Line.of("deploy-actors-start", "  start of the new process", "ms")
                .with(HANDLER, actors, "cold-join-time"),
            Line.of("deploy-actors-shutdown", "  its shutdown", "ms")
                .with(HANDLER, actors, "cold-leave-time"),
            Line.of("deploy-actors-failed", "  failed asks", "")
                .with(HANDLER, actors, "failed")
                .target(HANDLER, none)));
  }

  private static Row idle() {
    List<Line> lines = new ArrayList<>();
    for (String engine : List.of("postgres", "seeds")) {
      var job =
          new Job.Probe(
              IdleProbe.class.getName(), List.of(engine), List.of(), Duration.ofMinutes(10));
      for (int size : List.of(5, 20, 50)) {
        String name = "cluster-idle-" + engine + "-" + size;
        lines.add(
            Line.of(name, "%s, %d idle nodes: messages of a member".formatted(engine, size), "1/s")
                .with(HANDLER, job, "member-" + size));
        lines.add(
            Line.of(name + "-busiest", "  of the busiest node", "1/s")
                .with(HANDLER, job, "busiest-" + size));
      }
    }
    return new Row(
        "cluster-idle",
        "5, 20 and 50 nodes: the messages that each idle node sends",
        Row.Group.CLUSTER,
        Row.Processes.ONE,
        lines);
  }

  private static Row changes() {
    var job = new Job.Probe(ChangesProbe.class.getName(), List.of(), List.of());
    return new Row(
        "cluster-changes",
        "a node crashes or leaves; until one of its actors answers on another node",
        Row.Group.CLUSTER,
        Row.Processes.ONE,
        List.of(
            change(job, "crash", "a node crashes, reply from another node", "ms", 1_000),
            change(job, "leave", "a node leaves, reply from another node", "ms", 200),
            change(job, "form", "20 nodes in one JVM, form a cluster", "ms", 2_000),
            change(job, "idle", "  CPU when idle, of one core", "%", 10)));
  }

  private static Line change(Job job, String metric, String title, String unit, double most) {
    return Line.of("cluster-changes-" + metric, title, unit)
        .with(HANDLER, job, metric)
        .target(HANDLER, new Target.AtMost(most));
  }
}
