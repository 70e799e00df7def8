package dev.talma.testkit;

import dev.talma.plumbing.Pauses;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Waits until a condition holds. Checks the condition again and again: first without a pause, then
/// with pauses that grow to 10 ms.
///
/// {@snippet :
/// Await.until("the cart is empty", () -> cart.ask(new Size()) == 0);
///
/// int size = Await.value("at least three items", () -> cart.ask(new Size()), n -> n >= 3);
///
/// Await.untilPasses(() -> assertEquals(List.of("a", "b"), seen));
/// }
///
/// The condition runs on the test's thread. The condition must use only thread-safe objects, such
/// as an actor reference, a snapshot, an atomic counter or a concurrent collection.
///
/// *Threading*: blocks the caller. If the caller is interrupted, the method throws an
/// [ExpectationError], and the interrupt flag stays set.
///
/// *Failure*: if the condition throws, the wait ends at once with an [ExpectationError] that has
/// the exception as its cause. Only [#untilPasses(Assertion)] continues after an [AssertionError].
///
/// *Defaults*: a wait takes at most 3 s of real time, also under virtual time. The system property
/// `talma.patience`, an ISO-8601 duration such as `PT10S`, sets another default, for slow machines.
public final class Await {
  private static final long SHORTEST_PAUSE = 20_000;
  private static final long LONGEST_PAUSE = 10_000_000;
  private static final int LOOKS_WITHOUT_PAUSE = 32;

  private Await() {}

  /// A condition to wait for.
  @FunctionalInterface
  public interface Condition {
    /// {@return whether the condition holds now}
    ///
    /// @throws Exception any exception; it ends the wait
    boolean holds() throws Exception;
  }

  /// Assertions to wait for.
  @FunctionalInterface
  public interface Assertion {
    /// Throws an [AssertionError] if an assertion fails.
    ///
    /// @throws Exception any exception; it ends the wait
    void check() throws Exception;
  }

  /// Waits until a condition holds.
  ///
  /// @param description completes the sentence "waiting until …"
  /// @param condition the condition
  /// @throws ExpectationError if the condition does not hold within 3 s
  public static void until(String description, Condition condition) {
    until(description, WaitDeadline.DEFAULT, condition);
  }

  /// Waits until a condition holds.
  ///
  /// @param description completes the sentence "waiting until …"
  /// @param patience the longest wait
  /// @param condition the condition
  /// @throws ExpectationError if the condition does not hold in time
  public static void until(String description, Duration patience, Condition condition) {
    until(description, patience, condition, ExpectationError::new);
  }

  /// Waits for a value that matches a condition.
  ///
  /// @param description completes the sentence "waiting until …"
  /// @param source gives the current value
  /// @param fits whether a value matches
  /// @param <T> the type of the value
  /// @return the first value that matches
  /// @throws ExpectationError if no value matches within 3 s; the message shows the last value
  public static <T> T value(
      String description, Callable<? extends T> source, Predicate<? super T> fits) {
    return value(description, WaitDeadline.DEFAULT, source, fits);
  }

  /// Waits for a value that matches a condition.
  ///
  /// @param description completes the sentence "waiting until …"
  /// @param patience the longest wait
  /// @param source gives the current value
  /// @param fits whether a value matches
  /// @param <T> the type of the value
  /// @return the first value that matches
  /// @throws ExpectationError if no value matches in time; the message shows the last value
  public static <T> T value(
      String description,
      Duration patience,
      Callable<? extends T> source,
      Predicate<? super T> fits) {
    Latest<T> latest = new Latest<>();
    until(
        description,
        patience,
        () -> fits.test(latest.set(source.call())),
        text -> new ExpectationError(text + "\n  the last value was: " + latest.get()));
    return latest.get();
  }

  /// Waits until an assertion passes. If the code contains several assertions, all of them must
  /// pass in the same attempt.
  ///
  /// @param assertion the assertions
  /// @throws ExpectationError if an assertion still fails after 3 s; the last error is the cause
  public static void untilPasses(Assertion assertion) {
    untilPasses(WaitDeadline.DEFAULT, assertion);
  }

  /// Waits until an assertion passes. If the code contains several assertions, all of them must
  /// pass in the same attempt.
  ///
  /// @param patience the longest wait
  /// @param assertion the assertions
  /// @throws ExpectationError if an assertion still fails after this time; the last error is the
  ///   cause
  public static void untilPasses(Duration patience, Assertion assertion) {
    WaitDeadline deadline = WaitDeadline.atMost(WaitDeadline.check(patience));
    for (int looks = 1; ; looks++) {
      try {
        assertion.check();
        return;
      } catch (AssertionError e) {
        if (deadline.isOver()) {
          throw new ExpectationError(
              "Timed out after %s waiting for an assertion to pass (checked %d times): %s"
                      .formatted(deadline.soFar(), looks, e.getMessage())
                  + WaitDeadline.ADVICE,
              e);
        }
        pause(looks, "an assertion to pass", deadline);
      } catch (Exception e) {
        throw broken("the assertion", e);
      }
    }
  }

  /// Waits until a condition holds, and lets the caller create the error.
  ///
  /// @param failure creates the error from its text
  static void until(
      String description,
      Duration patience,
      Condition condition,
      Function<String, ExpectationError> failure) {
    WaitDeadline deadline = WaitDeadline.atMost(WaitDeadline.check(patience));
    for (int looks = 1; ; looks++) {
      if (holds(description, condition)) {
        return;
      }
      if (deadline.isOver()) {
        throw failure.apply(
            "Timed out after %s waiting until %s (checked %d times)"
                    .formatted(deadline.soFar(), description, looks)
                + WaitDeadline.ADVICE);
      }
      pause(looks, "until " + description, deadline);
    }
  }

  private static boolean holds(String description, Condition condition) {
    try {
      return condition.holds();
    } catch (Exception e) {
      throw broken("\"" + description + "\"", e);
    }
  }

  private static ExpectationError broken(String what, Exception cause) {
    if (cause instanceof InterruptedException) {
      Thread.currentThread().interrupt();
    }
    return new ExpectationError("Checking " + what + " threw an exception: " + cause, cause);
  }

  private static void pause(int looks, String forWhat, WaitDeadline deadline) {
    if (looks <= LOOKS_WITHOUT_PAUSE) {
      Thread.onSpinWait();
    } else {
      long pause = Pauses.doubled(SHORTEST_PAUSE, looks - LOOKS_WITHOUT_PAUSE, LONGEST_PAUSE);
      LockSupport.parkNanos(Math.min(pause, Math.max(1, deadline.nanosLeft())));
    }
    if (Thread.currentThread().isInterrupted()) {
      throw new ExpectationError(
          "Interrupted while waiting " + forWhat + " (after " + deadline.soFar() + ")");
    }
  }

  /// Keeps the latest value for the error message.
  private static final class Latest<T> {
    private @Nullable T value;

    T set(T value) {
      this.value = value;
      return value;
    }

    @SuppressWarnings("NullAway") // until() has set the value at least once before this is called
    T get() {
      return value;
    }
  }
}
