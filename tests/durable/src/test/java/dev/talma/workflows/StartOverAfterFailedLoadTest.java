package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.durable.Spy;
import dev.talma.durable.Store;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A workflow is asked to start over while the store cannot load the new workflow.
class StartOverAfterFailedLoadTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final AtomicBoolean failsToLoad = new AtomicBoolean();
  private final AtomicInteger shipped = new AtomicInteger();

  private final WorkflowType<String, String> orders =
      WorkflowType.of(
              "order",
              String.class,
              String.class,
              (input, flow) -> {
                if (flow.name().equals("old")) {
                  throw new WorkflowFailedException("sold out");
                }
                flow.run("ship", _ -> shipped.incrementAndGet());
                return input;
              })
          .strict();

  private final Store store =
      Spy.on(
          new MemoryStore(),
          (method, arguments, call) -> {
            if (failsToLoad.get()
                && method.equals("load")
                && arguments[0].toString().contains("new")) {
              throw new IllegalStateException("the load has failed");
            }
            return call.run();
          });

  @Test
  @Tag("WF-34")
  void rejectionSaysToRepeatAndTheRepetitionStartsOverOnce() {
    try (var system =
        ActorSystem.create("shop", s -> s.withStore(store).withTypes(orders.actors()))) {
      var old = orders.on(system, "old").start("tea");
      Await.until("the order has failed", PATIENCE, () -> old.status().phase() == Phase.FAILED);
      failsToLoad.set(true);
      var rejected = assertThrows(IllegalStateException.class, () -> old.startOver("new", true));
      assertTrue(rejected.getMessage().contains("Repeat the request"), rejected::toString);

      failsToLoad.set(false);
      assertEquals("tea", old.startOver("new", true).result(PATIENCE));
      assertEquals(1, shipped.get());
    }
  }
}
