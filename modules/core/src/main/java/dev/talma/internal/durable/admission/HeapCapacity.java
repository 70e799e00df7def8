package dev.talma.internal.durable.admission;

/// Decides how much stored work of one type fits beside what the heap holds. No number is a fixed
/// cap: work that waits for another service grows as long as the heap has free memory.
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

  /// The reserve for the collector and for callers is this fraction of the heap, up to a maximum.
  private static final int RESERVE_DIVISOR = 8;

  private static final long MAX_RESERVE_BYTES = 256L << 20;

  /// Running work leaves two fifths of what was free when it began, and at least 1/25 of the heap.
  private static final int FIFTHS_LEFT_FREE = 2;

  private static final int MIN_FREE_DIVISOR = 25;

  /// Of the further items that fit, only this fraction begins before the next measurement.
  private static final int STAGE_DIVISOR = 2;

  /// From one measurement to the next, the number of measured items is multiplied by at most this
  /// factor. The items that would fit at [#UNKNOWN_BYTES] each come on top.
  private static final long MAX_GROWTH_FACTOR = 4;

  /// Beyond its share of the heap, the work grows only while each item has so many free bytes.
  private static final long MIN_FREE_BYTES_PER_ITEM = 4 * SMALLEST_BYTES;

  /// Actors whose work has not begun may take this fraction of the spare bytes, or the second
  /// fraction of the free bytes if that is more.
  private static final int PENDING_SPARE_DIVISOR = 4;

  private static final int PENDING_FREE_DIVISOR = 16;

  /// No sender starts if senders hold more than this fraction of the heap, and less than it is
  /// free.
  private static final int SENDERS_DIVISOR = 4;

  /// The stored messages in memory may take this fraction of the heap, up to a maximum.
  private static final int MESSAGES_DIVISOR = 16;

  private static final long MAX_MESSAGE_KILOBYTES = 50_000;
  private static final int BYTES_PER_KILOBYTE = 1_000;

  /// So many actors load at a time for one source. More would only delay the commits of callers.
  static final int MAX_STARTING = 500;

  /// A start is slow if it takes this time longer than a multiple of the fastest start.
  private static final long SLOW_NANOS = 200_000_000;

  private static final int SLOW_FACTOR = 2;

  /// {@return the capacity without some bytes of garbage}
  HeapCapacity less(long garbage) {
    return new HeapCapacity(heap, used - garbage, types);
  }

  private long free() {
    return heap - used;
  }

  /// {@return the bytes above a reserve for the collector and for callers; negative without it}
  private long spare() {
    return (free() - Math.min(heap / RESERVE_DIVISOR, MAX_RESERVE_BYTES)) / types;
  }

  /// {@return how many items may be in the code of the program}
  ///
  /// The work may take 60 % of what was free when it began. For example, 100 items run, and the
  /// heap has grown by 20 MB. So an item takes at most 200 kB, and 100 MB of free memory hold 500
  /// more. Half of them begin before the next measurement. Beyond that share, the number grows only
  /// slowly, and only while it is small: other data may have grown.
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
            + (free() - Math.max((heap - base) / 5 * FIFTHS_LEFT_FREE, heap / MIN_FREE_DIVISOR))
                / types
                / each
                / (measured == 0 ? 1 : STAGE_DIVISOR);
    long tight =
        Math.min(
            free() / MIN_FREE_BYTES_PER_ITEM,
            measured + Math.floorDiv(spare() + UNKNOWN_BYTES / 2, UNKNOWN_BYTES));
    return Math.clamp(
        Math.max(Math.min(roomy, MAX_GROWTH_FACTOR * measured + free() / UNKNOWN_BYTES), tight),
        FEW,
        Integer.MAX_VALUE);
  }

  /// {@return how many actors may be in memory whose work has not begun}
  ///
  /// @param size the bytes of one such actor
  int pending(long size) {
    return Math.clamp(
        Math.max(spare() / PENDING_SPARE_DIVISOR, free() / PENDING_FREE_DIVISOR / types) / size,
        1,
        Integer.MAX_VALUE);
  }

  /// {@return how many actors may be loading for one source}
  ///
  /// @param waiting how many actors have loaded, and wait for a permit
  /// @param held the bytes of the actors that stay in memory for their unconfirmed messages. The more
  ///   these are, the fewer senders start, and at last none
  /// @param hasQueue whether an actor that does not fit into the heap is passivated again, as a
  ///   queued workflow does
  int starting(long size, int waiting, long held, boolean hasQueue) {
    if (held > heap / SENDERS_DIVISOR && free() < heap / SENDERS_DIVISOR) {
      return 0;
    }
    double share = (double) BYTES_PER_KILOBYTE * messages(heap) / Math.max(1, held);
    int most = Math.clamp(Math.round(FEW * share * share), 1, MAX_STARTING);
    return Math.min(
        most, Math.max(pending(size) - waiting, hasQueue ? Math.min(FEW, pending(size)) : 0));
  }

  /// {@return how many actors of a source may load next, by the time of one start} A slow start has
  /// waited for the store or a processor, where callers wait, too.
  ///
  /// @param width the last result
  /// @param fastest the time of the fastest start, in nanoseconds
  static int paced(int width, long took, long fastest) {
    return Math.clamp(
        width + (took > SLOW_NANOS + SLOW_FACTOR * fastest ? -1L : 1L), FEW, MAX_STARTING);
  }

  /// {@return how many kilobytes of stored messages all senders keep in memory}
  public static long messages(long heap) {
    return Math.min(MAX_MESSAGE_KILOBYTES, heap / MESSAGES_DIVISOR / BYTES_PER_KILOBYTE);
  }
}
