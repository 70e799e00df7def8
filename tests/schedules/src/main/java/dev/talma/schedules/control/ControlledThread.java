package dev.talma.schedules.control;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What the scheduler knows about one virtual thread.
final class ControlledThread {
  final Thread thread;

  /// Runs the thread on the carrier, until it parks, yields or ends.
  final Runnable continuation;

  /// Counts the threads of a schedule, in the order of their start.
  final int number;

  /// The locks that the thread holds, the outermost first.
  final List<LockOrder.Lock> locks = new ArrayList<>();

  /// Of the threads that can run, the one with the highest priority runs.
  double priority;

  /// Whether the JDK has submitted the thread since it last ran. A parked thread is not submitted.
  boolean isSubmitted;

  boolean awaitsQuiet;
  long stalledUntil;
  int spins;
  int lastPoint;

  /// The monitor that the thread wants to enter.
  @Nullable Object blockedOn;

  /// The monitor on which the thread waits for a notification, at most until [#waitsUntil].
  @Nullable Object waitsOn;

  long waitsUntil;

  ControlledThread(Thread thread, Runnable continuation, int number) {
    this.thread = thread;
    this.continuation = continuation;
    this.number = number;
  }
}
