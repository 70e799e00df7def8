package dev.talma.cluster.engines;

import static dev.talma.cluster.engines.Nodes.LONG;
import static dev.talma.cluster.engines.PostgresEngineTest.on;
import static dev.talma.cluster.engines.PostgresEngineTest.run;
import static dev.talma.cluster.engines.Tally.DURABLE;
import static dev.talma.cluster.engines.Tally.IN_MEMORY;
import static dev.talma.cluster.engines.Tally.expect;
import static dev.talma.cluster.engines.Tally.names;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.internal.node.WrongSuspicions;
import dev.talma.observation.Problem;
import dev.talma.observation.Problem.Kind;
import dev.talma.postgres.FreePort;
import dev.talma.postgres.PostgresServer;
import dev.talma.postgres.TcpProxy;
import dev.talma.store.Stores;
import dev.talma.support.LoggedErrors;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.postgresql.ds.PGSimpleDataSource;

/// A cluster on PostgreSQL meets a copy of itself, a partition, a wrong address and a standby.
@Tag("long")
@Timeout(180)
class PostgresBadDaysTest {
  private static Nodes durableOn(DataSource source) throws Exception {
    return on(
        source,
        s ->
            s.withTypes(DURABLE, IN_MEMORY)
                .withSystem(system -> system.withStore(Stores.postgres(source))));
  }

  private static List<String> problems(ActorSystem system, Kind kind) {
    return system.problems().now().stream()
        .filter(each -> each.kind().equals(kind))
        .map(Problem::detail)
        .toList();
  }

  private static void awaitProblem(Cluster node, Kind kind, Cluster peer) {
    Await.value(
        kind.name() + " names " + peer,
        LONG,
        () -> problems(node, kind).toString(),
        text -> text.contains(peer.name()) && text.contains(peer.address().toString()));
  }

  private static void awaitHealth(Nodes nodes) {
    Await.until(
        "all nodes are healthy",
        LONG,
        () ->
            nodes.all().stream()
                .allMatch(node ->
                    node.isReady()
                        && problems(node, Kind.UNREACHABLE_NODE).isEmpty()
                        && problems(node, Kind.NO_QUORUM).isEmpty()));
  }

  /// The node on the copy even has the name of a member.
  @Test
  @Tag("C-60")
  void copyOfDatabaseBecomesClusterOfItsOwn() throws Exception {
    PGSimpleDataSource source = TestPostgres.newSchema();
    PGSimpleDataSource copy = TestPostgres.newSchema();
    try (var log = new LoggedErrors(Level.WARN);
        Nodes production = on(source, UnaryOperator.identity()).start(2);
        Nodes staging = on(copy, UnaryOperator.identity())) {
      Cluster client = production.client(IN_MEMORY);
      Set<String> _ = expect(1, client, IN_MEMORY);
      production.awaitEndOfMoves();
      run(copy, Cluster.postgresSql());
      for (String table : List.of("talma_cluster", "talma_node")) {
        run(copy, "insert into %1$s table %2$s.%1$s".formatted(table, source.getCurrentSchema()));
      }
      Cluster stranger = staging.start(1).get(0);
      assertEquals(Set.of(stranger.name()), expect(1, stranger, IN_MEMORY));
      for (Cluster member : production.all()) {
        awaitWarning(log, member, stranger);
        awaitWarning(log, stranger, member);
      }
      assertEquals(names(production.all()), expect(2, production.get(0), IN_MEMORY));
      assertEquals(names(production.all()), expect(3, client, IN_MEMORY));
    }
  }

  private static void awaitWarning(LoggedErrors log, Cluster by, Cluster about) {
    Await.until(
        by + " names the other cluster",
        LONG,
        () ->
            log.messages().stream()
                .anyMatch(line ->
                    line.startsWith(about.id().toString())
                        && line.contains(by.id() + ", stays apart")));
  }

  @Test
  @Tag("C-61")
  void olderMemberServesDurableActorsInPartition() throws Exception {
    try (TcpProxy first = new TcpProxy(FreePort.find());
        TcpProxy second = new TcpProxy(FreePort.find());
        Nodes nodes = durableOn(TestPostgres.newSchema())) {
      Cluster older = nodes.join(it -> behind(first, it));
      nodes.awaitMembers();
      Cluster younger = nodes.join(it -> behind(second, it));
      nodes.awaitMembers();
      assertEquals(names(nodes.all()), expect(1, older, DURABLE));
      assertEquals(names(nodes.all()), expect(1, older, IN_MEMORY));
      nodes.awaitEndOfMoves();
      first.shut();
      second.shut();
      awaitProblem(older, Kind.UNREACHABLE_NODE, younger);
      awaitProblem(younger, Kind.NO_QUORUM, older);
      assertEquals(Set.of(older.name()), expect(2, older, DURABLE));
      assertTrue(older.isReady());
      assertFalse(younger.isReady());
      first.open();
      second.open();
      awaitHealth(nodes);
      Await.until(
          "the suspicion ends", LONG, () -> !WrongSuspicions.isSuspected(older, younger.id()));
      assertEquals(names(nodes.all()), expect(3, older, DURABLE));
      assertEquals(names(nodes.all()), expect(2, older, IN_MEMORY));
    }
  }

  @Test
  @Tag("C-61")
  void nodeJoinsOnlyWhenItsAdvertisedAddressLeadsToIt() throws Exception {
    try (TcpProxy door = new TcpProxy(FreePort.find());
        Nodes nodes = on(TestPostgres.newSchema(), UnaryOperator.identity()).start(1)) {
      door.shut();
      Cluster newcomer = nodes.join(it -> behind(door, it));
      awaitProblem(nodes.get(0), Kind.UNREACHABLE_NODE, newcomer);
      assertFalse(newcomer.isReady());
      assertEquals(Set.of(nodes.get(0).name()), expect(1, nodes.get(0), IN_MEMORY));
      door.open();
      nodes.awaitMembers();
      awaitHealth(nodes);
    }
  }

  @Test
  @Tag("DU-34")
  void nodeJoinsOnlyAfterItsMigrationWhichWaitsForDump() throws Exception {
    PGSimpleDataSource source = TestPostgres.newSchema();
    try (Nodes nodes = durableOn(source).start(1);
        Connection dump = source.getConnection();
        Statement statement = dump.createStatement()) {
      Cluster older = nodes.get(0);
      Set<String> _ = expect(1, older, DURABLE);
      run(source, "delete from talma_migration where number >= 5");
      statement.execute(
          "set application_name = pg_dump; begin; lock talma_entry in access share mode");
      Cluster newer = nodes.join(UnaryOperator.identity());
      Await.until(
          "the new node names the dump",
          LONG,
          () -> problems(newer, Kind.STORE_DOWN).toString().contains("pg_dump"));
      assertEquals(Set.of(older.name()), expect(2, older, DURABLE));
      assertFalse(newer.isReady());
      statement.execute("commit");
      nodes.awaitMembers();
      assertEquals(names(nodes.all()), expect(3, newer, DURABLE));
    }
  }

  @Test
  void cancelledWaitForStandbyRenewsNoLease() throws Exception {
    var source = new PGSimpleDataSource();
    try (PostgresServer primary = TestPostgres.start()) {
      source.setUrl(primary.url());
      try (Nodes nodes = on(source, UnaryOperator.identity()).start(1)) {
        run(source, "alter system set synchronous_standby_names = 'absent'");
        run(source, "select pg_reload_conf()");
        Await.until(
            "the lease has lapsed",
            LONG,
            () -> {
              run(
                  source,
                  "select pg_cancel_backend(pid) from pg_stat_activity where wait_event = 'SyncRep'");
              return problems(nodes.get(0), Kind.NO_QUORUM).toString().contains("canceling");
            });
      }
    }
  }

  @Test
  @Tag("C-62")
  void nodeReportsLostRenewalsAndGoesOn() throws Exception {
    PGSimpleDataSource source = TestPostgres.newSchema();
    try (Nodes nodes = on(source, UnaryOperator.identity()).start(1)) {
      Cluster node = nodes.get(0);
      Tally.lock(node).close();
      assertEquals(List.of(), problems(node, Kind.LOST_COMMITS));
      // Lock the table, as a restore does. Otherwise, a concurrent renewal could read the beat from
      // before the update, and see no loss.
      run(source, "begin; lock table talma_node; update talma_node set beat = 1; commit");
      Await.until("the loss is reported", LONG, () -> !problems(node, Kind.LOST_COMMITS).isEmpty());
      assertTrue(node.isReady());
    }
  }

  @Test
  @Tag("C-62")
  void storeReportsPromotionOfLaggingStandbyButNoCrash() throws Exception {
    var source = new PGSimpleDataSource();
    try (PostgresServer primary = TestPostgres.start()) {
      source.setUrl(primary.url());
      try (ActorSystem system =
          ActorSystem.create("shop", s -> s.withStore(Stores.postgres(source)))) {
        ActorRef<Tally> counter = system.actor(DURABLE, "counter");
        assertEquals(1, counter.ask(new Tally(1), LONG).count());
        primary.restartAfterKill();
        assertEquals(2, counter.ask(new Tally(1), LONG).count());
        try (PostgresServer standby = primary.standby(false)) {
          assertEquals(3, counter.ask(new Tally(1), LONG).count());
          assertEquals(List.of(), problems(system, Kind.LOST_COMMITS));
          standby.promote();
          source.setUrl(standby.url());
          primary.restartAfterKill();
          assertEquals(1, system.actor(DURABLE, "other").ask(new Tally(1), LONG).count());
          assertEquals(1, problems(system, Kind.LOST_COMMITS).size());
        }
      }
    }
  }

  private static ClusterSettings behind(TcpProxy proxy, ClusterSettings node) {
    return node.withBind("127.0.0.1", proxy.target()).withAdvertised("127.0.0.1", proxy.port());
  }
}
