package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorRef;
import dev.talma.AskInterruptedException;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests asks that another thread makes for the caller.
class AskWithoutDeadlineTest extends SupervisorFixture {
  private static final Set<Thread.State> ENDS =
      EnumSet.of(Thread.State.WAITING, Thread.State.TERMINATED);

  /// Tests that the target cannot handle a request after the caller has got an exception for this
  /// request.
  @Test
  @Tag("SU-16")
  void failedCallReturnsAfterItsRequestIsWithdrawn() throws InterruptedException {
    ActorRef<Command> target = system.spawn("a", child("a").actor(new Start.Report()));
    Gate asked = system.gate("the request is sent");
    Gate withdrawn = system.gate("the request is withdrawn");
    var never = new CompletableFuture<String>();
    Thread caller =
        Thread.startVirtualThread(() ->
            assertThrows(
                AskInterruptedException.class,
                () ->
                    AskWithoutDeadline.elsewhere(
                        target,
                        () -> {
                          asked.pass();
                          try {
                            return never.get();
                          } catch (InterruptedException e) {
                            withdrawn.pass();
                            throw e;
                          }
                        })));
    asked.awaitArrival();
    asked.open();
    caller.interrupt();
    withdrawn.awaitArrival();
    Await.until(
        "the caller waits for the withdrawal, or has returned",
        PATIENCE,
        () -> ENDS.contains(caller.getState()));
    assertEquals(Thread.State.WAITING, caller.getState());
    withdrawn.open();
    caller.join();
  }
}
