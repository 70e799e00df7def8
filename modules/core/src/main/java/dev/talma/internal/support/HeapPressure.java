package dev.talma.internal.support;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;

/// Tells whether the heap is nearly full of live objects. It only reads what the collector has
/// measured, and starts no collection.
///
/// A full collection measures exactly. A concurrent one also counts garbage that it has not yet
/// freed, so its result counts only if it repeats.
///
/// *Threading*: one thread at a time, except for [#mayBeTight()].
public final class HeapPressure {
  private static final double TIGHT = 0.8;

  /// Above this share, there is no time to wait for two further cycles.
  private static final double URGENT = 0.9;

  /// The result of a look.
  public enum State {
    ROOMY,
    /// The heap looks full, but there are not enough new measurements.
    UNSURE,
    TIGHT
  }

  /// The number of concurrent cycles at the first of the high readings; negative after a low one.
  private long highSince = -1;

  /// The number of full collections at the last [State#TIGHT].
  private long fullCollections;

  private double share;

  /// The lowest reading since the last [State#TIGHT]. It has the least garbage.
  private double lowest = 1;

  /// Whether the heap is nearly full, with its garbage. This is cheap, and loads no classes.
  public static boolean mayBeTight() {
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory() >= TIGHT * runtime.maxMemory();
  }

  /// {@return the state now} Each measurement leads to [State#TIGHT] at most once.
  public State look() {
    share = mayBeTight() ? usedAfterCollection() / (double) Runtime.getRuntime().maxMemory() : 0;
    if (share < TIGHT) {
      highSince = -1;
      lowest = 1;
      return State.ROOMY;
    }
    long full = runs("MarkSweepCompact", "PS MarkSweep", "G1 Old Generation");
    // G1 counts the two pauses of each cycle
    long cycles = runs("G1 Concurrent GC") / 2 + runs("ZGC Major Cycles", "Shenandoah Cycles");
    if (highSince < 0) {
      highSince = cycles;
    }
    lowest = full == fullCollections ? Math.min(lowest, share) : share;
    if (full == fullCollections && cycles - highSince < (share < URGENT ? 2 : 1)) {
      return State.UNSURE;
    }
    share = lowest;
    lowest = 1;
    fullCollections = full;
    highSince = cycles;
    return State.TIGHT;
  }

  /// {@return how much of the heap was in use at the last measurement, in percent}
  public long percent() {
    return Math.round(100 * share);
  }

  /// {@return as [#percent()], in bytes}
  public long used() {
    return Math.round(share * Runtime.getRuntime().maxMemory());
  }

  /// {@return how many collections there have been} Any thread may call this.
  public static long collections() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .mapToLong(GarbageCollectorMXBean::getCollectionCount)
        .sum();
  }

  /// {@return the bytes that the last collection has left, also a young one} Any thread may call this.
  public static long survivors() {
    long used = 0;
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      if (pool.getType() == MemoryType.HEAP) {
        boolean isOld = pool.getName().contains("Old") || pool.getName().contains("Tenured");
        MemoryUsage usage = isOld ? pool.getUsage() : pool.getCollectionUsage();
        used += usage == null ? 0 : usage.getUsed();
      }
    }
    return used;
  }

  private static long runs(String... collectors) {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .filter(each -> List.of(collectors).contains(each.getName()))
        .mapToLong(GarbageCollectorMXBean::getCollectionCount)
        .sum();
  }

  private static long usedAfterCollection() {
    long used = 0;
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      MemoryUsage usage = pool.getType() == MemoryType.HEAP ? pool.getCollectionUsage() : null;
      used += usage == null ? 0 : usage.getUsed();
    }
    return used;
  }
}
