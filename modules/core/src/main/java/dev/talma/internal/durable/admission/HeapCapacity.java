package dev.talma.internal.durable.admission;

/// Decides how much stored work of one type fits beside what the heap holds. No number is a fixed
/// cap: work that waits for another service grows as long as the heap has room.
///
/// @param heap the greatest size of the heap, in bytes
/// @param used how many bytes are in use
/// @param types how many types have stored work now. Each gets the same part of the free memory
public record HeapCapacity(long heap, long used, int types) {
  /// So many items of each type may always run.
  static final int FEW = 4;

  /// What an item is assumed to take before anything is known.
  static final long UNKNOWN_BYTES = 4L << 20;

  private static final long SMALLEST_BYTES = 32L << 10;

  /// So many actors load at a time for one source. More would only delay the commits of callers.
  static final int MOST_STARTING = 500;

  private static final long SLOW_NANOS = 200_000_000;

  /// {@return the capacity without some bytes of garbage}
  HeapCapacity less(long garbage) {
    return new HeapCapacity(heap, used - garbage, types);
  }

  private long free() {
    return heap - used;
  }

  /// {@return the bytes above a reserve for the collector and for callers; negative without it}
  private long spare() {
    return (free() - Math.min(heap / 8, 256L << 20)) / types;
  }

  /// {@return how many items may be in the code of the program}
  ///
  /// The work may take 60 % of what was free when it began. For example, 100 items run, and the heap has
  /// grown by 20 MB. So an item takes at most 200 kB, and 100 MB of room hold 500 more. Half of them begin before the next
  /// measurement. Beyond that
  /// share, the number grows only slowly, and only while it is small: other data may have grown.
  ///
  /// @param measured how many items were in that code for a while when `used` was measured
  /// @param base how many bytes were in use without the items
  int running(int measured, long base) {
    long each =
        measured == 0
            ? UNKNOWN_BYTES
            : Math.clamp((used - base) / measured, SMALLEST_BYTES, UNKNOWN_BYTES);
    long roomy =
        measured
            + (free() - Math.max((heap - base) / 5 * 2, heap / 25))
                / types
                / each
                / (measured == 0 ? 1 : 2);
    long tight =
        Math.min(
            free() / (4 * SMALLEST_BYTES),
            measured + Math.floorDiv(spare() + UNKNOWN_BYTES / 2, UNKNOWN_BYTES));
    return Math.clamp(
        Math.max(Math.min(roomy, 4L * measured + free() / UNKNOWN_BYTES), tight),
        FEW,
        Integer.MAX_VALUE);
  }

  /// {@return how many actors may be in memory whose work has not begun}
  ///
  /// @param size the bytes of one such actor
  int pending(long size) {
    return Math.clamp(Math.max(spare() / 4, free() / 16 / types) / size, 1, Integer.MAX_VALUE);
  }

  /// {@return how many actors may be loading for one source}
  ///
  /// @param waiting how many actors have loaded, and wait for a permit
  /// @param held the bytes of the actors that stay in memory for their unconfirmed messages. The more
  ///   these are, the fewer senders start, and at last none
  /// @param hasQueue whether an actor without room leaves again, as a queued workflow does
  int starting(long size, int waiting, long held, boolean hasQueue) {
    if (held > heap / 4 && free() < heap / 4) {
      return 0;
    }
    double share = 1_000.0 * messages(heap) / Math.max(1, held);
    int most = Math.clamp(Math.round(FEW * share * share), 1, MOST_STARTING);
    return Math.min(
        most, Math.max(pending(size) - waiting, hasQueue ? Math.min(FEW, pending(size)) : 0));
  }

  /// {@return how many actors of a source may load next, by the time of one start} A slow start has
  /// waited for the store or a processor, where callers wait, too.
  ///
  /// @param width the last result
  /// @param fastest the time of the fastest start, in nanoseconds
  static int paced(int width, long took, long fastest) {
    return Math.clamp(width + (took > SLOW_NANOS + 2 * fastest ? -1L : 1L), FEW, MOST_STARTING);
  }

  /// {@return how many kilobytes of stored messages all senders keep in memory}
  public static long messages(long heap) {
    return Math.min(50_000, heap / 16 / 1_000);
  }
}
