package dev.talma.otp;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Warns when the caller of a stream waits for its source although results are ready, as with a
/// queue that has become quiet. A read may never return, so another thread looks once a second.
///
/// *Threading*: the caller of the stream calls [#reading()] and [#returned()].
final class BlockedSourceCheck {
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Executor LATER =
      CompletableFuture.delayedExecutor(
          INTERVAL.toNanos(), TimeUnit.NANOSECONDS, Thread::startVirtualThread);

  private final BooleanSupplier hasResults;
  private final Class<?> work;
  private final AtomicBoolean isLookScheduled = new AtomicBoolean();

  /// Identifies the current read; null between two reads.
  private volatile @Nullable Object read;

  /// @param work the class of the stream's function, which tells the user where the stream is made
  BlockedSourceCheck(BooleanSupplier hasResults, Class<?> work) {
    this.hasResults = hasResults;
    this.work = work;
  }

  void reading() {
    read = new Object();
    scheduleLook(null);
  }

  void returned() {
    read = null;
  }

  /// @param holdingBack the read that holds results back now, if there is one
  private void scheduleLook(@Nullable Object holdingBack) {
    if (isLookScheduled.compareAndSet(false, true)) {
      LATER.execute(() -> look(holdingBack));
    }
  }

  private void look(@Nullable Object heldBack) {
    if (heldBack != null && heldBack == read) {
      ServerLog.sourceHoldsResultsBack(work); // no further look is scheduled for this stream
      return;
    }
    isLookScheduled.set(false); // before `read` is looked at, so a new read schedules its own look
    Object current = read;
    if (current != null) {
      scheduleLook(hasResults.getAsBoolean() ? current : null);
    }
  }
}
