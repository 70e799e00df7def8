import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.AskTimeoutException;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.ExportedWork;
import dev.talma.testkit.TestSystem;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import java.time.Duration;

/// The fragments of the pages about running Talma that are no part of a whole program.
final class OperatorCalls {
  private OperatorCalls() {}

  record GetPrice(String item) implements Request<GetPrice, Integer> {}

  static String price(ActorRef<GetPrice> prices) {
    try {
      return "Price: " + prices.ask(new GetPrice("tea"));
    } catch (AskTimeoutException e) { // in dev.talma
      return e.isOverload() ? "We are busy, please try again" : "No answer";
    }
  }

  static void startOver(WorkflowHandle<String, String> order) {
    var again = order.startOver("4711-b", true); // true confirms, as --confirm does
    IO.println(again.result(Duration.ofMinutes(1)));
  }

  static void retryWithRecord(ActorSystem system) {
    boolean isDone =
        Intervention.retryNow(
                new ActorId("order", "4711"), "ada") // the last argument names the operator
            .withReason("ticket 815")
            .carryOut(system);
    IO.println(isDone);
  }

  static void replay(WorkflowType<String, String> checkout) {
    try (var system =
        TestSystem.create(
            "test",
            t -> t.withSystem(s -> s.withStore(new MemoryStore()).withTypes(checkout.actors())))) {
      ExportedWork.read(Path.of("order.talma")).run(system);
    }
  }

  static void lead(Cluster node) {
    node.lead(
        "invoices",
        lease -> {
          while (lease.isHeld()) {
            sendInvoices(lease.token());
            Thread.sleep(Duration.ofSeconds(10));
          }
        });
  }

  private static void sendInvoices(long token) {
    IO.println("Sending with the token " + token);
  }
}
