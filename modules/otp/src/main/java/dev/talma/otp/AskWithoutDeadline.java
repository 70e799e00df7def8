package dev.talma.otp;

import dev.talma.ActorRef;
import dev.talma.AskInterruptedException;
import dev.talma.Request;
import dev.talma.plumbing.Pauses;
import dev.talma.plumbing.SneakyThrow;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Makes asks without a time limit, to start and stop actors.
///
/// An ask that starts an actor must not end early: the new actor would run, and the caller would have
/// no reference to it. This class makes the ask on another thread, so that the caller can check
/// meanwhile whether the target [waits for the caller][SupervisorWait].
final class AskWithoutDeadline {
  /// A timeout that each ask rejects.
  static final Duration NO_TIME = Duration.ofNanos(-1);

  private AskWithoutDeadline() {}

  /// As [ActorRef#ask(Request, Duration)], without a time limit.
  static <M, R> R ask(ActorRef<M> target, Request<M, R> request) {
    if (Thread.currentThread().isVirtual()) {
      refuseItself(() -> target.ask(request, NO_TIME));
    }
    return elsewhere(target, () -> target.ask(request, Start.FOREVER));
  }

  /// Throws a [dev.talma.AskException] if the caller asks itself. To check this, the method makes
  /// an ask with [#NO_TIME], which sends no message. [#elsewhere] cannot make the check,
  /// because its thread runs no actor.
  static void refuseItself(Callable<?> askWithoutTime) {
    try {
      Object _ = SneakyThrow.call(askWithoutTime);
    } catch (IllegalArgumentException noTime) {
      return;
    }
  }

  /// Runs an ask on another thread, and waits for the result.
  ///
  /// @param target the actor that the caller waits for
  static <R> R elsewhere(ActorRef<?> target, Callable<R> ask) {
    if (!Thread.currentThread().isVirtual()) { // actors run on virtual threads only
      return SneakyThrow.call(ask);
    }
    CompletableFuture<R> outcome = new CompletableFuture<>();
    Thread asker =
        Thread.ofVirtual()
            .name("talma-ask")
            .start(() -> {
              try {
                outcome.complete(ask.call());
              } catch (Throwable t) {
                outcome.completeExceptionally(t);
              }
            });
    try {
      for (long millis = 10; ; millis = Pauses.next(millis, 1_000)) {
        try {
          return outcome.get(millis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException waitsOn) {
          SupervisorWait.refuseDeadlock(target);
        }
      }
    } catch (ExecutionException e) {
      Throwable failure = Objects.requireNonNull(e.getCause());
      failure.setStackTrace(e.getStackTrace()); // show the stack of the caller
      throw SneakyThrow.of(failure);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AskInterruptedException(
          "The thread was interrupted while it waited for a reply of " + target);
    } finally {
      asker.interrupt(); // withdraws the request if there is no reply yet
      awaitEnd(outcome);
    }
  }

  /// Waits until the other thread has ended its ask. Without this wait, the target could still
  /// handle the request after the caller has got an exception.
  private static void awaitEnd(CompletableFuture<?> outcome) {
    boolean _ = outcome.handle((_, _) -> true).join(); // an interrupt does not end a join
  }
}
