package dev.talma.examples.practical;

import dev.talma.ActorSystem;
import dev.talma.store.Stores;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/// A checkout that calls a flaky HTTP service. The first run is killed halfway, and the next run
/// finishes the order: the card is charged once.
final class Checkout {
  record Order(String customer, long cents) {}

  private final FlakyShop shop;

  private Checkout(FlakyShop shop) {
    this.shop = shop;
  }

  String checkout(Order order, Workflow flow) {
    String payment =
        flow.step(
            "charge",
            String.class,
            key -> shop.post("/charge", key, order),
            StepOptions.undo((key, _) -> shop.post("/refund", key, flow.name())));
    flow.sleep("time to cancel", Duration.ofSeconds(1)); // or days: it holds no thread
    flow.pivot("shipping"); // from here on, no refund: a failing step is reported and retried
    String parcel = flow.step("ship", String.class, key -> shop.post("/ship", key, payment));
    flow.run("mail", key -> shop.post("/mail", key, parcel));
    return parcel;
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
    var type =
        WorkflowType.of("checkout", Order.class, String.class, new Checkout(shop)::checkout)
            .strict();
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
