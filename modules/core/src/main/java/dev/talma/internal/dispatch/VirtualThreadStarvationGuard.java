package dev.talma.internal.dispatch;

import dev.talma.internal.support.SharedThread;
import dev.talma.internal.support.StackReserve;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.RecursiveAction;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Keeps busy actors from starving the virtual threads that wait in the queues of the carriers.
///
/// The JDK's scheduler is a `ForkJoinPool`. A carrier reads one queue until that queue is empty, which a
/// thread that yields prevents. So no yield reaches an *outsider*: a virtual thread that a socket, a
/// timer or a platform thread has woken. This class puts a task into the carrier's own queue, and
/// that task runs the outsiders. It uses only the public API of the pool. With another scheduler, it
/// does nothing, and the probe of the [CarrierStarvationDetector] remains.
///
/// *Threading*: any thread.
final class VirtualThreadStarvationGuard {
  private static final String CARRIER = "jdk.internal.misc.CarrierThread";

  /// A carrier with a longer queue takes no thread from another carrier.
  private static final int MAX_OWN = 256;

  private static final long RETRY_NANOS = 1_000_000_000;

  /// The queued admissions of [#admitFromOutside], which are no waiting threads.
  private final AtomicInteger fromOutside = new AtomicInteger();

  private volatile @Nullable ForkJoinPool pool;

  /// The number of tasks in the queue of the carrier that has run the last admission, apart from the
  /// one that runs next.
  private volatile int lastQueueLength;

  /// The number of tasks that the carriers had taken at the last admission from outside.
  private long takenBefore;

  private long lastFromOutside = System.nanoTime();

  VirtualThreadStarvationGuard() {}

  /// For tests.
  VirtualThreadStarvationGuard(ForkJoinPool pool) {
    this.pool = pool;
  }

  /// Finds the pool. Called when a virtual thread has just started, so that a carrier exists.
  void locate() {
    ThreadGroup root = Thread.currentThread().getThreadGroup();
    while (root.getParent() != null) {
      root = root.getParent();
    }
    Thread[] threads = new Thread[2 * root.activeCount()];
    for (int i = root.enumerate(threads) - 1; i >= 0; i--) {
      if (threads[i] instanceof ForkJoinWorkerThread it
          && it.getClass().getName().equals(CARRIER)) {
        pool = it.getPool();
      }
    }
  }

  boolean areKnown() {
    return pool != null;
  }

  boolean isAnyCarrierActive() {
    ForkJoinPool known = pool;
    return known != null && known.getActiveThreadCount() > 0;
  }

  /// Whether a virtual thread may be waiting for a carrier.
  boolean haveThreads() {
    ForkJoinPool known = pool;
    if (known == null) {
      return true;
    }
    return (known.hasQueuedSubmissions() || known.getQueuedTaskCount() > 0)
        && (fromOutside.get() == 0 || threads() > 0);
  }

  /// {@return about how many virtual threads wait for a carrier; `Long.MAX_VALUE` if that is unknown}
  long threads() {
    ForkJoinPool known = pool;
    return known == null
        ? Long.MAX_VALUE
        : Math.max(
            0, known.getQueuedSubmissionCount() + known.getQueuedTaskCount() - fromOutside.get());
  }

  /// {@return about how many virtual threads wait for each carrier; at least 1}
  ///
  /// @param ignored the number of queued tasks that do not count
  long threadsPerCarrier(long ignored) {
    ForkJoinPool known = pool;
    return known == null ? 1 : Math.max(1, (threads() - ignored) / known.getParallelism());
  }

  /// {@return about how many other tasks wait on the carrier of a thread that has just continued after
  /// a yield} A virtual thread cannot read the queue of its carrier, so this is what the last admission
  /// has seen. A busy thread often queues one directly before itself. Otherwise, the number may be that
  /// of another carrier.
  int lastQueueLength() {
    return lastQueueLength;
  }

  /// Lets the outsiders run when the calling virtual thread next yields or parks.
  ///
  /// @param pending counts the admission while it is queued
  void admitOutsiders(AtomicInteger pending) {
    StackReserve.require(2);
    ForkJoinPool known = pool;
    if (known != null && known.hasQueuedSubmissions()) {
      submit(known, /* steals= */ false, pending);
    }
  }

  /// As [#admitOutsiders], and also one thread from the queue of another carrier, which may be in a long
  /// computation.
  void admitAndSteal(@Nullable AtomicInteger pending) {
    StackReserve.require(2);
    ForkJoinPool known = pool;
    if (known != null) {
      submit(known, /* steals= */ true, pending);
    }
  }

  /// Lets the outsiders run although no actor has a carrier. Each carrier may be reading a queue that a
  /// platform thread never lets become empty, and then no carrier reads the other queues. The pool
  /// chooses a queue by the submitting thread. So each call submits from a new thread, and after a
  /// few calls an admission is in a queue that a carrier reads. Only the [BlockedWorkerMonitor]
  /// calls this.
  ///
  /// While the pool's count of steals stands still, the carriers probably take no tasks at all. But the
  /// pool does not promise when it counts, so this method still tries once a second.
  void admitFromOutside(long now) {
    ForkJoinPool known = pool;
    if (known == null
        || (known.getStealCount() == takenBefore && now - lastFromOutside < RETRY_NANOS)) {
      return;
    }
    takenBefore = known.getStealCount();
    lastFromOutside = now;
    if (known.hasQueuedSubmissions()) {
      new SharedThread("talma-admission", () -> submit(known, /* steals= */ false, fromOutside))
          .start();
    }
  }

  private void submit(ForkJoinPool pool, boolean steals, @Nullable AtomicInteger pending) {
    count(pending, 1);
    try {
      pool.execute(new Admission(steals, pending));
    } catch (OutOfMemoryError | RejectedExecutionException _) {
      count(pending, -1); // the next slice tries again
    }
  }

  private static void count(@Nullable AtomicInteger pending, int change) {
    if (pending != null) {
      pending.addAndGet(change);
    }
  }

  /// Runs on a carrier, between two virtual threads.
  ///
  /// While the carrier has threads of its own, one [long turn][CarrierFairShare#LONG_TURN_NANOS]
  /// ends the admission, and voids the admissions that are already queued. Suppose that 16 busy
  /// loops have each queued an admission, and that logins hash for 20 ms. A woken actor behind
  /// these loops waits for one hash, and not for 16.
  private final class Admission extends RecursiveAction {
    private static final long serialVersionUID = 1L;

    /// The last long turn that an admission has given to a thread on each carrier.
    private static final ThreadLocal<@Nullable Turn> LONG_TURN = new ThreadLocal<>();

    private record Turn(long end, long length) {}

    private final boolean steals;
    private final long queued = System.nanoTime();

    /// Counts this admission until it leaves its queue.
    private final @Nullable AtomicInteger pending;

    Admission(boolean steals, @Nullable AtomicInteger pending) {
      this.steals = steals;
      this.pending = pending;
    }

    @Override
    protected void compute() {
      leaveQueue();
      if (!isVoid()) {
        admit();
      }
      lastQueueLength = Math.max(0, getQueuedTaskCount() - 1);
    }

    private void admit() {
      for (int left = getPool().getQueuedSubmissionCount(); left > 0; left--) {
        if (runsLong(pollSubmission()) && getQueuedTaskCount() > 0) {
          return;
        }
      }
      if (steals && getQueuedTaskCount() <= MAX_OWN) {
        boolean _ = runsLong(steal());
      }
    }

    private void leaveQueue() {
      count(pending, -1);
    }

    /// The threads that have waited for a long turn come before the next one, for as long as that turn
    /// has lasted.
    private boolean isVoid() {
      Turn last = LONG_TURN.get();
      return last != null
          && queued - last.end < 0
          && System.nanoTime() - last.end < last.length
          && getQueuedTaskCount() > 0;
    }

    /// `pollTask` steals only for an empty queue, so the own tasks leave that queue for a moment.
    private static @Nullable ForkJoinTask<?> steal() {
      var own = new ForkJoinTask<?>[getQueuedTaskCount()];
      for (int i = 0; i < own.length; i++) {
        own[i] = pollNextLocalTask();
      }
      try {
        return pollTask();
      } finally {
        for (ForkJoinTask<?> each : own) {
          if (each != null) {
            var _ = each.fork();
          }
        }
      }
    }

    /// Runs a task. {@return whether its turn was long} Another admission is dropped, because this one
    /// does its work.
    private static boolean runsLong(@Nullable ForkJoinTask<?> task) {
      if (task instanceof Admission other) {
        other.leaveQueue();
        return false;
      }
      if (task == null) {
        return false;
      }
      long began = System.nanoTime();
      task.quietlyInvoke();
      long end = System.nanoTime();
      boolean isLong = end - began > CarrierFairShare.LONG_TURN_NANOS;
      if (isLong) {
        LONG_TURN.set(new Turn(end, Math.min(end - began, CarrierFairShare.LONGEST_KEPT_NANOS)));
      }
      return isLong;
    }
  }
}
