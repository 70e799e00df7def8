package dev.talma.examples.practical;

import dev.talma.ActorSystem;
import dev.talma.store.Stores;
import dev.talma.workflow.NothingToUndoException;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/// A checkout that calls a flaky HTTP service. The first run is killed halfway, and the next run
/// finishes the order: the card is charged once.
///
/// In a cluster: each workflow is a named actor, and can move if all nodes share a store.
final class Checkout {
  record Order(String customer, long cents) {}

  /// The client of the external services. They keep the key of a charge as its reference.
  interface Shop {
    /// {@return the id of the payment; empty if the card was declined}
    Optional<String> charge(String key, Order order) throws IOException, InterruptedException;

    /// {@return a booked payment} Sends no idempotency key, so the answer is never a cached one.
    ///
    /// @param reference the id of the payment, or the key of its charge
    Optional<Payment> findPayment(String reference) throws IOException, InterruptedException;

    void refund(String key, String payment) throws IOException, InterruptedException;

    /// {@return the id of the parcel; empty if the carrier has rejected the address}
    Optional<String> ship(String key, String payment) throws IOException, InterruptedException;

    Optional<String> findParcel(String payment) throws IOException, InterruptedException;

    void mail(String key, String parcel) throws IOException, InterruptedException;
  }

  record Payment(String id, boolean isRefunded) {}

  private final Shop shop;

  private Checkout(Shop shop) {
    this.shop = shop;
  }

  String checkout(Order order, Workflow flow) {
    String payment =
        flow.step(
            "charge",
            String.class,
            key ->
                shop.charge(key, order)
                    .orElseThrow(() -> new StepRejectedException("card declined")),
            StepOptions.undo((key, _) -> refund(key, flow.attempt().stepKey())));
    flow.sleep("time to cancel", Duration.ofSeconds(1)); // or days: it holds no thread
    flow.pivot("shipping"); // from here on, no cancellation and no undo
    String parcel = ship(payment, flow);
    flow.run("mail", key -> shop.mail(key, parcel));
    return parcel;
  }

  void refund(String key, String reference) throws Exception {
    Payment payment =
        shop.findPayment(reference)
            .orElseThrow(() -> new NothingToUndoException("no such payment"));
    if (!payment.isRefunded()) {
      shop.refund(key, payment.id());
    }
  }

  String ship(String payment, Workflow flow) {
    try {
      return flow.step(
          "ship",
          String.class,
          key ->
              shop.ship(key, payment)
                  .orElseThrow(() -> new StepRejectedException("no such address")));
    } catch (StepFailedException rejected) {
      flow.sleep("late parcel", Duration.ofMinutes(10)); // an earlier attempt may have shipped
      String parcel =
          flow.step("find parcel", String.class, _ -> shop.findParcel(payment).orElse(""));
      if (parcel.isEmpty()) {
        flow.run("refund", key -> refund(key, payment));
        throw new WorkflowFailedException(rejected.reason());
      }
      return parcel;
    }
  }

  static WorkflowType<Order, String> type(Shop shop) {
    return WorkflowType.resilient(
        "checkout", Order.class, String.class, new Checkout(shop)::checkout);
  }

  /// Finishes the order that the last run has left, or begins a new one.
  ///
  /// @param args the file of the store; without an argument, the program uses a file in the folder
  ///   for temporary files
  public static void main(String... args) throws IOException {
    Path file =
        args.length > 0
            ? Path.of(args[0])
            : Path.of(System.getProperty("java.io.tmpdir"), "talma-checkout.db");
    try (var shop = new FlakyShop(Path.of(file + "-shop"), Checkout::die)) {
      run(shop, file);
    }
  }

  private static void run(FlakyShop shop, Path file) {
    var type = type(shop);
    try (var system =
        ActorSystem.create(
            "shop", s -> s.withStore(Stores.sqlite(file)).withTypes(type.actors()))) {
      String name = "order-" + (shop.finishedOrders() + 1);
      var order = type.on(system, name);
      boolean isNew = order.status().phase() == Phase.NOT_STARTED;
      IO.println((isNew ? "Starting " : "Continuing ") + name);
      String parcel = order.start(new Order("Ada", 4_200)).result(Duration.ofMinutes(1));
      IO.println(name + " is done: " + parcel + ". Each step has taken effect once");
    }
  }

  /// Ends the process as `kill -9` does: nothing is cleaned up.
  private static void die() {
    IO.println("The process is killed before it gets this answer. Run this again: it goes on");
    Runtime.getRuntime().halt(0);
  }
}
