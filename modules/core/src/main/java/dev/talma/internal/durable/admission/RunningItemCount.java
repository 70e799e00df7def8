package dev.talma.internal.durable.admission;

import java.util.concurrent.atomic.AtomicInteger;

/// Counts a group of running items, and remembers how many of them a reading of the heap has measured.
///
/// *Threading*: under the lock of the [ConcurrencyLimiter]; any thread may read [#inCode].
final class RunningItemCount {
  /// After this time in its code, an item is taken to have its memory.
  private static final long SETTLE_NANOS = 250_000_000;

  /// How many items have a permit.
  int permits;

  /// How many of these have woken, and so have begun their code.
  final AtomicInteger inCode = new AtomicInteger();

  // The lowest values of inCode in the last period and in the present one, and the begin of that.
  private int before;
  private int latest;
  private long sampled;

  /// A sample expires in real time. Otherwise, a test clock that moves in large increments would
  /// expire each one.
  private long expiry;

  // The last collection, and the items that it has measured.
  private long collection;
  private int atCollection;

  // What the heap held before the present items: alive, and since the last collection.
  private long base;
  private long garbage;

  void add(int morePermits, int begun) {
    permits += morePermits;
    latest = Math.min(latest, inCode.addAndGet(begun));
  }

  /// {@return how many items of the group may have a permit}
  int limit(AdmissionControl.Reading reading) {
    if (sampled == 0 || reading.time() - sampled > SETTLE_NANOS) {
      long realTime = System.nanoTime();
      before = realTime - expiry > 0 ? 0 : latest;
      expiry = realTime + 4 * SETTLE_NANOS;
      latest = inCode.get();
      sampled = reading.time();
    }
    int measured = Math.min(before, latest);
    if (reading.collections() != collection) {
      collection = reading.collections();
      atCollection = measured;
      garbage = 0;
    }
    long alive = reading.collected().used();
    base = Math.clamp(base, alive - permits * HeapCapacity.UNKNOWN_BYTES, alive);
    garbage = permits == 0 && reading.now().types() == 1 ? reading.now().used() - alive : garbage;
    return Math.max(
        reading.now().less(garbage).running(measured, base),
        reading.collected().running(atCollection, base));
  }
}
