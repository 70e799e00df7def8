package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.SystemSettings;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.durable.Spy;
import dev.talma.durable.Store;
import dev.talma.durable.overload.ClockDriver;
import dev.talma.observation.Problem;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import dev.talma.support.FirstSetupIsQuick;
import dev.talma.support.Rounds;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.sqlite.SQLiteDataSource;

/// The base of tests that run on each store, alone and in a cluster, on virtual time.
@FirstSetupIsQuick
abstract class DataTestBase {
  static final Duration PATIENCE = Duration.ofSeconds(30);

  enum Setup {
    SQLITE,
    POSTGRES_IN_CLUSTER,
    MEMORY,
    POSTGRES,
    SQLITE_IN_CLUSTER
  }

  @Parameter Setup setup;
  @TempDir Path folder;

  VirtualTime time = new VirtualTime();
  List<ActorType<?>> types = List.of(Order.TYPE);

  /// The program's database, which is also that of the store, unless the store is in memory.
  DataSource source;

  Supplier<Store> stores;
  DevelopmentCluster cluster;
  private ActorSystem alone;

  static Stream<Setup> setups() {
    return Rounds.setups(
        List.of(Setup.SQLITE, Setup.POSTGRES_IN_CLUSTER, Setup.MEMORY), Setup.values());
  }

  static Stream<Setup> databases() {
    return setups().filter(setup -> setup != Setup.MEMORY);
  }

  @BeforeEach
  void chooseStore() throws SQLException {
    Path file = folder.resolve("shop.db");
    source = setup.name().startsWith("POSTGRES") ? TestPostgres.newSchema() : sqlite(file);
    Store memory = new MemoryStore();
    stores =
        switch (setup) {
          case SQLITE -> () -> Stores.sqlite(file);
          case SQLITE_IN_CLUSTER -> () -> Stores.sharedSqlite(file);
          case POSTGRES, POSTGRES_IN_CLUSTER -> () -> Stores.postgres(source);
          case MEMORY -> () -> memory;
        };
  }

  static DataSource sqlite(Path file) {
    var source = new SQLiteDataSource();
    source.setUrl("jdbc:sqlite:" + file + "?busy_timeout=20000&journal_mode=WAL");
    return source;
  }

  private SystemSettings settings(SystemSettings defaults) {
    return defaults
        .withStore(Spy.withEndlessLeases(stores.get()))
        .withTimeSource(time)
        .withAskTimeout(Duration.ofDays(1_000))
        .withTypes(types.toArray(ActorType<?>[]::new));
  }

  /// {@return the system or its first node, started at the first call}
  ActorSystem system() {
    if (cluster == null && alone == null) {
      if (setup.name().endsWith("CLUSTER")) {
        cluster = DevelopmentCluster.start(2, node -> node.withSystem(this::settings));
      } else {
        alone = ActorSystem.create("shop", this::settings);
      }
    }
    return cluster == null ? alone : cluster.node(0);
  }

  /// Kills all actors. The next call of [#system()] starts a new system.
  @AfterEach
  void crash() {
    if (cluster != null) {
      cluster.nodes().forEach(cluster::crash);
      cluster.close();
    } else if (alone != null) {
      Thread.currentThread().interrupt();
      alone.close();
      boolean _ = Thread.interrupted();
    }
    cluster = null;
    alone = null;
  }

  @SuppressWarnings("unchecked") // the first type is always that of the orders
  ActorType<Order> type() {
    return (ActorType<Order>) types.getFirst();
  }

  ActorRef<Order> order(String name) {
    return system().actor(type(), name);
  }

  void change(String name, String... statuses) {
    Stream.of(statuses).forEach(status -> order(name).ask(new Order.Change(status)));
  }

  void awaitNotes(String name, String... notes) {
    Await.untilPasses(
        PATIENCE, () -> assertEquals(List.of(notes), order(name).ask(new Order.Read()).notes()));
  }

  /// {@return the problems of all nodes}
  List<Problem> problems(Problem.Kind kind) {
    ActorSystem first = system();
    Stream<? extends ActorSystem> all =
        cluster == null ? Stream.of(first) : cluster.nodes().stream();
    return all.flatMap(each -> each.problems().now().stream())
        .filter(each -> each.kind().equals(kind))
        .toList();
  }

  ClockDriver clock() {
    return new ClockDriver(time, PATIENCE, () -> cluster == null ? List.of() : cluster.nodes());
  }

  /// Runs a statement. {@return the first column of its rows}
  List<String> sql(String sql) {
    try (Connection connection = source.getConnection()) {
      return sql(connection, sql);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  static List<String> sql(Connection connection, String sql, Object... parameters)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      List<String> values = new ArrayList<>();
      if (statement.execute()) {
        for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
          values.add(rows.getString(1));
        }
      }
      return values;
    }
  }

  static void assertContains(String part, Object whole) {
    assertTrue(String.valueOf(whole).contains(part), () -> String.valueOf(whole));
  }
}
