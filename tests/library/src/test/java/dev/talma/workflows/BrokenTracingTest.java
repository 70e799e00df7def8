package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.spi.Tracing;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.WorkflowType;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BrokenTracingTest {
  @Test
  @Tag("V-16")
  void workflowRunsAlthoughTheTracingLacksAClass() {
    var tracing =
        (Tracing)
            Proxy.newProxyInstance(
                Tracing.class.getClassLoader(),
                new Class<?>[] {Tracing.class},
                (_, _, _) -> {
                  throw new NoClassDefFoundError("on purpose");
                });
    var charges = new AtomicInteger();
    WorkflowType<String, Integer> orders =
        WorkflowType.resilient(
            "order",
            String.class,
            Integer.class,
            (_, flow) -> flow.step("charge", Integer.class, _ -> charges.incrementAndGet()));
    try (var system =
        ActorSystem.create("shop", s -> s.withStore(new MemoryStore()).withTracing(tracing))) {
      assertEquals(1, orders.on(system, "a").start("in").result(Duration.ofSeconds(30)));
    }
  }
}
