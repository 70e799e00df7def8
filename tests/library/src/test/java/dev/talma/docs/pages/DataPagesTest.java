package dev.talma.docs.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.cron.Cron;
import dev.talma.durable.Event;
import dev.talma.durable.Index;
import dev.talma.durable.Transactions;
import dev.talma.store.MemoryStore;
import dev.talma.store.Projection;
import dev.talma.store.Stores;
import dev.talma.streams.TopicType;
import dev.talma.testkit.Await;
import dev.talma.testkit.Probe;
import dev.talma.testkit.TestSystem;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/// The code of `docs/manual/data.md`, and of topics and cron jobs.
class DataPagesTest {
  sealed interface Order {
    record Place(long total) implements Order {}

    record Pay() implements Order, Request<Order, Done> {}
  }

  sealed interface OrderEvent {
    record Paid(long amount) implements OrderEvent {}
  }

  enum Status {
    OPEN,
    PAID
  }

  record OrderState(Status status, long total) {}

  record Price(int cents) {}

  record Seen(Price price) {}

  record Report() {}

  static final Index<OrderState> STATUS =
      Index.of("status", OrderState.class, state -> Set.of(state.status().name()));

  static final ActorType<Order> ORDER =
      ActorType.of("order", Order.class, () -> order())
          .withState(OrderState.class)
          .durable()
          .withIndex(STATUS)
          .withEvents(OrderEvent.class);

  static final ActorType<OrderEvent> INVOICE =
      ActorType.of(
              "invoice",
              OrderEvent.class,
              () -> Actor.<OrderEvent, Integer>stateful(() -> 0, (count, _, _) -> count + 1))
          .withState(Integer.class)
          .durable();

  static final TopicType<Price> PRICES = TopicType.of("prices", Price.class);

  static Actor<Order> order() {
    return Actor.stateful(
        () -> new OrderState(Status.OPEN, 0),
        (state, message, ctx) ->
            switch (message) {
              case Order.Place place -> new OrderState(Status.OPEN, place.total());
              case Order.Pay pay -> {
                ctx.emit(new OrderEvent.Paid(state.total()));
                ctx.reply(pay);
                yield new OrderState(Status.PAID, state.total());
              }
            });
  }

  private static void note(Connection connection, String line) throws SQLException {
    try (PreparedStatement insert = connection.prepareStatement("insert into notes values (?)")) {
      insert.setString(1, line);
      insert.executeUpdate();
    }
  }

  private static void insertOrder(Connection connection, String id) throws SQLException {
    note(connection, "order " + id);
  }

  private static void addSale(Connection connection, String name, OrderEvent event)
      throws SQLException {
    note(connection, name + " " + event);
  }

  private static int reserve(Connection connection, String item) throws SQLException {
    note(connection, "reserved " + item);
    return 1;
  }

  @Test
  void orderGoesFromTransactionToProjection(@TempDir Path folder) throws SQLException {
    Path file = folder.resolve("shop.db");
    var dataSource = new SQLiteDataSource();
    dataSource.setUrl("jdbc:sqlite:" + file);
    var sales =
        Projection.sql(
            "sales-1",
            ORDER,
            OrderEvent.class,
            dataSource,
            (event, connection) -> addSale(connection, event.name(), event.value()));
    var invoices =
        Projection.sending(
            "invoices",
            ORDER,
            OrderEvent.class,
            (event, ctx) -> ctx.system().actor(INVOICE, event.name()).send(event.value()));
    WorkflowType<String, Integer> reservations =
        WorkflowType.resilient(
            "reservation",
            String.class,
            Integer.class,
            (item, flow) ->
                flow.transaction(
                    "reserve", Integer.class, dataSource, connection -> reserve(connection, item)));
    try (var system =
            ActorSystem.create(
                "shop",
                s ->
                    s.withStore(Stores.sqlite(file))
                        .withTypes(
                            ORDER,
                            INVOICE,
                            sales.actors(),
                            invoices.actors(),
                            reservations.actors()));
        Connection connection = dataSource.getConnection();
        Statement sql = connection.createStatement()) {
      sql.execute("create table notes (line text)");
      String id = "4711";
      long total = 30;
      connection.setAutoCommit(false);
      insertOrder(connection, id);
      Transactions.of(system).send(connection, ORDER, id, new Order.Place(total));
      connection.commit();
      var reservation = reservations.on(system, id).start(connection, "tea");
      connection.setAutoCommit(true);
      assertEquals(1, reservation.result(Duration.ofSeconds(30)));
      Await.untilPasses(() -> {
        List<String> open = system.find(ORDER, STATUS, "OPEN", "", 100);
        assertEquals(List.of(id), open);
        assertEquals(WorkflowStatus.Phase.DONE, reservations.on(system, id).status().phase());
      });

      system.actor(ORDER, id).ask(new Order.Pay());
      List<Event<OrderEvent>> history = system.events(ORDER, OrderEvent.class, "4711", 0, 100);
      assertEquals(new OrderEvent.Paid(30), history.getFirst().value());
      sales.awaitCurrent(system, Duration.ofSeconds(10));
      sales
          .status(system)
          .failure()
          .flatMap(Projection.Failure::position)
          .ifPresent(at -> sales.skip(system, at));
      try (ResultSet row = sql.executeQuery("select group_concat(line) from notes")) {
        assertEquals("order 4711,reserved tea,4711 Paid[amount=30]", row.getString(1));
      }
      Await.untilPasses(() -> {
        List<String> page = system.names(ORDER, "", 100);
        List<String> next = system.names(ORDER, page.getLast(), 100);
        assertEquals(List.of(id), page);
        assertEquals(List.of(id), system.names(INVOICE, "", 100));
        assertEquals(List.of(), next);
      });
    }
  }

  @Test
  void subscriberGetsPrice() {
    try (TestSystem system = TestSystem.create("market")) {
      Probe<Object> probe = system.probe();
      system.<Seen>spawn((mailbox, ctx) -> {
        PRICES.on(ctx.system(), "gold").subscribe(ctx, Seen::new);
        for (Seen seen : mailbox) {
          probe.ref().send(seen);
        }
      });
      system.settle();
      PRICES.on(system, "gold").publish(new Price(2_650));
      probe.expect(new Seen(new Price(2_650)));
    }
  }

  @Test
  void nightlyJobRunsAtItsTime() {
    List<Instant> runs = new CopyOnWriteArrayList<>();
    var type =
        Cron.of("30 2 * * *", ZoneId.of("Europe/Berlin"))
            .job("report", (due, ctx) -> runs.add(due));
    try (TestSystem system =
        TestSystem.create(
            "shop",
            test ->
                test.withVirtualTimeAt(Instant.parse("2026-10-24T12:00:00Z"))
                    .withSystem(s -> s.withStore(new MemoryStore()).withTypes(type)))) {
      assertThrows(IllegalArgumentException.class, () -> system.actor(type, "second"));
      system.actor(type, "job");
      system.advance(Duration.ofDays(2));
      assertEquals(
          List.of(Instant.parse("2026-10-25T00:30:00Z"), Instant.parse("2026-10-26T01:30:00Z")),
          runs);
    }
  }
}
