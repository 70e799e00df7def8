package dev.talma.benchmarks;

import static dev.talma.benchmarks.Side.BEAM;
import static dev.talma.benchmarks.Side.DBOS;
import static dev.talma.benchmarks.Side.DBOS_50;
import static dev.talma.benchmarks.Side.EVENTS;
import static dev.talma.benchmarks.Side.GROUPS;
import static dev.talma.benchmarks.Side.LOOP;
import static dev.talma.benchmarks.Side.PEKKO;
import static dev.talma.benchmarks.Side.PEKKO_EVENTS;
import static dev.talma.benchmarks.Side.SINGLE;
import static dev.talma.benchmarks.Side.SINK;

import dev.talma.benchmarks.PublishedTable.Column;
import dev.talma.benchmarks.PublishedTable.Entry;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The tables of the page about performance. Their rows have to be measured within 45 minutes on two
/// cores. A row that a peer wins stays.
final class PublishedTables {
  private static final Column TALMA = new Column(EVENTS, "Talma");
  private static final List<Column> ON_THE_JVM =
      List.of(column(PEKKO), column(LOOP), column(EVENTS));
  private static final List<Column> WITH_THE_BEAM =
      List.of(column(PEKKO), column(LOOP), column(EVENTS), column(BEAM));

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
          firstMinutes(),
          viewers());

  private PublishedTables() {}

  /// {@return the rows of the [Catalogue], each with only its published lines}
  static List<Row> rows() {
    Set<String> keys =
        ALL.stream()
            .flatMap(table -> table.entries().stream())
            .flatMap(entry -> entry.keys().stream())
            .collect(Collectors.toSet());
    return Catalogue.rows().stream()
        .map(row -> row.withOnly(keys))
        .filter(row -> !row.lines().isEmpty())
        .toList();
  }

  private static PublishedTable messages() {
    return table(
        "messages",
        WITH_THE_BEAM,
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
        WITH_THE_BEAM,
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
        entry("from an actor (Pekko: from a thread; BEAM: no monitor)", "ask-actor"),
        entry("200 virtual threads ask named actors", "200-virtual-threads-ask-named-actors"),
        entry("25 actors ask their partners (Pekko: plain messages)", "25-actors-ask-partners"),
        entry("1,000 actors ask at random (Pekko: plain messages)", "1-000-actors-ask-at-random"));
  }

  private static PublishedTable blocking() {
    return table(
        "blocking",
        WITH_THE_BEAM,
        entry("10,000 sleep", "blocked-sleep-all", "blocked-sleep-quick"),
        entry("10,000 wait for a `ReentrantLock`", "blocked-lock-all", "blocked-lock-quick"),
        entry("10,000 wait for `synchronized`", "blocked-monitor-all", "blocked-monitor-quick"));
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
        entry("ask to an idle actor", "mixed-ask-median", "mixed-ask-slow"),
        entry("lateness of a timer", "mixed-timer-median", "mixed-timer-slow"),
        entry("HTTP request on a virtual thread", "mixed-request-median", "mixed-request-slow"),
        entry("durable ask", "mixed-durable-median", "mixed-durable-slow"),
        entry("workflow of three steps", "mixed-workflow-median", "mixed-workflow-slow"),
        entry("that workflow on an idle node, median", "mixed-workflow-idle"),
        entry("messages of the busy actors", "mixed-rate"));
  }

  private static PublishedTable cluster() {
    return table(
        "cluster",
        List.of(column(PEKKO), TALMA),
        entry("100-byte message, one way", "cluster-messages-message"),
        entry("ask, one after the other, median", "cluster-messages-ask"),
        entry("ask, while 64 asks are pending", "cluster-messages-ask-64"));
  }

  private static PublishedTable failover() {
    return table(
        "failover",
        List.of(TALMA),
        failover("PostgreSQL, two nodes", "postgres"),
        failover("seeds, with fast failover", "seeds-fast"),
        failover("seeds", "seeds"));
  }

  private static Entry failover(String title, String engine) {
    String key = "cluster-failover-" + engine;
    return entry(title, key + "-killed", key + "-silent");
  }

  private static PublishedTable durable() {
    return table(
        "durable",
        List.of(
            new Column(PEKKO, "Pekko, states"),
            new Column(PEKKO_EVENTS, "Pekko, events"),
            TALMA,
            new Column(GROUPS, "JDBC, groups"),
            new Column(SINGLE, "JDBC, single")),
        entry("PostgreSQL: changes", "durable-postgres-changes"),
        entry(
            "reply, median and 99th percentile",
            "durable-postgres-median",
            "durable-postgres-slow"));
  }

  private static PublishedTable workflows() {
    return table(
        "workflows",
        List.of(
            new Column(DBOS, "DBOS, 10 connections"),
            column(DBOS_50),
            TALMA,
            new Column(GROUPS, "JDBC")),
        entry("200 callers", "workflows-many"),
        entry("their time until the result, median", "workflows-many-median"),
        entry("write-ahead log for each of their workflows", "workflows-many-log"),
        entry("one caller", "workflows-one"),
        entry("orders, 64 callers", "shop-local-order"),
        entry("an order of one caller, median", "shop-local-order-one"));
  }

  private static PublishedTable firstMinutes() {
    String key = "workflows-first-minutes-until-";
    return table(
        "first-minutes",
        List.of(TALMA),
        entry("seconds 0 to 15", key + 15),
        entry("seconds 15 to 30", key + 30),
        entry("seconds 45 to 60", key + 60),
        entry("seconds 105 to 120", key + 120));
  }

  private static PublishedTable viewers() {
    return table(
        "viewers",
        List.of(column(SINK), TALMA),
        entry("until the last viewer has an event", "viewers-time-1000", "viewers-time-10000"),
        entry("heap for each viewer", "viewers-heap-1000", "viewers-heap-10000"),
        entry("CPU time for each viewer and event", "viewers-cpu-1000", "viewers-cpu-10000"));
  }

  private static PublishedTable table(String name, List<Column> columns, Entry... entries) {
    return new PublishedTable(name, columns, List.of(entries));
  }

  private static Column column(Side side) {
    return new Column(side, side.title());
  }

  private static Entry entry(String title, String... keys) {
    return new Entry(title, List.of(keys));
  }
}
