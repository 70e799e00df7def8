package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.durable.ActorId;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LostOwnershipTest {
  @Test
  void functionFreesItsThreadIfTheCommitOfItsWaitIsRefused() {
    var store = new MemoryStore();
    var begun = new AtomicInteger();
    var ended = new AtomicInteger();
    var type =
        WorkflowType.resilient(
            "job",
            String.class,
            String.class,
            (input, flow) -> {
              if (begun.incrementAndGet() == 1) {
                store.takeOver(new ActorId("job", "1"));
              }
              try {
                flow.sleep("pause", Duration.ofMinutes(1));
                return input;
              } finally {
                ended.incrementAndGet();
              }
            });
    try (var system =
        TestSystem.create(
            "test",
            t ->
                t.withVirtualTime().withSystem(s -> s.withStore(store).withTypes(type.actors())))) {
      var job = type.on(system, "1").start("tea");
      system.advance(Duration.ofSeconds(30));
      assertEquals("tea", TestWorkflows.finish(system, job));
      assertEquals(begun.get(), ended.get());
    }
  }
}
