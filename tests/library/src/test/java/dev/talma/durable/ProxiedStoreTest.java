package dev.talma.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/// A test's proxy can fail each call of a store that has arguments, also `feature`.
class ProxiedStoreTest {
  @Test
  void systemStartsWhileTheProxySimulatesAnOutage() {
    var isDown = new AtomicBoolean(true);
    Store store =
        Spy.on(
            new MemoryStore(),
            (_, arguments, call) -> {
              if (arguments != null && isDown.get()) {
                throw new StoreException("an outage");
              }
              return call.run();
            });
    var echo = WorkflowType.of("echo", String.class, String.class, (input, _) -> input);
    try (var system =
        ActorSystem.create(
            "app",
            s ->
                s.withStore(store)
                    .withTypes(echo.actors())
                    .withAskTimeout(Duration.ofSeconds(30)))) {
      isDown.set(false);
      assertEquals("in", echo.on(system, "1").start("in").result(Duration.ofSeconds(30)));
    }
  }
}
