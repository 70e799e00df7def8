package dev.talma.internal.dispatch;

/// The time for which a busy thread handles messages before it lets other work run.
///
/// Reading the clock costs as much as a short message. So the slice doubles the number of messages
/// between two readings while messages are short, and reads the clock after each longer one.
///
/// *Threading*: only the thread that handles the messages.
public final class TimeSlice {
  private static final long NANOS = 100_000;
  private static final int MAX_STRIDE = 64;

  private long begin = System.nanoTime();
  private long lastReading = begin;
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
    stride = now - lastReading < NANOS / 4 ? Math.min(2 * stride, MAX_STRIDE) : 1;
    left = stride;
    lastReading = now;
    if (now - begin < NANOS) {
      return false;
    }
    begin = now;
    return true;
  }

  void restart(long now) {
    begin = now;
    lastReading = now;
  }

  /// Counts a message of a loop. At the end of the slice, lets the waiting virtual threads run.
  public void afterMessageOfLoop() {
    CarrierQueues queues = Dispatcher.SHARED.carriers.queues;
    if (isOverAfterMessage() && queues.haveThreads()) {
      queues.admitOutsiders();
      Thread.yield();
      restart(System.nanoTime());
    }
  }
}
