package dev.talma.actors.stopping;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorStoppingException;
import dev.talma.ExitReason;
import dev.talma.actors.contract.Contract;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.Style;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests loops that catch the exception of their stop or kill, and call the mailbox again.
class CatchingLoopTest extends Contract {
  private final AtomicInteger exceptions = new AtomicInteger();

  @Override
  public Style style() {
    return Style.LOOP;
  }

  private static void awaitKill(Gate gate) {
    try {
      gate.pass();
    } catch (InterruptedException _) {
      // the kill has come
    }
  }

  @Test
  @Tag("K-4")
  void killedLoopThatCatchesEachExceptionEndsAfterAThousandCalls() {
    Gate gate = system.gate("start");
    ActorRef<Cue> loop =
        system.spawn((mailbox, _) -> {
          awaitKill(gate);
          try {
            while (true) {
              try {
                mailbox.take();
              } catch (Exception e) {
                exceptions.incrementAndGet();
              }
            }
          } finally {
            journal.add("finally");
          }
        });
    gate.awaitArrival();
    loop.kill();
    journal.await("finally");
    awaitEnd(loop);
    assertEquals(1_000, exceptions.get());
    assertEquals(ExitReason.killed(), loop.exitReason().orElseThrow());
  }

  @Test
  @Tag("K-4")
  void killedLoopThatCatchesTheErrorWaitsBeforeTheNextOne() {
    Gate gate = system.gate("start");
    var thread = new CompletableFuture<Thread>();
    var errors = new AtomicInteger();
    ActorRef<Cue> loop =
        system.spawn((mailbox, _) -> {
          thread.complete(Thread.currentThread());
          awaitKill(gate);
          while (!journal.lines().contains("enough")) {
            try {
              mailbox.take();
            } catch (Throwable thrown) {
              (thrown instanceof Error ? errors : exceptions).incrementAndGet();
            }
          }
        });
    gate.awaitArrival();
    loop.kill();
    try {
      Await.until(
          "the loop waits after an error",
          () -> errors.get() > 0 && value(thread).getState() == Thread.State.TIMED_WAITING);
    } finally {
      journal.add("enough");
    }
    awaitEnd(loop);
    assertEquals(1_000, exceptions.get());
  }

  @Test
  @Tag("R-8")
  void stoppedLoopGetsTheExceptionAnyNumberOfTimes() {
    ActorRef<Cue> loop =
        system.spawn((mailbox, _) -> {
          for (int i = 0; i < 5_000; i++) {
            try {
              mailbox.take();
            } catch (ActorStoppingException _) {
              exceptions.incrementAndGet();
            }
          }
        });
    loop.stop();
    awaitEnd(loop);
    assertEquals(5_000, exceptions.get());
    assertTrue(loop.exitReason().orElseThrow().isOrderly());
  }
}
