import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.observation.Problem;
import dev.talma.observation.SystemEvent;

void main() throws InterruptedException {
  try (var system = ActorSystem.create("shop")) {
    var crashes = new LinkedBlockingQueue<SystemEvent.Crashed>();
    system.onEvent(SystemEvent.Crashed.class, crashes::add);

    Actor<String> parser = (mailbox, _) -> mailbox.forEach(Integer::parseInt);
    ActorRef<String> ref = system.spawn("parser", parser);
    ref.send("twelve");

    var crash = crashes.take();
    IO.println(crash.ref().name() + " has crashed: " + crash.cause().getMessage());
    IO.println("Crashes: " + system.counters().crashes());

    var lateOrders =
        new Problem.Kind(
            "late_orders", Problem.Severity.DEGRADED, "Orders are late", "Call the warehouse.");
    system.problems().report(lateOrders, "Berlin", "3 orders are late");
    for (Problem problem : system.problems().now()) { // has Talma's own problems, too
      IO.println("Problem " + problem.kind().name() + ": " + problem.detail());
    }
  }
}
