package dev.talma.workflows.repairs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.AskException;
import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.durable.Spy;
import dev.talma.durable.Store;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A workflow is asked to start over while the store cannot load the new workflow.
class StartOverAfterFailedLoadTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final AtomicBoolean failsToLoad = new AtomicBoolean();
  private final AtomicBoolean isSoldOut = new AtomicBoolean(true);
  private final AtomicInteger shipped = new AtomicInteger();

  private final WorkflowType<String, String> orders =
      WorkflowType.resilient(
              "order",
              String.class,
              String.class,
              (input, flow) -> {
                flow.run("check", _ -> {});
                if (isSoldOut.get()) {
                  throw new WorkflowFailedException("sold out");
                }
                flow.run("ship", _ -> shipped.incrementAndGet());
                return input;
              })
          .withKeepTrying(Duration.ZERO);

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

  private ActorSystem system;
  private WorkflowHandle<String, String> old;

  @BeforeEach
  void failTheOrder() {
    system = ActorSystem.create("shop", s -> s.withStore(store).withTypes(orders.actors()));
    old = orders.on(system, "old").start("tea");
    Await.until("the order has failed", PATIENCE, () -> old.status().phase() == Phase.FAILED);
    isSoldOut.set(false);
    failsToLoad.set(true);
  }

  @AfterEach
  void close() {
    system.close();
  }

  @Test
  @Tag("WF-34")
  void failureIsNoRejectionAndTheRepetitionStartsOverOnce() {
    var failure = assertThrows(AskException.class, () -> old.startOver("new", true));
    assertTrue(failure.getMessage().contains("Repeat the request"), failure::toString);

    failsToLoad.set(false);
    assertEquals("tea", old.startOver("new", true).result(PATIENCE));
    assertEquals(1, shipped.get());
  }

  @Test
  void operatorGetsAFailureAndCanRepeatTheRequest() {
    Intervention request = Intervention.startOver(new ActorId("order", "old"), "new", true, "ada");
    assertThrows(AskException.class, () -> request.attempt(system));

    failsToLoad.set(false);
    assertEquals(Optional.empty(), request.attempt(system));
    assertEquals("tea", orders.on(system, "new").result(PATIENCE));
  }

  @Test
  void takenNameIsARejection() {
    orders.on(system, "other").start("rice");
    assertThrows(IllegalStateException.class, () -> old.startOver("other", true));
  }

  @Test
  void forkKeepsItsReleasedException() {
    var failure =
        assertThrows(IllegalStateException.class, () -> old.withOverride().fork("new", "check"));
    assertTrue(failure.getMessage().contains("Repeat the request"), failure::toString);
  }
}
