package dev.talma.benchmarks;

import static dev.talma.benchmarks.PublishedPlots.FIRST_MINUTES;
import static dev.talma.benchmarks.Side.BEAM;
import static dev.talma.benchmarks.Side.BEAM_TUNED;
import static dev.talma.benchmarks.Side.DBOS;
import static dev.talma.benchmarks.Side.DBOS_25;
import static dev.talma.benchmarks.Side.DBOS_50;
import static dev.talma.benchmarks.Side.GROUPS;
import static dev.talma.benchmarks.Side.HANDLER;
import static dev.talma.benchmarks.Side.LOOP;
import static dev.talma.benchmarks.Side.PEKKO;
import static dev.talma.benchmarks.Side.PEKKO_EVENTS;
import static dev.talma.benchmarks.Side.PEKKO_TUNED;
import static dev.talma.benchmarks.Side.SINGLE;
import static dev.talma.benchmarks.Side.SINK;

import dev.talma.benchmarks.PublishedTable.Column;
import dev.talma.benchmarks.PublishedTable.Entry;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The tables of the page about performance. Their rows have to be measured within an hour on two
/// cores. A row that a peer wins stays.
final class PublishedTables {
  private static final Column TALMA = new Column(HANDLER, "Talma");
  private static final List<Column> ON_THE_JVM =
      List.of(column(PEKKO), column(LOOP), column(HANDLER));
  private static final List<Column> WITH_THE_BEAM =
      List.of(column(PEKKO), column(PEKKO_TUNED), column(LOOP), column(HANDLER), column(BEAM));
  private static final List<Column> WITH_THE_TUNED_BEAM =
      Stream.concat(WITH_THE_BEAM.stream(), Stream.of(column(BEAM_TUNED))).toList();

  static final List<PublishedTable> ALL =
      List.of(
          messages(),
          classic(),
          asks(),
          blocking(),
          newJvm(),
          mixed(),
          cluster(),
          failover(),
          durable(),
          workflows(),
          viewers());

  private PublishedTables() {}

  /// {@return the rows of the [Catalogue], each with only the lines of the tables and the plots}
  static List<Row> rows() {
    Set<String> keys =
        ALL.stream()
            .flatMap(table -> table.entries().stream())
            .map(Entry::key)
            .collect(Collectors.toSet());
    return Catalogue.rows().stream()
        .map(row -> row.withOnly(key -> keys.contains(key) || key.startsWith(FIRST_MINUTES)))
        .filter(row -> !row.lines().isEmpty())
        .toList();
  }

  /// {@return the table that has a run of its own} It needs no peer, and takes two minutes.
  static PublishedTable instruments() {
    return new PublishedTable(
        "instruments",
        List.of(new Column(Side.BASELINE, "without instruments"), new Column(HANDLER, "with them")),
        FeatureRows.instruments().lines().stream().map(it -> entry(it.title(), it.key())).toList());
  }

  static PublishedTable messages() {
    return table(
        "messages",
        WITH_THE_TUNED_BEAM,
        entry("ping-pong, 1 pair", "ping-pong-1-pair"),
        entry("ping-pong, 32 pairs", "ping-pong-32-pairs"),
        entry("fan-in", "fan-in"),
        entry("ring of 500", "ring-of-500"),
        entry("spawn + 1 message", "spawn-1-message"),
        entry("heap per idle actor", "heap"),
        entry("`GenServer`, call", "gen-server-call"),
        entry("`GenServer`, cast", "gen-server-cast"),
        entry("`GenServer`, start + 1 call", "gen-server-start"));
  }

  private static PublishedTable classic() {
    return table(
        "classic",
        WITH_THE_TUNED_BEAM,
        entry("fork-join, for each new actor", "fork-join-create"),
        entry("fork-join, for each message", "fork-join-throughput"),
        entry("big, for each ping and its pong", "big"),
        entry("skynet, for each leaf", "skynet-1M-leaves"));
  }

  private static PublishedTable asks() {
    return table(
        "asks",
        WITH_THE_BEAM,
        entry("from a platform thread", "ask-thread"),
        entry("from an actor (Pekko: `context.ask`; BEAM: with a monitor)", "ask-watching"),
        // The other figures of this line are those of the two rows above.
        new Entry("from an actor, without a monitor", "ask-actor", Set.of(BEAM)),
        entry("a thread makes 1,000 asks with futures", "asks-with-futures"),
        entry("200 virtual threads ask named actors", "200-virtual-threads-ask-named-actors"),
        entry("25 actors ask their partners (Pekko: plain messages)", "25-actors-ask-partners"),
        entry("1,000 actors ask at random (Pekko: plain messages)", "1-000-actors-ask-at-random"));
  }

  private static PublishedTable blocking() {
    return table(
        "blocking",
        WITH_THE_BEAM,
        entry("sleep: all are done", "blocked-sleep-all"),
        entry("sleep: the quick actor answers", "blocked-sleep-quick"),
        entry("the same, from the first send", "blocked-sleep-quick-total"),
        entry("`ReentrantLock`: all are done", "blocked-lock-all"),
        entry("`ReentrantLock`: the quick actor answers", "blocked-lock-quick"),
        entry("the same, from the first send", "blocked-lock-quick-total"),
        entry("`synchronized`: all are done", "blocked-monitor-all"),
        entry("`synchronized`: the quick actor answers", "blocked-monitor-quick"),
        entry("the same, from the first send", "blocked-monitor-quick-total"));
  }

  private static PublishedTable newJvm() {
    return table(
        "new-jvm",
        ON_THE_JVM,
        entry("from the start of a JVM to the first reply", "start"),
        entry("each of the first 100,000 messages", "first-messages"));
  }

  private static PublishedTable mixed() {
    return table(
        "mixed",
        WITH_THE_BEAM,
        entry("ask to an idle actor, median", "mixed-ask-median"),
        entry("the same, 99th percentile", "mixed-ask-slow"),
        entry("lateness of a timer, median", "mixed-timer-median"),
        entry("the same, 99th percentile", "mixed-timer-slow"),
        entry("HTTP request on a virtual thread, median", "mixed-request-median"),
        entry("the same, 99th percentile", "mixed-request-slow"),
        entry("durable ask, median", "mixed-durable-median"),
        entry("the same, 99th percentile", "mixed-durable-slow"),
        entry("workflow of three steps, median", "mixed-workflow-median"),
        entry("the same, 99th percentile", "mixed-workflow-slow"),
        entry("that workflow on an idle node, median", "mixed-workflow-idle"),
        entry("messages of the busy actors", "mixed-rate"));
  }

  private static PublishedTable cluster() {
    return table(
        "cluster",
        List.of(column(PEKKO), column(PEKKO_TUNED), TALMA),
        entry("100-byte message, one way", "cluster-messages-message"),
        entry("ask, one after the other, median", "cluster-messages-ask"),
        entry("ask, while 64 asks are pending", "cluster-messages-ask-64"));
  }

  private static PublishedTable failover() {
    return table(
        "failover",
        List.of(TALMA),
        entry("PostgreSQL, two nodes: killed", "cluster-failover-postgres-killed"),
        entry("PostgreSQL, two nodes: frozen", "cluster-failover-postgres-silent"),
        entry("seeds, with fast failover: killed", "cluster-failover-seeds-fast-killed"),
        entry("seeds, with fast failover: frozen", "cluster-failover-seeds-fast-silent"),
        entry("seeds: killed", "cluster-failover-seeds-killed"),
        entry("seeds: frozen", "cluster-failover-seeds-silent"));
  }

  static PublishedTable durable() {
    return table(
        "durable",
        List.of(
            new Column(PEKKO, "Pekko, states"),
            new Column(PEKKO_EVENTS, "Pekko, events"),
            new Column(PEKKO_TUNED, "Pekko, events, tuned"),
            TALMA,
            new Column(GROUPS, "JDBC, groups"),
            new Column(SINGLE, "JDBC, single")),
        entry("PostgreSQL: changes", "durable-postgres-changes"),
        entry("reply, median", "durable-postgres-median"),
        entry("reply, 99th percentile", "durable-postgres-slow"));
  }

  static PublishedTable workflows() {
    return table(
        "workflows",
        List.of(
            new Column(DBOS, "DBOS, 10 connections"),
            column(DBOS_25),
            column(DBOS_50),
            TALMA,
            new Column(GROUPS, "JDBC")),
        entry("200 callers", "workflows-many"),
        entry("their time until the result, median", "workflows-many-median"),
        entry("write-ahead log for each of their workflows", "workflows-many-log"),
        entry("one caller", "workflows-one"),
        entry("orders, 64 callers", "shop-local-order"),
        entry("an order of one caller, median", "shop-local-order-one"),
        entry("signals, 200 callers, database 5 ms away", "workflows-signals"));
  }

  private static PublishedTable viewers() {
    return table(
        "viewers",
        List.of(column(SINK), TALMA),
        entry("until the last viewer has an event, 1,000 viewers", "viewers-time-1000"),
        entry("the same, 10,000 viewers", "viewers-time-10000"),
        entry("heap for each viewer, 1,000 viewers", "viewers-heap-1000"),
        entry("the same, 10,000 viewers", "viewers-heap-10000"),
        entry("CPU time for each viewer and event, 1,000 viewers", "viewers-cpu-1000"),
        entry("the same, 10,000 viewers", "viewers-cpu-10000"));
  }

  private static PublishedTable table(String name, List<Column> columns, Entry... entries) {
    return new PublishedTable(name, columns, List.of(entries));
  }

  private static Column column(Side side) {
    return new Column(side, side.title());
  }

  private static Entry entry(String title, String key) {
    return new Entry(title, key);
  }
}
