package dev.talma.internal.dispatch;

import dev.talma.internal.support.StackReserve;
import dev.talma.internal.support.VirtualThreads;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Finds out whether a virtual thread that is woken from outside gets a carrier thread. A carrier
/// prefers the threads that it has woken itself, so busy loops can keep all others waiting for ever.
///
/// While threads wait, the next actor after each look of the [BlockedWorkerMonitor]
/// [admits][VirtualThreadStarvationGuard] them. That covers actors that wake each other, and so
/// never use up a [TimeSlice].
///
/// The monitor also starts an empty virtual thread, the *probe*. While the probe is late, the monitor
/// admits the waiting threads itself. With an unknown scheduler, actors wait for the probe between two
/// messages instead. If that does not help, the carriers compute.
///
/// With the JDK's scheduler, no actor waits for the probe. The probe may be in a queue that no carrier
/// reads, and the actor that waits for it would admit nobody.
///
/// *Threading*: the monitor calls [#look]; any thread may call [#giveWay] and [#waitingProbes].
final class CarrierStarvationDetector {
  private static final long PERIOD_NANOS = 10_000_000;

  /// With known queues, a late probe mostly stands behind a burst of threads, which needs no help.
  private static final long LATE_IN_KNOWN_QUEUES_NANOS = 100_000_000;

  /// A full heap can lose a probe. So a late probe is replaced after this time.
  private static final long REPLACE_NANOS = 1_000_000_000;

  /// After so many replaced probes in a row, the listener is told.
  private static final int REPORT_AT = 3;

  final VirtualThreadStarvationGuard queues = new VirtualThreadStarvationGuard();

  /// Whether the next actor has to call [#giveWay].
  volatile boolean isWanted;

  /// The probe while actors have to wait for it; otherwise null.
  private volatile @Nullable CountDownLatch late;

  /// Takes the seconds for which no probe has run, and 0 when one runs again.
  volatile java.util.function.IntConsumer listener = _ -> {};

  private volatile CountDownLatch probe = new CountDownLatch(0);
  private long began = System.nanoTime();
  private long lastAdmission = began;
  private int replaced;
  private boolean hasProbed;
  private boolean hasSearched;

  /// {@return whether virtual threads wait or run}
  boolean look(long now) {
    if (!hasSearched && hasProbed) {
      queues.locate();
      hasSearched = queues.areKnown() || probe.getCount() == 0;
    }
    // These come before the next probe starts. Otherwise the probe would keep the monitor awake.
    boolean isActive = queues.isAnyCarrierActive();
    boolean waits = queues.areKnown() && queues.haveThreads();
    waits |= isProbeLate(now);
    if (waits != isWanted) {
      isWanted = waits;
    }
    if (now - began > LATE_IN_KNOWN_QUEUES_NANOS && now - lastAdmission > PERIOD_NANOS) {
      lastAdmission = now;
      queues.admitFromOutside(now);
    }
    return waits || isActive;
  }

  private boolean isProbeLate(long now) {
    if (now - began < PERIOD_NANOS) {
      return late != null;
    }
    boolean isLate = probe.getCount() > 0;
    late = isLate && !queues.areKnown() ? probe : null;
    if (!isLate || now - began > REPLACE_NANOS) {
      int before = replaced;
      probe.countDown();
      var next = new CountDownLatch(1);
      VirtualThreads.virtual("talma-probe", null, next::countDown).start();
      probe = next;
      hasProbed = true;
      began = now;
      replaced = isLate ? before + 1 : 0;
      if (Math.max(before, replaced) >= REPORT_AT) {
        listener.accept(replaced);
      }
    }
    return isLate;
  }

  /// {@return 1 if the probe waits for a carrier; otherwise 0}
  long waitingProbes() {
    return probe.getCount();
  }

  /// Lets the waiting actors go on, because the monitor ends.
  void release() {
    CountDownLatch awaited = late;
    if (awaited != null) {
      awaited.countDown();
    }
  }

  /// @param pending counts an admission while it is queued; null if the caller needs no count
  void giveWay(@Nullable AtomicInteger pending) {
    CountDownLatch awaited = late;
    if (awaited == null) {
      isWanted = false;
      queues.admitAndSteal(pending);
    } else {
      StackReserve.require(2);
      try {
        awaited.await();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
