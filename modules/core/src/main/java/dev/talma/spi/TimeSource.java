package dev.talma.spi;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Cancellable;
import dev.talma.internal.support.UserCodeTimers;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/// The clock of a system, for timers, timeouts and the waits before restarts. The testkit has a
/// clock that a test moves by hand.
///
/// *Threading*: any thread. The system may hold its own locks when it calls a method. So no method
/// may run a task itself, or wait for a running task.
public interface TimeSource {

  /// {@return the nanoseconds since a fixed moment, as for [System#nanoTime()]} This time never
  /// goes backwards.
  long nanoTime();

  /// {@return the current instant} Reminders and the age of stored values use this time. This time
  /// can jump, for example when the clock of the machine is corrected.
  default Instant now() {
    return Instant.now();
  }

  /// Runs a task once, after a delay.
  ///
  /// @param delay zero or longer
  /// @param task the task; it is quick and does not throw
  /// @return cancels the task
  Cancellable schedule(Duration delay, Runnable task);

  /// As [#schedule(Duration, Runnable)], for a point in time. A clock that a test moves by hand
  /// overrides this method, because it may move while the delay is computed.
  ///
  /// @param due a value of [#nanoTime()]; one of the past is as a delay of zero
  /// @param task the task; it is quick and does not throw
  /// @return cancels the task
  default Cancellable scheduleAt(long due, Runnable task) {
    return schedule(Duration.ofNanos(Math.max(0, due - nanoTime())), task);
  }

  /// As [#schedule(Duration, Runnable)], for a *poll*: a task that checks whether actors have
  /// changed, and sets itself again if they have not. While no actor does anything, a clock that a
  /// test moves by hand may postpone a poll by whole periods.
  ///
  /// @param period the time until the next check; positive
  /// @param task the task; it is quick and does not throw
  /// @return cancels the task
  default Cancellable schedulePoll(Duration period, Runnable task) {
    return schedule(period, task);
  }

  /// As [#schedule(Duration, Runnable)], for the regular search of the store for due work. A clock
  /// that can read the store may postpone the search while nothing is due.
  ///
  /// @param period the time until the next search; positive
  /// @param task the task; it is quick and does not throw
  /// @return cancels the task
  default Cancellable scheduleSearch(Duration period, Runnable task) {
    return schedule(period, task);
  }

  /// Runs a task once, after a test has moved this clock by a delay. The runtime calls this method
  /// for background work that also has a timer in real time, such as the poll of the inbox. So that
  /// work keeps up with a fast clock, and continues while the clock stands still. This method does
  /// nothing by default.
  ///
  /// @param delay positive
  /// @param task the task; it is quick and does not throw
  /// @return cancels the task
  default Cancellable whenAdvanced(Duration delay, Runnable task) {
    return () -> {};
  }

  /// Tells the clock that the current thread begins to wait for a reply. The clock may end this
  /// wait before the timeout. A clock that a test moves by hand ends the wait if the test itself
  /// waits, because then nothing would move the clock to the timeout. This method does nothing by
  /// default.
  ///
  /// @param system the system of the actor that was asked
  /// @param asker the actor that waits; empty if the thread runs no actor
  /// @param endWait fails the ask with an [AskTimeoutException][dev.talma.AskTimeoutException];
  ///   takes the reason, which becomes the end of the exception's message
  /// @return an object that the caller cancels when the wait has ended
  default Cancellable awaitsReply(
      ActorSystem system, Optional<ActorRef<?>> asker, Consumer<String> endWait) {
    return () -> {};
  }

  /// {@return the machine's clock} Each task runs on its own virtual thread, so a slow task does
  /// not delay any timer.
  static TimeSource system() {
    return UserCodeTimers.INSTANCE;
  }
}
