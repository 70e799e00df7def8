package dev.talma.examples.practical;

import dev.talma.ActorSystem;
import dev.talma.store.Stores;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/// A checkout that calls a flaky HTTP service. The first run is killed halfway, and the next run
/// finishes the order: the card is charged once.
final class Checkout {
  record Order(String customer, long cents) {}

  /// The client of the external services. They keep the key of a charge as its reference.
  interface Shop {
    /// {@return the id of the payment; empty if the card was declined}
    Optional<String> charge(String key, Order order) throws IOException, InterruptedException;

    void refund(String key, String chargeKey)
        throws IOException, InterruptedException, NoSuchPaymentException;

    String ship(String key, String payment) throws IOException, InterruptedException;

    void mail(String key, String parcel) throws IOException, InterruptedException;
  }

  static final class NoSuchPaymentException extends Exception {
    private static final long serialVersionUID = 1L;
  }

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
    flow.pivot("shipping"); // from here on, no refund: a failing step is reported and retried
    String parcel = flow.step("ship", String.class, key -> shop.ship(key, payment));
    flow.run("mail", key -> shop.mail(key, parcel));
    return parcel;
  }

  void refund(String key, String chargeKey) throws Exception {
    try {
      shop.refund(key, chargeKey);
    } catch (NoSuchPaymentException _) {
      // the charge has not arrived, so there is nothing to refund
    }
  }

  static WorkflowType<Order, String> type(Shop shop) {
    return WorkflowType.of("checkout", Order.class, String.class, new Checkout(shop)::checkout)
        .strict()
        .withKeepTrying(Duration.ofHours(12));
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
