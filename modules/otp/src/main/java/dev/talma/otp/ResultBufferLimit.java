package dev.talma.otp;

import java.lang.ref.WeakReference;
import java.time.Duration;

/// Bounds the results that an ordered stream keeps behind a slow item. Only the heap sets the bound,
/// because the slow item may wait for a much later one.
///
/// *Threading*: the reader of the stream.
final class ResultBufferLimit {
  /// Above this part of the heap, a collection is a reason to measure.
  private static final double SUSPECT = 0.5;

  /// The results may fill the heap up to this part.
  private static final double FULL = 0.85;

  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

  /// The next collection clears this reference.
  private WeakReference<Object> collection = new WeakReference<>(new Object());

  private double least = used();
  private long most = Long.MAX_VALUE;
  private Duration pause = FIRST_PAUSE;

  private static double used() {
    Runtime heap = Runtime.getRuntime();
    return (double) (heap.totalMemory() - heap.freeMemory()) / heap.maxMemory();
  }

  /// Whether a further item may start while so many results wait.
  boolean allows(int results) {
    if (most == Long.MAX_VALUE && collection.refersTo(null)) {
      collection = new WeakReference<>(new Object());
      double now = used();
      least = Math.min(least, now);
      if (now > SUSPECT && now - least > (1 - least) / 4) {
        most = results;
      }
    }
    return results < most;
  }

  /// {@return how long the stream waits for its slow item before it calls [#measure]}
  Duration pause() {
    return pause;
  }

  /// Raises the bound by at least one result. A stream that waits causes no collection, so only an
  /// explicit one tells its results from garbage.
  void measure(int results) {
    System.gc();
    double now = used();
    most = now < SUSPECT ? Long.MAX_VALUE : Math.max(results + 1, (long) (results * FULL / now));
    pause = most > results + 1L ? FIRST_PAUSE : pause.multipliedBy(2);
  }
}
