package dev.talma.internal.dispatch;

/// The time for which a busy thread handles messages before it lets other work run.
///
/// Reading the clock costs as much as a short message. So the slice doubles the number of messages
/// between two readings while messages are short, and reads the clock after each longer one.
///
/// *Threading*: only the thread that handles the messages.
public final class TimeSlice {
  private static final long MIN_NANOS = 100_000;
  private static final long MAX_NANOS = 1_000_000;
  private static final int MAX_STRIDE = 64;

  private long begin = System.nanoTime();
  private long lastReading = begin;
  private long length = MIN_NANOS;
  private int stride = 1;
  private int left = 1;

  /// Begins the first slice.
  public TimeSlice() {}

  /// Counts a message. {@return true if the slice is over} The next slice has begun then.
  boolean isOverAfterMessage() {
    return --left == 0 && isOverNow();
  }

  private boolean isOverNow() {
    long now = System.nanoTime();
    stride = now - lastReading < MIN_NANOS / 4 ? Math.min(2 * stride, MAX_STRIDE) : 1;
    left = stride;
    lastReading = now;
    if (now - begin < length) {
      return false;
    }
    restart(now);
    return true;
  }

  void restart(long now) {
    begin = now;
    lastReading = now;
    length = MIN_NANOS;
  }

  /// Counts a message of a loop. At the end of the slice, lets the waiting virtual threads run.
  public void afterMessageOfLoop() {
    if (isOverAfterMessage()) {
      boolean _ = yieldTo(Dispatcher.SHARED.carriers.queues);
    }
  }

  /// Lets the waiting virtual threads run. {@return false if there are none}
  ///
  /// Beside threads that compute for 1 ms each, a short slice would leave an actor almost no time. So
  /// the next slice is half of their average turn. Among busy actors alone, it shrinks to the minimum.
  boolean yieldTo(CarrierQueues queues) {
    if (!queues.haveThreads()) {
      return false;
    }
    long others = queues.threadsPerCarrier();
    long away = System.nanoTime();
    queues.admitOutsiders();
    Thread.yield();
    restart(System.nanoTime());
    length = Math.clamp((begin - away) / others / 2, MIN_NANOS, MAX_NANOS);
    return true;
  }
}
