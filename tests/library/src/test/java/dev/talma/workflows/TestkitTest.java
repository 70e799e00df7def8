package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.ExpectationError;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.workflow.Outcome;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Has the code of the guide, too.
class TestkitTest {
  record Trip(String id, String customer) {}

  record Room(int number, int price) {}

  record Approved(String by) {}

  record Ticket(Room room, int balance) {}

  sealed interface Account {
    record Withdraw(int cents) implements Account, Request<Account, Integer> {}
  }

  sealed interface Order {
    record Place(Trip trip) implements Order {}

    record Booked(Outcome<Ticket> outcome) implements Order {}

    record Read() implements Order, Request<Order, String> {}
  }

  /// A service that serves each key once.
  static final class Hotels {
    final Map<String, Room> booked = new ConcurrentHashMap<>();
    final List<String> calls = new CopyOnWriteArrayList<>();

    Room book(Trip trip, String key) {
      calls.add("book " + trip.id());
      return booked.computeIfAbsent(key, _ -> new Room(booked.size() + 1, 80));
    }

    void cancel(String trip) {
      calls.add("cancel " + trip);
    }
  }

  static final ActorType<Account> ACCOUNT =
      ActorType.of(
              "account",
              Account.class,
              () ->
                  Actor.<Account, Integer>stateful(
                      () -> 100,
                      (balance, message, ctx) -> {
                        var withdraw = (Account.Withdraw) message;
                        ctx.reply(withdraw, balance - withdraw.cents());
                        return balance - withdraw.cents();
                      }))
          .withState(Integer.class)
          .durable();

  private final Hotels hotels = new Hotels();
  private final Trip input = new Trip("4711", "Ada");

  final WorkflowType<Trip, Ticket> trips =
      WorkflowType.resilient("trip", Trip.class, Ticket.class, this::book)
          .withMessages(Approved.class)
          .withKeepTrying(Duration.ZERO);

  Ticket book(Trip trip, Workflow flow) {
    Room room =
        flow.step(
            "hotel",
            Room.class,
            key -> hotels.book(trip, key),
            StepOptions.retry(Retry.upTo(8)).withUndo((_, _) -> hotels.cancel(trip.id())));
    if (flow.receive(Approved.class, Duration.ofDays(3)).isEmpty()) {
      throw new WorkflowFailedException("not approved");
    }
    if (flow.changed("cooling off")) {
      flow.sleep("cooling off", Duration.ofDays(1));
    }
    flow.pivot("confirmed");
    int balance = flow.ask("pay", ACCOUNT, trip.customer(), new Account.Withdraw(room.price()));
    return new Ticket(room, balance);
  }

  private static TestSystem system(ActorType<?>... types) {
    return TestSystem.create(
        "trips",
        test ->
            test.withVirtualTime()
                .withSystem(s -> s.withStore(new MemoryStore()).withTypes(types)));
  }

  @Test
  @Tag("WF-20")
  void workflowSurvivesCrashesAtEachStep() {
    try (TestSystem system = system()) {
      var trip = TestWorkflows.crashing(trips).on(system, "4711").start(input);
      trip.deliver("mail 17", new Approved("Grace"));
      assertEquals(new Ticket(new Room(1, 80), 20), TestWorkflows.finish(system, trip));
      assertEquals(List.of("book 4711", "book 4711"), hotels.calls);
      assertEquals(Duration.ofDays(1), system.time().elapsed());
    }
  }

  @Test
  @Tag("WF-20")
  void undosAreCrashedToo() {
    try (TestSystem system = system()) {
      var trip = TestWorkflows.crashing(trips).on(system, "4711").start(input);
      assertThrows(WorkflowFailedException.class, () -> TestWorkflows.finish(system, trip));
      assertEquals(List.of("book 4711", "book 4711", "cancel 4711", "cancel 4711"), hotels.calls);
    }
  }

  @Test
  @Tag("WF-20")
  void crashesShowCodeThatDoesNotReplay() {
    Set<String> seen = ConcurrentHashMap.newKeySet(); // outside the journal, which is the mistake
    var counting =
        WorkflowType.resilient(
            "counting",
            String.class,
            Done.class,
            (_, flow) -> {
              flow.run(seen.contains(flow.name()) ? "late" : "early", _ -> {});
              flow.run("second", _ -> seen.add(flow.name()));
              return Done.DONE;
            });
    try (TestSystem system = system()) {
      assertEquals(Done.DONE, TestWorkflows.finish(system, counting.on(system, "0").start("in")));
    }
    try (TestSystem system = system()) {
      system.crashes().tolerateAll();
      var crashed = TestWorkflows.crashing(counting).on(system, "1").start("in");
      WorkflowTestBase.assertContains(
          "the journal has the step \"early\" where the code has the step \"late\"",
          assertThrows(ExpectationError.class, () -> TestWorkflows.finish(system, crashed)));
    }
  }

  @Test
  @Tag("WF-16")
  @Tag("WF-20")
  void clockMovesForAwaitedWorkflows() {
    var both =
        WorkflowType.resilient(
            "both",
            Trip.class,
            Ticket.class,
            (trip, flow) -> {
              flow.start(trips, trip.id(), trip);
              return flow.await(trips, trip.id());
            });
    try (TestSystem system = system()) {
      var parent = both.on(system, "1").start(input);
      assertEquals(Phase.WAITING, TestWorkflows.settle(system, parent).phase());
      var trip = trips.on(system, "4711");
      trip.deliver("mail 17", new Approved("Grace"));
      assertEquals(20, TestWorkflows.finish(system, parent, trip).balance());
    }
  }

  private String handle(String state, Order message, Context<Order> ctx) {
    return switch (message) {
      case Order.Place(Trip trip) -> {
        trips.start(ctx, trip.id(), trip, Order.Booked::new);
        yield "placed";
      }
      case Order.Booked(Outcome<Ticket> outcome) ->
          outcome.result().isPresent() ? "booked" : "failed";
      case Order.Read read -> {
        ctx.reply(read, state);
        yield state;
      }
    };
  }

  @Test
  @Tag("WF-18")
  void actorGetsTheOutcome() {
    ActorType<Order> orders =
        ActorType.of(
                "order",
                Order.class,
                () -> Actor.<Order, String>stateful(() -> "new", this::handle))
            .withState(String.class)
            .durable();
    try (TestSystem system = system(orders, trips.actors())) {
      system.actor(orders, "1").send(new Order.Place(input));
      system.settle();
      var trip = trips.on(system, "4711");
      trip.start(input);
      trip.deliver("mail 17", new Approved("Grace"));
      Ticket ticket = TestWorkflows.finish(system, trip);
      assertEquals(1, ticket.room().number());
      Await.untilPasses(
          () -> assertEquals("booked", system.actor(orders, "1").ask(new Order.Read())));
    }
  }

  @Test
  @Tag("WF-20")
  void crashingIsRefusedIfTheOriginalTypeWouldTakeOver() {
    try (TestSystem system =
        TestSystem.create(
            "trips",
            test ->
                test.withSystem(s -> s.withStore(new MemoryStore()).withTypes(trips.actors())))) {
      system.crashes().tolerateAll();
      var trip = TestWorkflows.crashing(trips).on(system, "4711").start(input);
      String message =
          assertThrows(ExpectationError.class, () -> TestWorkflows.settle(system, trip))
              .getMessage();
      assertTrue(message.contains("Give the result of crashing to withTypes"), message);
    }
  }
}
