package dev.talma.benchmarks;

import static dev.talma.benchmarks.Side.BEAM;
import static dev.talma.benchmarks.Side.HANDLER;
import static dev.talma.benchmarks.Side.LOOP;
import static dev.talma.benchmarks.Side.PEKKO;
import static dev.talma.benchmarks.Side.PEKKO_TUNED;

import dev.talma.benchmarks.workload.Ask;
import dev.talma.benchmarks.workload.AskAsync;
import dev.talma.benchmarks.workload.AskingActors;
import dev.talma.benchmarks.workload.AskingThreads;
import dev.talma.benchmarks.workload.BacklogProbe;
import dev.talma.benchmarks.workload.Big;
import dev.talma.benchmarks.workload.BlockedProbe;
import dev.talma.benchmarks.workload.FanIn;
import dev.talma.benchmarks.workload.FirstMessagesProbe;
import dev.talma.benchmarks.workload.ForkJoinCreate;
import dev.talma.benchmarks.workload.ForkJoinThroughput;
import dev.talma.benchmarks.workload.GenServers;
import dev.talma.benchmarks.workload.HeapProbe;
import dev.talma.benchmarks.workload.ObserverProbe;
import dev.talma.benchmarks.workload.PingPong;
import dev.talma.benchmarks.workload.Ring;
import dev.talma.benchmarks.workload.SelectiveReceive;
import dev.talma.benchmarks.workload.Skynet;
import dev.talma.benchmarks.workload.Spawn;
import dev.talma.benchmarks.workload.StartProbe;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/// All rows of the benchmark table, with their targets.
final class Catalogue {
  private static final List<Side> JVM = List.of(PEKKO, HANDLER, LOOP);

  private Catalogue() {}

  /// {@return all rows, in the order of the table}
  static List<Row> rows() {
    return Stream.of(
            local(),
            Stream.of(CooperationRow.row()),
            FeatureRows.all(),
            ClusterRows.all(),
            DurableRows.all(),
            DataRows.all(),
            WorkflowRows.all(),
            OverloadRows.all(),
            Stream.of(MixedRow.row()))
        .flatMap(rows -> rows)
        .map(Catalogue::withTunedPeers)
        .toList();
  }

  /// The rows of one published table share their set-ups.
  private static Row withTunedPeers(Row row) {
    return switch (row.name()) {
      case "ping-pong",
          "ping-pong-32",
          "fan-in",
          "ring",
          "spawn",
          "heap",
          "gen-server",
          "fork-join-create",
          "fork-join-throughput",
          "big",
          "skynet" ->
          Tuning.BEAM_MESSAGES.addTo(Tuning.PEKKO_MESSAGES.addTo(row));
      case "ask", "ask-async", "ask-partners", "ask-random", "ask-named" ->
          Tuning.PEKKO_ASKS.addTo(row);
      case "blocked-sleep", "blocked-lock", "blocked-monitor" -> Tuning.PEKKO_BLOCKING.addTo(row);
      case "mixed" -> Tuning.PEKKO_MIXED.addTo(row);
      case "cluster-messages", "cluster-messages-tls" -> Tuning.PEKKO_CLUSTER.addTo(row);
      default -> row;
    };
  }

  private static Stream<Row> local() {
    return Stream.of(
        hops(
            "ping-pong",
            "one ball between two actors; ns per round trip",
            jmh("ping-pong, 1 pair", PingPong.class, Map.of("pairs", "1"))
                .with(BEAM, new Job.Beam("ping-pong"))
                .target(HANDLER, ofPekko(0.5))
                .target(LOOP, ofPekko(1))),
        hops(
            "ping-pong-32",
            "32 pairs at the same time; ns per round trip",
            jmh("ping-pong, 32 pairs", PingPong.class, Map.of("pairs", "32"))
                .with(BEAM, new Job.Beam("ping-pong-32"))
                .target(HANDLER, ofPekko(1), ofTunedPekko(0.9))
                .target(LOOP, ofPekko(2.5), ofBeam(1))),
        standard(
            "fan-in",
            "two threads send to one actor; ns per message",
            jmh("fan-in", FanIn.class, Map.of())
                .with(BEAM, new Job.Beam("fan-in"))
                .target(HANDLER, ofPekko(0.4))
                .target(LOOP, ofPekko(0.5))),
        hops(
            "ring",
            "one token in a ring of 500 actors; ns per hop",
            jmh("ring of 500", Ring.class, Map.of())
                .with(BEAM, new Job.Beam("ring"))
                .target(HANDLER, ofPekko(1), ofTunedPekko(0.3))
                .target(LOOP, ofPekko(2.5), ofBeam(1.5))),
        standard(
            "spawn",
            "an actor creates children, each handles one message; ns per child",
            jmh("spawn + 1 message", Spawn.class, Map.of())
                .with(BEAM, new Job.Beam("spawn"))
                .target(HANDLER, ofPekko(0.1))
                .target(LOOP, ofPekko(0.25))),
        ask(),
        askWithBacklog(),
        standard(
            "ask-partners",
            "25 actors each ask a partner 25,000 times (Pekko: plain messages); ns per ask",
            jmh("25 actors ask partners", AskingActors.class, Map.of("shape", "PARTNERS"))
                .target(HANDLER, ofPekko(1.5))),
        standard(
            "ask-random",
            "1,000 actors ask 1,000 others at random (Pekko: plain messages); ns per ask",
            jmh("1,000 actors ask at random", AskingActors.class, Map.of("shape", "RANDOM"))
                .target(HANDLER, ofPekko(1))),
        standard(
            "ask-named",
            "200 virtual threads ask named actors, as in a web server; ns per ask",
            jmh("200 virtual threads ask named actors", AskingThreads.class, Map.of())
                .target(HANDLER, ofPekko(0.5))),
        classic(
            "ask-async",
            "a thread makes 1,000 asks that return futures, and waits for all; ns per ask",
            jmh("asks with futures", AskAsync.class, Map.of())
                .target(HANDLER, ofPekko(1), ofTunedPekko(1.4))),
        genServer(),
        heap(),
        blocked(
            "blocked-sleep",
            "10,000 handlers sleep 100 ms at once, and a quick actor behind them",
            "sleep"),
        blocked("blocked-lock", "the same, waiting for a lock (ReentrantLock)", "lock"),
        blocked("blocked-monitor", "the same, waiting for a monitor (synchronized)", "monitor"),
        classic(
            "fork-join-create",
            "actors that handle one message and end; ns per actor",
            jmh("fork-join, create", ForkJoinCreate.class, Map.of())
                .with(BEAM, new Job.Beam("fork-join-create"))),
        classic(
            "fork-join-throughput",
            "one thread sends to 60 actors in turn; ns per message",
            jmh("fork-join, throughput", ForkJoinThroughput.class, Map.of())
                .with(BEAM, new Job.Beam("fork-join-throughput"))),
        classic(
                "big",
                "120 actors ping each other at random; ns per ping with its pong",
                jmh("big", Big.class, Map.of())
                    .with(BEAM, new Job.Beam("big"))
                    .target(HANDLER, ofTunedPekko(0.6)))
            .with(Row.Processes.MANY),
        skynet(),
        selective(),
        observer(),
        start(),
        firstMessages(),
        firstRemoteMessages(),
        ScaleRow.row(),
        ScaleRow.calls(),
        ViewersRow.row(),
        cores());
  }

  private static Row askWithBacklog() {
    var job =
        new Job.Probe(BacklogProbe.class.getName(), List.of(), List.of("-XX:+AlwaysPreTouch"));
    return standard(
        "ask-backlog",
        "actors with full mailboxes ask once for each message; ns per message",
        backlog(job, "PARTNERS", "25 full mailboxes, an ask for each message"),
        backlog(job, "RANDOM", "50,000 transfers among 1,000 accounts"));
  }

  private static Line backlog(Job job, String shape, String title) {
    return Line.of("ask-backlog-" + shape.toLowerCase(Locale.ROOT), title, "ns")
        .with(HANDLER, job, "handler-" + shape)
        .with(LOOP, job, "loop-" + shape)
        .target(HANDLER, new Target.Ratio(LOOP, 1));
  }

  private static Row ask() {
    var fromThread =
        Line.of("ask-thread", "ask, from a thread", "ns")
            .with(PEKKO, benchmark(Ask.class, "pekkoFromThread"))
            .with(HANDLER, benchmark(Ask.class, "handlerFromThread"))
            .with(LOOP, benchmark(Ask.class, "loopFromThread"))
            .target(HANDLER, ofPekko(0.4));
    // Pekko's ask returns a future, and an actor must not wait for a future. So Pekko's actors use
    // context.ask, which is slower than an ask from a thread. The target compares Talma's ask with
    // Pekko's faster ask.
    var fromActor =
        Line.of("ask-actor", "ask, from an actor (Pekko: from a thread)", "ns")
            .with(PEKKO, benchmark(Ask.class, "pekkoFromThread"))
            .with(HANDLER, benchmark(Ask.class, "handlerFromActor"))
            .with(LOOP, benchmark(Ask.class, "loopFromActor"))
            .with(BEAM, new Job.Beam("ask"))
            .target(HANDLER, ofPekko(0.25), ofBeam(1.5))
            .target(LOOP, ofPekko(0.25), ofBeam(1.5));
    var inFull =
        Line.of("ask-watching", "  (Pekko: context.ask; BEAM: with a monitor)", "ns")
            .with(PEKKO, benchmark(Ask.class, "pekkoFromActor"))
            .with(HANDLER, benchmark(Ask.class, "handlerFromActor"))
            .with(LOOP, benchmark(Ask.class, "loopFromActor"))
            .with(BEAM, new Job.Beam("ask"), "monitored");
    return standard(
        "ask", "one ask after the other to one actor; ns per ask", fromThread, fromActor, inFull);
  }

  private static Row genServer() {
    var call =
        Line.of("gen-server-call", "GenServer, call", "ns")
            .with(HANDLER, benchmark(GenServers.class, "call"))
            .with(BEAM, new Job.Beam("gen-server"), "call")
            .target(HANDLER, ofBeam(0.75));
    var cast =
        Line.of("gen-server-cast", "  cast", "ns")
            .with(HANDLER, benchmark(GenServers.class, "cast"))
            .with(BEAM, new Job.Beam("gen-server"), "cast")
            .target(HANDLER, ofBeam(0.5));
    var start =
        Line.of("gen-server-start", "  start + 1 call", "ns")
            .with(HANDLER, benchmark(GenServers.class, "startAndCall"))
            .with(BEAM, new Job.Beam("gen-server"), "start")
            .target(HANDLER, ofBeam(0.25));
    return standard(
        "gen-server",
        "calls, casts and starts of generic servers (BEAM: gen_server); ns for each",
        call,
        cast,
        start);
  }

  private static Row heap() {
    var plain =
        Line.of("heap", "heap per idle actor", "B")
            .with(BEAM, new Job.Beam("heap"), "bytes")
            .target(HANDLER, new Target.AtMost(300))
            .target(LOOP, new Target.AtMost(1_100));
    var compact =
        Line.of("heap-compact", "  with compact object headers", "B")
            .target(HANDLER, new Target.AtMost(300))
            .target(LOOP, new Target.AtMost(1_100));
    for (var side : JVM) {
      plain = plain.with(side, heapProbe(side, List.of("-XX:-UseCompactObjectHeaders")), "bytes");
      compact =
          compact.with(side, heapProbe(side, List.of("-XX:+UseCompactObjectHeaders")), "bytes");
    }
    return standard(
            "heap", "200,000 actors that have handled a message; bytes per actor", plain, compact)
        .with(Row.Processes.ONE);
  }

  private static Job heapProbe(Side side, List<String> options) {
    return new Job.Probe(HeapProbe.class.getName(), List.of(side.key()), options);
  }

  private static Row blocked(String name, String description, String how) {
    var all =
        Line.of(name + "-all", "10,000 blocked 100 ms (%s), all done".formatted(how), "ms")
            .target(HANDLER, new Target.AtMost(1_000), ofTunedPekko(1))
            .target(LOOP, new Target.AtMost(1_000));
    var quick =
        Line.of(name + "-quick", "  a quick actor behind them", "ms")
            .target(HANDLER, new Target.AtMost(20))
            .target(LOOP, new Target.AtMost(20));
    var total =
        Line.of(name + "-quick-total", "  the same, from the first send", "ms")
            .target(HANDLER, ofTunedPekko(2));
    for (var side : JVM) {
      var job = new Job.Probe(BlockedProbe.class.getName(), List.of(side.key(), how), List.of());
      all = all.with(side, job, "all");
      quick = quick.with(side, job, "quick");
      total = total.with(side, job, "quick-total");
    }
    if (how.equals("sleep")) {
      all = all.with(BEAM, new Job.Beam(name), "all");
      quick = quick.with(BEAM, new Job.Beam(name), "quick");
      total = total.with(BEAM, new Job.Beam(name), "quick-total");
    }
    return standard(name, description, all, quick, total).with(Row.Processes.ONE);
  }

  private static Row selective() {
    var unmarked =
        Line.of("selective", "selective receive past 1,000", "ns")
            .with(LOOP, benchmark(SelectiveReceive.class, "loop"))
            .with(BEAM, new Job.Beam("selective"));
    var marked =
        Line.of("selective-marked", "  with a mark", "ns")
            .with(LOOP, benchmark(SelectiveReceive.class, "loopMarked"))
            .with(BEAM, new Job.Beam("selective-marked"));
    return classic(
        "selective",
        "an actor takes a reply that waits behind 1,000 messages; ns per reply",
        unmarked,
        marked);
  }

  private static Row observer() {
    var closed = Line.of("observer-closed", "ping-pong beside 100,000 actors", "ns");
    var open = Line.of("observer-open", "  while a browser shows the observer", "ns");
    for (var side : List.of(HANDLER, LOOP)) {
      var job = probe(ObserverProbe.class, side);
      closed = closed.with(side, job, "closed");
      open = open.with(side, job, "open");
    }
    return classic(
        "observer", "one ball between two actors, with and without an open page", closed, open);
  }

  private static Row start() {
    var line = Line.of("start", "from the start of the JVM to the first reply", "ms");
    return classic(
            "start",
            "a program starts, asks an actor and gets the reply; ms",
            probes(line, StartProbe.class, "start", JVM))
        .with(Row.Processes.ONE_PER_SAMPLE);
  }

  /// The work grows with the cores: 32 pairs of actors for each core. If a system scales perfectly,
  /// twice as many cores halve its time.
  private static Row cores() {
    var lines = new ArrayList<Line>();
    int available = Runtime.getRuntime().availableProcessors();
    for (int cores = 1; cores <= available; cores *= 2) {
      var pairs = Map.of("pairs", Integer.toString(32 * cores));
      var option = "-XX:ActiveProcessorCount=" + cores;
      lines.add(
          line(
              "ping-pong on %d %s".formatted(cores, cores == 1 ? "core" : "cores"),
              side -> jmh(PingPong.class, side.key(), pairs, option)));
    }
    return classic(
        "cores",
        "32 pairs of actors for each core, on 1, 2, 4, … cores; ns per round trip",
        lines.toArray(Line[]::new));
  }

  private static Row firstMessages() {
    var line = Line.of("first-messages", "first 100,000 messages of a JVM", "ns");
    return classic(
            "first-messages",
            "the first 100,000 messages of a new JVM; ns per message",
            probes(line, FirstMessagesProbe.class, "message", JVM))
        .with(Row.Processes.ONE_PER_SAMPLE);
  }

  private static Row firstRemoteMessages() {
    var line = Line.of("first-messages-remote", "first 100,000 between two JVMs", "ns");
    var program = dev.talma.benchmarks.cluster.FirstMessagesProbe.class;
    return classic(
            "first-messages-remote",
            "the first 100,000 messages between two new JVMs; ns per message",
            probes(line, program, "message", List.of(PEKKO, HANDLER)))
        .with(Row.Processes.ONE_PER_SAMPLE);
  }

  /// {@return the line with the figures that a program prints for each of the given systems}
  private static Line probes(Line line, Class<?> program, String metric, List<Side> sides) {
    var more = line;
    for (var side : sides) {
      more = more.with(side, probe(program, side), metric);
    }
    return more;
  }

  private static Job probe(Class<?> program, Side side) {
    return new Job.Probe(program.getName(), List.of(side.key()), List.of());
  }

  private static Row standard(String name, String description, Line... lines) {
    return new Row(name, description, Row.Group.STANDARD, Row.Processes.SEVERAL, List.of(lines));
  }

  private static Row hops(String name, String description, Line line) {
    return standard(name, description, line).with(Row.Processes.MANY);
  }

  private static Row classic(String name, String description, Line... lines) {
    return new Row(name, description, Row.Group.CLASSIC, Row.Processes.SEVERAL, List.of(lines));
  }

  private static Row skynet() {
    var line =
        line(
            "skynet, 1M leaves",
            side ->
                new Job.Jmh(
                    Skynet.class.getName() + "." + side.key(),
                    Map.of(),
                    List.of("-Xmx4g"), // a million Pekko actors need most of this heap
                    Job.Pace.SLOW));
    return classic(
        "skynet",
        "a tree of actors computes the sum of a million leaves; ns per leaf",
        line.with(BEAM, new Job.Beam("skynet")));
  }

  /// {@return a line of the table whose figures come from JMH} The benchmark class has one method
  /// for each compared system, with the name of the system.
  private static Line jmh(String title, Class<?> benchmark, Map<String, String> parameters) {
    return line(title, side -> jmh(benchmark, side.key(), parameters));
  }

  private static Line line(String title, Function<Side, Job> job) {
    var line = Line.of(title.replaceAll("\\W+", "-"), title, "ns");
    for (var side : JVM) {
      line = line.with(side, job.apply(side));
    }
    return line;
  }

  private static Job benchmark(Class<?> benchmark, String method) {
    return jmh(benchmark, method, Map.of());
  }

  /// The JVM touches its whole heap at the start. Otherwise, a benchmark still uses new pages after its
  /// warm-up. In a virtual machine, these page faults can take more time than the messages.
  private static Job jmh(
      Class<?> benchmark, String method, Map<String, String> parameters, String... options) {
    var name = benchmark.getName() + "." + method;
    var all = Stream.concat(Stream.of("-XX:+AlwaysPreTouch"), Stream.of(options)).toList();
    return new Job.Jmh(name, parameters, all, Job.Pace.NORMAL);
  }

  private static Target ofPekko(double limit) {
    return new Target.Ratio(PEKKO, limit);
  }

  private static Target ofTunedPekko(double limit) {
    return new Target.Ratio(PEKKO_TUNED, limit);
  }

  private static Target ofBeam(double limit) {
    return new Target.Ratio(BEAM, limit);
  }
}
