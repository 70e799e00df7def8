package dev.talma.actors.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.ActorRef;
import dev.talma.AskInterruptedException;
import dev.talma.Overflow;
import dev.talma.SendInterruptedException;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.util.concurrent.CompletableFuture;

/// The common parts of the tests of full mailboxes, for both styles.
public abstract class MailboxContract extends StyledContract {

  public ActorRef<Cue> start(int capacity, Overflow overflow) {
    return start("actor", puppet("actor").bounded(capacity, overflow));
  }

  /// Makes the actor wait at a gate, and fills its mailbox with the messages `1`, `2` and so on.
  public Gate fill(ActorRef<Cue> actor, int capacity) {
    Gate gate = hold(actor);
    for (int i = 1; i <= capacity; i++) {
      actor.send(Cue.note("" + i));
    }
    return gate;
  }

  /// A thread that runs an action and records its outcome.
  public static final class Other {
    public final CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
    public final Thread thread;

    public Other(Runnable work) {
      thread =
          Thread.ofVirtual()
              .start(() -> {
                try {
                  work.run();
                  interrupted.complete(Thread.currentThread().isInterrupted());
                } catch (RuntimeException e) {
                  assertEquals(
                      e instanceof SendInterruptedException || e instanceof AskInterruptedException,
                      Thread.currentThread().isInterrupted());
                  interrupted.completeExceptionally(e);
                } catch (Throwable t) {
                  interrupted.completeExceptionally(t);
                }
              });
    }

    public Other waits() {
      Await.until(
          "the sender waits",
          PATIENCE,
          () ->
              thread.getState() == Thread.State.WAITING
                  || thread.getState() == Thread.State.TIMED_WAITING);
      return this;
    }

    /// Waits until the action has ended, and expects no exception and no interrupt.
    public void isDone() {
      assertFalse(value(interrupted));
    }
  }
}
