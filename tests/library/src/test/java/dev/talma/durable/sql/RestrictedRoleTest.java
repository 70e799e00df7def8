package dev.talma.durable.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.Timing;
import dev.talma.durable.ActorId;
import dev.talma.durable.Index;
import dev.talma.durable.Intervention;
import dev.talma.durable.Retries;
import dev.talma.durable.Rows;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.store.Projection;
import dev.talma.store.Rehearsal;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.workflow.Limit;
import dev.talma.workflow.Retry;
import dev.talma.workflow.WorkflowType;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/// The role of the program has only the rights that docs/reference/stores.md grants.
@Tag("gate")
class RestrictedRoleTest extends OnPostgres {
  sealed interface Till {}

  record Sell(String item) implements Till, Request<Till, Integer> {}

  record Ring() implements Till {}

  record Broken() implements Till {}

  private static final Rows<String> ITEMS = Rows.of("items", String.class);
  private static final Index<Integer> COUNT =
      Index.of("count", Integer.class, count -> Set.of(count.toString()));
  private static final ActorType<Till> TILL =
      ActorType.of("till", Till.class, RestrictedRoleTest::till)
          .withState(Integer.class)
          .durable()
          .withRows(ITEMS)
          .withIndex(COUNT)
          .withEvents(String.class)
          .withRetries(new Retries(1, Retries.standard().backoff()));

  private PGSimpleDataSource app;

  private static Actor<Till> till() {
    return Actor.<Till, Integer>stateful(
        () -> 0,
        (count, message, ctx) -> {
          switch (message) {
            case Sell sell -> {
              ctx.rows(ITEMS).put(sell.item(), "sold");
              ctx.emit(sell.item());
              ctx.remind("ring", Duration.ZERO, new Ring());
              ctx.reply(sell, count);
            }
            case Ring() -> ctx.system().actor(TILL, "broken").send(new Broken());
            case Broken() -> throw new IllegalStateException("broken on purpose");
          }
          return count + 1;
        });
  }

  @BeforeEach
  void runTheScriptsAndGrant() throws SQLException {
    // The script looks at all schemas, so those of other tests must not be there.
    source.setDatabaseName(
        TestPostgres.newDatabase("create schema " + source.getCurrentSchema()).getDatabaseName());
    String role = "app_" + source.getCurrentSchema();
    sql("create table booked (item text)");
    sql(Stores.postgresSql() + Cluster.postgresSql());
    sql(
        """
        create role %1$s login;
        grant usage on schema %2$s to %1$s;
        grant select, insert, update, delete on all tables in schema %2$s to %1$s;
        grant usage, update on all sequences in schema %2$s to %1$s\
        """
            .formatted(role, source.getCurrentSchema()));
    app = as(role);
  }

  @Override
  Store newStore() {
    return Stores.postgres(app);
  }

  private static String book(Connection connection, String item) throws SQLException {
    return sql(connection, "insert into booked values ('" + item + "') returning item").getFirst();
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(booleans = {false, true})
  void allFeaturesWork(boolean isNode) throws Exception {
    var limit = Limit.of("orders").withMaxRunning(1);
    var sales =
        Projection.sql(
            "sales",
            TILL,
            String.class,
            app,
            (event, connection) -> book(connection, event.value()));
    var order =
        WorkflowType.resilient(
                "order",
                String.class,
                String.class,
                (item, flow) -> {
                  flow.ask("sell", TILL, "main", new Sell(item));
                  return flow.transaction(
                      "book",
                      String.class,
                      Retry.upTo(1),
                      app,
                      connection -> book(connection, item));
                })
            .withLimit(_ -> limit)
            .withSqlStart();
    ActorType<?>[] types = {TILL, limit.actors(), sales.actors(), order.actors()};
    if (isNode) {
      Cluster node =
          Cluster.join(c ->
              c.withPostgres(app)
                  .withTiming(Timing.wan())
                  .withTypes(types)
                  .withSystem(s -> s.withStore(newStore()).withAskTimeout(PATIENCE)));
      system = node;
      assertTrue(node.awaitReady(PATIENCE));
      node.lock("invoices", PATIENCE).orElseThrow().close();
      awaitKnown(types);
    } else {
      start(types);
    }

    assertEquals("tea", order.on(system, "1").start("tea").result(PATIENCE));
    sql(caller(), "select talma_start('order', '2', '\"milk\"')");
    try (Connection connection = app.getConnection()) {
      connection.setAutoCommit(false);
      order.on(system, "3").start(connection, "rice");
      connection.commit();
    }

    awaitRows(
        "select item || count(*) from booked group by item order by 1", "milk2", "rice2", "tea2");
    Await.until("parked work", PATIENCE, () -> system.parkedWork().count() > 0);
    assertEquals(0, system.actor(TILL, "other").askOnce("sale", new Sell("salt")));
    Await.untilPasses(
        PATIENCE, () -> assertEquals(List.of("other"), system.find(TILL, COUNT, "2", "", 10)));
    assertEquals(0, Rehearsal.of(app, types).run().exitCode());
    var erasure = Intervention.erase(new ActorId(TILL.name(), "other"), "privacy");
    assertTrue(erasure.withOverride().carryOut(system));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "drop table if exists talma_step | run: create table if not exists talma_step (",
        "revoke insert on talma_step from ROLE | run: grant select, insert, update, delete on talma_step to"
      })
  void failedStepNamesTheSmallestRemedy(String damage, String remedy) throws SQLException {
    sql(damage.replace("ROLE", app.getUser()));
    var order =
        WorkflowType.resilient(
            "order",
            String.class,
            String.class,
            (item, flow) -> flow.transaction("book", String.class, Retry.upTo(1), app, _ -> item));
    start(order.actors());

    var handle = order.on(system, "1").start("tea");

    Await.value("the remedy", PATIENCE, () -> handle.status().detail(), it -> it.contains(remedy));
  }

  @Test
  void storeNamesTheOneMissingGrant() throws SQLException {
    sql("revoke all on talma_timer from " + app.getUser());
    try (Store store = newStore()) {
      String text =
          assertThrows(
                  StoreException.class,
                  () -> store.load(List.of(new ActorId("till", "1")), Instant.EPOCH, 100))
              .getMessage();
      assertTrue(text.contains("delete on table talma_timer to"), text);
    }
  }

  @Test
  void scriptHidesNoTableThatIsInUse() throws SQLException {
    var database =
        TestPostgres.newDatabase(
            "create schema shop; create schema app; create table app.talma_projection (name text)");

    sql(database, "set search_path = shop; " + Stores.postgresSql());

    assertEquals(
        List.of("app.talma_projection", "shop.talma_step"),
        sql(
            database,
            "select schemaname || '.' || tablename from pg_tables where tablename in ('talma_step', 'talma_projection') order by 1"));
  }
}
