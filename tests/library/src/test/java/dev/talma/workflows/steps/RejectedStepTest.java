package dev.talma.workflows.steps;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Rejection;
import dev.talma.Request;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// When a step stops at the rejection of an actor, and when it keeps trying.
class RejectedStepTest {
  @Rejection
  static final class NoFunds extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  record Pay() implements Request<Pay, Done> {}

  /// Only the wallet "rich" pays.
  private static final ActorType<Pay> WALLETS =
      ActorType.<Pay, Integer>statefulFrom(
              "wallet",
              Pay.class,
              Integer.class,
              0,
              (paid, pay, ctx) -> {
                if (!ctx.self().name().equals("rich")) {
                  throw new NoFunds();
                }
                ctx.reply(pay);
                return paid + 1;
              })
          .durable();

  private final AtomicInteger attempts = new AtomicInteger();
  private final List<String> undone = new CopyOnWriteArrayList<>();
  private TestSystem system;

  private void pay(String wallet, String id) {
    system.actor(WALLETS, wallet).askOnce(id, new Pay());
  }

  /// {@return "paid", or the class of the step's failure}
  private String run(Workflow.Action step) {
    var orders =
        WorkflowType.resilient(
            "order",
            String.class,
            String.class,
            (_, flow) -> {
              try {
                flow.run(
                    "pay",
                    key -> {
                      attempts.incrementAndGet();
                      step.run(key);
                    },
                    StepOptions.undo((_, _) -> undone.add("pay")));
                return "paid";
              } catch (StepFailedException failed) {
                return failed.exception();
              }
            });
    try (var test =
        TestSystem.create(
            "shop",
            it ->
                it.withVirtualTime()
                    .withSystem(
                        s -> s.withStore(new MemoryStore()).withTypes(WALLETS, orders.actors())))) {
      system = test;
      var order = orders.on(system, "1").start("tea");
      system.advanceThrough(Duration.ofMinutes(10));
      return TestWorkflows.finish(system, order);
    }
  }

  @Test
  @Tag("DU-67")
  void secondRejectionOfTheSameKeyFailsTheStepAndRunsItsUndo() {
    assertEquals(NoFunds.class.getName(), run(key -> pay("ann", "order-" + key)));
    assertEquals(2, attempts.get());
    assertEquals(List.of("pay"), undone);
  }

  @Test
  @Tag("DU-67")
  void rejectionOfACallOnceHasTheEffectOfThatOfAnAskOnce() {
    assertEquals(
        NoFunds.class.getName(),
        run(key -> system.actor(WALLETS, "ann").callOnce("order-" + key, new Pay())));
    assertEquals(2, attempts.get());
    assertEquals(List.of("pay"), undone);
  }

  @Test
  @Tag("DU-67")
  void rejectionOfACallIsRetriedEvenIfLaterCallsWereRejected() {
    assertEquals(
        "paid",
        run(_ -> {
          if (attempts.get() < 4) {
            var first =
                assertThrows(NoFunds.class, () -> system.actor(WALLETS, "ann").call(new Pay()));
            assertThrows(NoFunds.class, () -> system.actor(WALLETS, "bob").call(new Pay()));
            throw first;
          }
        }));
  }

  @Test
  @Tag("DU-67")
  void stepThatThrowsARejectionIsNotRetried() {
    assertEquals(
        NoFunds.class.getName(),
        run(_ -> {
          throw new NoFunds();
        }));
    assertEquals(1, attempts.get());
  }

  @Test
  @Tag("DU-67")
  void stepThatTriesOtherWalletsContinues() {
    assertEquals(
        "paid", run(key -> pay(attempts.get() < 4 ? "w" + attempts.get() % 2 : "rich", key)));
    assertTrue(undone.isEmpty());
  }

  @Test
  @Tag("DU-67")
  void rejectionsOfABusinessIdAreRetried() {
    assertEquals("paid", run(_ -> pay(attempts.get() < 4 ? "ann" : "rich", "invoice-7")));
  }

  @Test
  @Tag("DU-67")
  void anotherFailureBetweenTwoRejectionsEndsTheRow() {
    assertEquals(
        "paid",
        run(key -> {
          if (attempts.get() == 2) {
            throw new IOException("the network is down");
          }
          pay(attempts.get() < 4 ? "ann" : "rich", key);
        }));
  }
}
