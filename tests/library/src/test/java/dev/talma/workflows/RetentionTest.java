package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.durable.ActorId;
import dev.talma.durable.EndedActors;
import dev.talma.durable.Spy;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("setups")
class RetentionTest extends WorkflowTestBase {
  private void deploy(int days) {
    crash();
    type = type.withRetention(Duration.ofDays(days));
  }

  private void passDays(int days) {
    time.advance(Duration.ofDays(days));
  }

  private void awaitDone(String... names) {
    advanceUntil(
        "the others are deleted",
        () -> type.list(system(), Phase.DONE, "", 9).equals(List.of(names)));
  }

  private Store store() {
    return system().settings().store().orElseThrow();
  }

  @Test
  void shorterRetentionDeletesWorkflowsThatHaveEndedBefore() {
    assertEquals("in", job("old").start("in").result(LONG));
    passDays(3);
    assertEquals("in", job("young").start("in").result(LONG));
    assertEquals(List.of(), store().read(new ActorId("job", "old")).orElseThrow().timers());
    deploy(2);
    awaitDone("young");
    assertEquals(List.of(), store().entries(new ActorId("job", "old"), 0, 9));
    assertEquals("again", job("old").start("again").result(LONG));
  }

  @Test
  void longerRetentionKeepsWorkflowsThatHaveEndedBefore() {
    assertEquals("in", job().start("in").result(LONG));
    deploy(60);
    passDays(59);
    assertEquals(Phase.DONE, job().status().phase());
    passDays(1);
    assertEquals(Phase.NOT_STARTED, job().status().phase());
  }

  @Test
  void failingSweepDoesNotHoldUpTheOtherCleaning() {
    var cleaned = new AtomicBoolean();
    EndedActors failing =
        (_, _) -> {
          throw new StoreException("the disk is damaged");
        };
    Supplier<Store> own = stores;
    stores =
        () ->
            Spy.on(
                own.get(),
                (method, _, call) -> {
                  cleaned.compareAndSet(false, method.equals("clean"));
                  return method.equals("ended") ? failing : call.run();
                });
    type = type.withRetention(Duration.ofNanos(1)); // so each round has a sweep
    ActorSystem _ = system();
    advanceUntil("the store is cleaned", cleaned::get);
  }
}
