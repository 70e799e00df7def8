package dev.talma.store.internal.projection;

import java.time.Duration;

/// Decides how many events the next page of a [Projection] has, so that it takes about [#TIME].
///
/// @param single how long a page of one event takes; zero if that is not known. Code with a high
///   cost for each call gains nothing from small pages, so a page may take twice this time
record PageSize(int events, Duration single) {
  static final int MOST = 2_000;

  /// How long a page may hold its locks. This is real time.
  static final Duration TIME = Duration.ofMillis(250);

  static final PageSize FIRST = new PageSize(16, Duration.ZERO);

  /// After a failure, the events come one at a time, so that the failing event is alone.
  static final PageSize ONE = new PageSize(1, Duration.ZERO);

  /// {@return the size after a page with at least one event}
  PageSize after(long applied, Duration took) {
    Duration least = applied == 1 || took.compareTo(single) < 0 ? took : single;
    long count = Math.min(applied, events);
    long fitting =
        count * Math.max(TIME.toNanos(), 2 * least.toNanos()) / Math.max(1, took.toNanos());
    return new PageSize(Math.clamp(Math.min(fitting, Math.max(events, 2 * count)), 1, MOST), least);
  }

  /// {@return whether a page that has begun at a value of `System.nanoTime()` has to end}
  static boolean isOver(long begin) {
    return System.nanoTime() - begin > TIME.toNanos();
  }
}
