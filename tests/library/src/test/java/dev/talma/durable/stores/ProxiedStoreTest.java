package dev.talma.durable.stores;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.durable.Spy;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.WorkflowType;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests stores that forward their calls to another store.
class ProxiedStoreTest {
  @Test
  @Tag("DU-32")
  void wrapperInheritsNoMethod() {
    assertEquals(List.of(), Stream.of(Store.class.getMethods()).filter(Method::isDefault).toList());
  }

  @Test
  @Tag("DU-47")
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
    var echo = WorkflowType.resilient("echo", String.class, String.class, (input, _) -> input);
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
