package dev.talma.upgrade;

import static dev.talma.upgrade.ReleasedDatabase.PATIENCE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.durable.Store;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.Outcome;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import javax.sql.DataSource;

/// The data of workflows that are stored from `version-9` on: the lives of the actors that have started
/// them, the callers of requests and signals, a parked signal, the count of legacy calls, and the
/// lineages of a fork and of a second new start. The input of a shipment chooses its function. The stored
/// data have the names of these types, steps and records, so do not rename them.
final class Shipments {
  record Go() {}

  record Paid(int cents) {}

  sealed interface Basket {}

  record Order(String shipment) implements Basket, Request<Basket, Done> {}

  record Clear() implements Basket, Request<Basket, Done> {}

  record Browse() implements Basket, Request<Basket, Done> {}

  /// A stored message, whose handler makes a plain ask without an effect.
  record Estimate() implements Basket {}

  record Shipped(Outcome<String> outcome) implements Basket {}

  /// The exchange rate that retried work fetches anew in each attempt. The stored attempts have fetched 1.
  volatile int rate = 1;

  /// What each call of that work has returned in its last attempt.
  final Map<String, String> answers = new ConcurrentHashMap<>();

  /// Whether the function "unread" reads its payment at last.
  volatile boolean looksForPayment;

  /// Whether the function "charged" is stuck before its first step.
  volatile boolean hasBug;

  final List<Shipped> outcomes = new CopyOnWriteArrayList<>();

  final WorkflowType<String, String> shipment =
      WorkflowType.resilient("shipment", String.class, String.class, this::ship)
          .withMessages(Go.class, Paid.class);

  final ActorType<Basket> basket =
      ActorType.stateful("basket", Basket.class, Integer.class, () -> 0, this::handle).durable();

  ActorType<?>[] types() {
    return new ActorType<?>[] {shipment.actors(), basket, Kiosks.TILL};
  }

  private Integer handle(Integer orders, Basket message, Context<Basket> ctx) throws IOException {
    switch (message) {
      case Order order -> {
        shipment.start(ctx, order.shipment(), "wait", Shipped::new);
        ctx.reply(order);
        return orders + 1;
      }
      case Clear clear -> {
        ctx.deleteState();
        ctx.reply(clear);
      }
      case Browse browse -> {
        ctx.system().actor(basket, "ivy").send(new Estimate());
        ctx.reply(browse);
      }
      case Estimate _ -> {
        note("quote", () -> ctx.system().actor(Kiosks.TILL, "east").ask(new Kiosks.Quote(rate)));
        failAtFirstRate();
      }
      case Shipped shipped -> outcomes.add(shipped);
    }
    return orders;
  }

  private String ship(String kind, Workflow flow) {
    switch (kind) {
      case "wait" -> flow.receive(Go.class);
      case "exchange" -> flow.run("convert", key -> convert(flow.system(), key));
      case "legacy" -> chargeAndCatch(flow);
      case "unread" -> {
        flow.run("address", _ -> {});
        flow.receive(Go.class);
        if (looksForPayment) {
          return flow.receive(Paid.class, Duration.ZERO).isPresent() ? "paid" : "unpaid";
        }
      }
      case "charged" -> {
        if (hasBug) {
          throw new IllegalStateException("a bug before the first step");
        }
        flow.run("charge", _ -> {}, StepOptions.undo((_, _) -> {}));
        flow.run("address", _ -> {});
        flow.receive(Go.class);
      }
      case "parent" -> sendParcel(flow);
      default -> {}
    }
    return "shipped";
  }

  private void convert(ActorSystem system, String key) throws IOException {
    ActorRef<Kiosks.Till> till = system.actor(Kiosks.TILL, "south");
    note("booking", () -> till.askOnce(key, new Kiosks.Add(rate)));
    note(
        "signal",
        () -> {
          shipment.on(system, "signalled").deliver(key, new Paid(rate));
          return "accepted";
        });
    failAtFirstRate();
  }

  private void failAtFirstRate() throws IOException {
    if (rate == 1) {
      throw new IOException("the mail server is down");
    }
  }

  private void note(String call, Supplier<Object> code) {
    try {
      answers.put(call, code.get().toString());
    } catch (RuntimeException rejection) {
      answers.put(call, rejection.toString());
    }
  }

  private static void chargeAndCatch(Workflow flow) {
    flow.receive(Go.class);
    try {
      flow.run(
          "charge",
          _ -> {
            throw new WorkflowFailedException("a duplicate");
          },
          StepOptions.retry(Retry.upTo(1)).withUndo((_, _) -> {}));
    } catch (StepFailedException _) {
      flow.receive(Go.class);
    }
  }

  /// The first run sends the parcel, the second fails before that, and the third finds the same parcel.
  private void sendParcel(Workflow flow) {
    if (flow.name().equals("third run")) {
      flow.receive(Go.class);
    }
    if (!flow.name().equals("second run")) {
      flow.child(shipment, "only parcel", "parcel", StepOptions.pointOfNoReturn()).get();
    }
    if (!flow.name().equals("third run")) {
      throw new WorkflowFailedException("no invoice");
    }
  }

  /// Runs two systems, one after the other, at the instant of the last write.
  void write(Supplier<Store> stores, DataSource source) throws SQLException {
    try (ActorSystem system = Wallet.system(stores.get(), new VirtualTime(), types())) {
      await(shipment.on(system, "legacy").start("legacy"), Phase.WAITING);
      writeLives(system);
      writeLineages(system);
      await(shipment.on(system, "signalled").start("wait"), Phase.WAITING);
      await(shipment.on(system, "exchange").start("exchange"), Phase.WAITING);
      var unread = shipment.on(system, "unread").start("unread");
      unread.deliver("payment", new Paid(80));
      unread.deliver("go", new Go());
      await(unread, Phase.DONE);
    }
    // The journal of a type from `WorkflowType.of` of release 12 lacks the mark of the five rules.
    try (Connection connection = source.getConnection();
        Statement sql = connection.createStatement()) {
      assertEquals(
          1, sql.executeUpdate("delete from talma_entry where name = 'legacy' and number = 2"));
    }
    try (ActorSystem system = Wallet.system(stores.get(), new VirtualTime(), types())) {
      shipment.on(system, "legacy").deliver("1", new Go());
      await(shipment.on(system, "legacy"), Phase.WAITING);
    }
  }

  private void writeLives(ActorSystem system) {
    for (String customer : List.of("ada", "bob")) {
      system.actor(basket, customer).ask(new Order("of " + customer));
      await(shipment.on(system, "of " + customer), Phase.WAITING);
    }
    system.erase(basket, "bob");
  }

  private void writeLineages(ActorSystem system) {
    var charged = shipment.on(system, "charged").start("charged");
    await(charged, Phase.WAITING);
    hasBug = true;
    await(charged.withOverride().fork("charged fork", "address"), Phase.STUCK);

    var run = shipment.on(system, "first run").start("parent");
    for (String next : List.of("second run", "third run")) {
      await(run, Phase.FAILED);
      run = run.startOver(next, true);
    }
    await(run, Phase.WAITING);
  }

  /// Stores a start that its workflow has not received, and a message whose first attempt has failed.
  ///
  /// @param frozen takes the names of the workflows whose changes the store has to drop
  void writeMessages(ActorSystem system, Set<String> frozen) {
    frozen.add("of eve");
    system.actor(basket, "eve").ask(new Order("of eve"));
    system.actor(basket, "dan").ask(new Browse());
    Await.until("the first estimate", PATIENCE, () -> answers.containsKey("quote"));
  }

  private static void await(WorkflowHandle<?, ?> workflow, Phase phase) {
    Await.untilPasses(
        PATIENCE,
        () ->
            assertEquals(
                phase, workflow.status().phase(), () -> workflow + " " + workflow.status()));
  }
}
