package dev.talma.internal;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// A list of work that could not begin because of an `OutOfMemoryError`. The [LaneMonitor] tries
/// all this work again about every millisecond. Adding to the list allocates nothing.
final class PostponedWork {
  private static final AtomicReference<@Nullable Work> LAST = new AtomicReference<>();

  private PostponedWork() {}

  /// An element of the list. An element can be in the list only once at a time.
  interface Work {
    @Nullable Work nextPostponed();

    void nextPostponed(@Nullable Work following);

    /// Begins the work, or adds it to the list again.
    void beginAgain();
  }

  static void add(Work work) {
    Work before;
    do {
      before = LAST.get();
      work.nextPostponed(before);
    } while (!LAST.compareAndSet(before, work));
    Dispatcher.SHARED.awakeMonitor();
  }

  static boolean isEmpty() {
    return LAST.get() == null;
  }

  /// Begins all work in the list.
  static void begin() {
    Work work = isEmpty() ? null : LAST.getAndSet(null);
    while (work != null) {
      Work following = work.nextPostponed();
      work.nextPostponed(null);
      work.beginAgain();
      work = following;
    }
  }
}
