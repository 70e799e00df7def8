package dev.talma.durable.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.codec.KnownAs;
import dev.talma.durable.Transactions;
import dev.talma.jdbc.SqlCatalog;
import dev.talma.otp.GenServer;
import dev.talma.otp.InitResult;
import dev.talma.store.Stores;
import dev.talma.testkit.Await;
import dev.talma.workflow.WorkflowType;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/// What the functions accept after a start, and what becomes of a call that the classes do not fit.
@Tag("gate")
class AcceptedCallsTest extends OnPostgres {
  record Line(String item, int quantity, boolean gift) {
    Line(String item) {
      this(item, 1, false);
    }
  }

  @KnownAs("Bill")
  record Bill(long cents) {}

  @KnownAs("Bill")
  record Renamed(long amount) {}

  @KnownAs("Bill")
  record Wider(long cents, long tip) {}

  private ActorSystem create(ActorType<?> type) {
    return ActorSystem.create("shop", s -> s.withStore(Stores.postgres(source)).withTypes(type));
  }

  private static <I> ActorType<?> billing(Class<I> input) {
    return WorkflowType.resilient("bill", input, String.class, (bill, _) -> bill.toString())
        .withSqlStart()
        .actors();
  }

  private void assertParked(String cause) {
    Await.untilPasses(PATIENCE, () -> assertEquals(1, system.parkedWork().count()));
    var parked = system.parkedWork().list(1).getFirst();
    assertTrue(parked.error().contains(cause), parked.error());
    assertEquals(1, parked.attempts());
  }

  @Test
  @Tag("SQ-3")
  void omittedFieldGetsTheDefaultOfItsConstructor() throws SQLException {
    start(
        WorkflowType.resilient(
                "cart",
                Line.class,
                String.class,
                (line, flow) -> line + " " + flow.receive(Line.class))
            .withMessages(Line.class)
            .withSqlStart()
            .withSqlMessages(Line.class)
            .actors());
    sql(
        """
        select talma_start('cart', 'a', '{"item": "tea", "quantity": 2}');
        select talma_deliver('cart', 'a', '1', 'Line', '{"item": "jam", "gift": true}')\
        """);
    awaitRows(
        "select result #>> '{}' from talma_workflows",
        new Line("tea", 2, false) + " " + new Line("jam", 1, true));
  }

  @Test
  @Tag("SQ-6")
  void startPublishesAtOnceAndARefusedDeployChangesNothing() throws SQLException {
    system = create(billing(Bill.class));
    sql("select talma_start('bill', 'a', '{\"cents\": 5}')");
    awaitRows("select phase from talma_workflows", "DONE");
    // as if both records were versions of one class
    sql(
        "insert into talma_schema select replace(type, 'Bill', 'Renamed'), number, since, body from talma_schema where type like '%Bill'");
    create(billing(Renamed.class)).close();
    assertEquals(List.of("{\"cents\":1}"), sql("select example from talma_examples"));
  }

  @Test
  @Tag("long")
  @Tag("SQ-6")
  void nodeWithoutTheRoleOfATypePublishesNothing() throws SQLException {
    create(billing(Bill.class)).close();
    try (var _ =
        DevelopmentCluster.start(
            1,
            node ->
                node.withSystem(s -> s.withStore(Stores.postgres(source)))
                    .withTypes(billing(Wider.class).withRole("back")))) {
      assertEquals(List.of("{\"cents\":1}"), sql("select example from talma_examples"));
    }
  }

  @Test
  @Tag("SQ-4")
  void nodeThatLacksAFieldParksTheCall() throws SQLException {
    start(billing(Bill.class));
    create(billing(Wider.class)).close();
    sql("select talma_start('bill', 'a', '{\"cents\": 5, \"tip\": 1}')");
    assertParked("has no field tip");
  }

  @Test
  @Tag("SQ-4")
  void waitingCallGetsNoZeroForANewField() throws SQLException {
    create(billing(Bill.class)).close();
    sql("select talma_start('bill', 'a', '{\"cents\": 5}')");
    start(billing(Wider.class));
    assertParked("needs the field tip");
  }

  private static final class Till extends GenServer<Bill, Long> {
    @Override
    protected InitResult<Long> init() {
      return ok(0L);
    }
  }

  @Test
  @Tag("SQ-4")
  void serverWithoutHandleInfoParksTheCall() throws SQLException {
    start(
        ActorType.of("till", Bill.class, () -> GenServer.actor(Till::new))
            .withState(Long.class)
            .durable()
            .withSqlMessages(Bill.class));
    sql("select talma_send('till', 'a', 'Bill', '{\"cents\": 5}')");
    assertParked("has no handleInfo");
  }

  /// Runs a job that registers no type, and sends one message.
  private void sendFromJob(ActorType<Bill> type) throws SQLException {
    try (ActorSystem job = ActorSystem.create("job", s -> s.withStore(Stores.postgres(source)));
        Connection connection = source.getConnection()) {
      connection.setAutoCommit(false);
      Transactions.of(job).send(connection, type, "ann", new Bill(1));
      connection.commit();
      awaitRows("select count(*) from talma_inbox", "0");
    }
  }

  private static ActorType<Bill> till() {
    return ActorType.of(
            "till",
            Bill.class,
            () -> Actor.<Bill, Long>stateful(() -> 0L, (sum, bill, _) -> sum + bill.cents))
        .withState(Long.class)
        .durable();
  }

  @Test
  @Tag("SQ-6")
  void jobThatOnlySendsNeitherRemovesNorAddsCalls() throws SQLException {
    ActorType<Bill> open = till().withSqlMessages(Bill.class);
    create(open).close();
    sendFromJob(till());
    assertEquals(List.of("till"), sql("select type from talma_examples"));

    start(till());
    system.close();
    sendFromJob(open);
    assertEquals(List.of(), sql("select type from talma_examples"));
  }

  @Test
  @Tag("SQ-6")
  void jobAddsNoCallsToARegisteredTypeThatNeverHadSqlSettings() throws SQLException {
    start(till()); // without SQL settings, the start does not wait for the database
    awaitRows("select type from talma_mark where kind = 'calls'", "till");
    system.close();
    sendFromJob(till().withSqlMessages(Bill.class));
    assertEquals(List.of(), sql("select type from talma_examples"));
  }

  @Test
  @Tag("SQ-6")
  void typeThatNoSystemRegistersIsWithdrawnByADeployWithoutItsSettings() {
    ActorType<Bill> open = till().withSqlMessages(Bill.class);
    system = ActorSystem.create("shop", s -> s.withStore(Stores.postgres(source)));
    system.actor(open, "ann").send(new Bill(1));
    awaitKnown(open);
    system.close();

    system = ActorSystem.create("shop", s -> s.withStore(Stores.postgres(source)));
    system.actor(till(), "ann").send(new Bill(1));
    awaitRows("select count(*) from talma_examples", "0");
  }

  @Test
  @Tag("SQ-6")
  void readOnlyConnectionRegistersNothingAndDoesNotFail() throws SQLException {
    create(billing(Bill.class)).close();
    PGSimpleDataSource readOnly = as(source.getUser());
    readOnly.setOptions("-c default_transaction_read_only=on");
    try (var store = Stores.postgres(readOnly)) {
      assertFalse(store.feature(SqlCatalog.class).orElseThrow().register("till"));
    }
    assertEquals(List.of("bill"), sql("select type from talma_mark where kind = 'calls'"));
  }

  @Test
  @Tag("SQ-6")
  void typeThatNoSystemRegistersIsPublishedAtItsFirstUse() {
    system = ActorSystem.create("shop", s -> s.withStore(Stores.postgres(source)));
    ActorType<Bill> open = till().withSqlMessages(Bill.class);
    system.actor(open, "ann").send(new Bill(1));
    awaitKnown(open);
  }
}
