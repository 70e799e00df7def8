package dev.talma.durable.overload;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.cluster.Cluster;
import dev.talma.internal.StoreActivity;
import dev.talma.internal.dispatch.DispatcherActivity;
import dev.talma.spi.TimeSource;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import jdk.management.VirtualThreadSchedulerMXBean;

/// Waits until the systems of one clock are at rest: the queues of their stores, of the dispatcher and of
/// the JDK's virtual threads are empty, and no message is on its way between nodes. A virtual thread
/// that waits for a socket counts as resting.
final class RestDetector {
  private static final Duration LOST_AFTER = Duration.ofSeconds(1);

  private final VirtualThreadSchedulerMXBean scheduler =
      ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
  private final TimeSource clock;
  private final LongSupplier progress;
  private final Supplier<List<? extends Cluster>> nodes;
  private Activity atLastRest = new Activity(-1, List.of(), 0, 0);
  private boolean toleratesLosses;
  private long lost;
  private long lastMissing;
  private long missingSince;

  /// Changes whenever a system uses the clock, calls its store, or talks to another node.
  private record Activity(long progress, List<OptionalLong> stores, long sent, long received) {}

  /// @param progress changes when the clock is used
  RestDetector(TimeSource clock, LongSupplier progress, Supplier<List<? extends Cluster>> nodes) {
    this.clock = clock;
    this.progress = progress;
    this.nodes = nodes;
  }

  /// For tests in which nodes crash or leave.
  RestDetector toleratingLosses() {
    toleratesLosses = true;
    return this;
  }

  void await() {
    for (Activity seen = awaitEmptyQueues(); !seen.equals(atLastRest); seen = awaitEmptyQueues()) {
      atLastRest = seen;
      awaitUnblockedThreads();
    }
  }

  /// Work can pass from one queue to another during a check. So the activity has to be the same before
  /// and after the check.
  private Activity awaitEmptyQueues() {
    for (int looks = 1; ; looks++) {
      Activity before = activity();
      if (before.stores.stream().allMatch(OptionalLong::isPresent)
          && haveArrived(before.sent - before.received)
          && isSchedulerIdle()
          && DispatcherActivity.isIdle()
          && isSchedulerIdle()
          && before.equals(activity())) {
        return before;
      }
      pause(looks);
    }
  }

  private Activity activity() {
    List<? extends Cluster> members = nodes.get();
    return new Activity(
        progress.getAsLong(),
        StoreActivity.stamps(clock),
        members.stream().mapToLong(it -> it.clusterCounters().sent()).sum(),
        members.stream().mapToLong(it -> it.clusterCounters().received()).sum());
  }

  /// No counter shows which messages a crashed node has taken with it. So if losses are tolerated, a
  /// difference that stays for a second counts as lost.
  private boolean haveArrived(long missing) {
    if (missing != lastMissing) {
      lastMissing = missing;
      missingSince = System.nanoTime();
    } else if (toleratesLosses && System.nanoTime() - missingSince > LOST_AFTER.toNanos()) {
      lost = missing;
    }
    return missing == 0 || missing == lost;
  }

  private boolean isSchedulerIdle() {
    return scheduler.getQueuedVirtualThreadCount() == 0
        && scheduler.getMountedVirtualThreadCount() == 0;
  }

  /// When a monitor becomes free, the next virtual thread reaches the scheduler through a queue of the
  /// JDK that no counter shows. So this method sends a thread through that queue, and waits for it.
  private static void awaitUnblockedThreads() {
    var monitor = new Object();
    var passed = new CompletableFuture<Boolean>();
    synchronized (monitor) {
      Thread marker =
          Thread.startVirtualThread(() -> {
            synchronized (monitor) {
              passed.complete(true);
            }
          });
      while (marker.getState() != Thread.State.BLOCKED) {
        pause(1);
      }
    }
    boolean _ = passed.join();
  }

  /// The pauses grow to 2 ms, so that a long wait takes no processor time from the systems.
  private static void pause(int looks) {
    LockSupport.parkNanos(20_000L * Math.min(looks, 100));
    assertFalse(Thread.currentThread().isInterrupted(), "interrupted while the system was busy");
  }
}
