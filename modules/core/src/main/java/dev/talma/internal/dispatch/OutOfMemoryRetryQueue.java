package dev.talma.internal.dispatch;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// A list of work that could not begin because of an `OutOfMemoryError`. The [BlockedWorkerMonitor]
/// tries all this work again about every millisecond. Adding to the list allocates nothing.
public final class OutOfMemoryRetryQueue {
  private static final AtomicReference<@Nullable Retry> LAST = new AtomicReference<>();

  private OutOfMemoryRetryQueue() {}

  /// An element of the list. An element can be in the list only once at a time.
  public interface Retry {
    /// {@return the next element of the list}
    @Nullable Retry nextRetry();

    /// Sets the next element of the list.
    void nextRetry(@Nullable Retry following);

    /// Begins the work, or adds it to the list again.
    void beginAgain();
  }

  /// Adds work to the list. Never throws an `OutOfMemoryError`.
  public static void add(Retry work) {
    Retry before;
    do {
      before = LAST.get();
      work.nextRetry(before);
    } while (!LAST.compareAndSet(before, work));
    Dispatcher.SHARED.wakeMonitor();
  }

  static boolean isEmpty() {
    return LAST.get() == null;
  }

  /// Begins all work in the list.
  static void begin() {
    Retry work = isEmpty() ? null : LAST.getAndSet(null);
    while (work != null) {
      Retry following = work.nextRetry();
      work.nextRetry(null);
      work.beginAgain();
      work = following;
    }
  }
}
