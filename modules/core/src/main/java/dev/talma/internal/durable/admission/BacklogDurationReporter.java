package dev.talma.internal.durable.admission;

import dev.talma.internal.durable.io.SystemHost;
import java.util.function.Supplier;

/// Tells the system for how long one queue of a type has had waiting work without a break.
///
/// A healthy system has short queues, too. For example, each of two deploys lets some reminders wait for
/// 20 ms, and the deploys are 5 s apart. The type has not been behind for 5 s.
///
/// *Threading*: one thread at a time.
public final class BacklogDurationReporter {
  /// A longer time between two samples, as after a jump of the clock, says nothing about the queue.
  private static final long MAX_GAP_NANOS = 7_000_000_000L;

  private final SystemHost host;
  private final String type;
  private boolean hadWaiting;
  private long since;
  private long sampled;

  public BacklogDurationReporter(SystemHost host, String type) {
    this.host = host;
    this.type = type;
  }

  /// Takes one sample of the queue.
  ///
  /// @param sign the end of the problem's sentence
  public void sample(boolean hasWaiting, Supplier<String> sign) {
    if (hasWaiting) {
      long now = host.time().nanoTime();
      since = hadWaiting && now - sampled <= MAX_GAP_NANOS ? since : now;
      sampled = now;
      host.queued(type, now - since, sign);
    }
    hadWaiting = hasWaiting;
  }

  /// Called when the queue is known to be empty.
  public void reset() {
    hadWaiting = false;
  }
}
