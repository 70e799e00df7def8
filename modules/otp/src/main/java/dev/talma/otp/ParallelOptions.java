package dev.talma.otp;

import dev.talma.plumbing.SafeToString;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/// How [Task#parallelMap] and [Task#asyncStream] process many items.
///
/// {@snippet :
/// var options = ParallelOptions.limit(2).withTimeout(Duration.ofSeconds(5));
/// }
///
/// *Defaults*: no timeout, results in the order of the items.
public final class ParallelOptions {
  private final int limit;
  private final Optional<Duration> timeout;
  private final boolean ordered;
  private final Optional<Boolean> isReadByCaller;

  private ParallelOptions(
      int limit, Optional<Duration> timeout, boolean ordered, Optional<Boolean> isReadByCaller) {
    this.isReadByCaller = isReadByCaller;
    this.limit = limit;
    this.timeout = timeout;
    this.ordered = ordered;
  }

  /// {@return options with a limit}
  ///
  /// @param limit how many items are processed at the same time; at least 1
  /// @throws IllegalArgumentException if the limit is below 1
  public static ParallelOptions limit(int limit) {
    if (limit < 1) {
      throw new IllegalArgumentException("The limit must be at least 1, but is " + limit);
    }
    return new ParallelOptions(limit, Optional.empty(), /* ordered= */ true, Optional.empty());
  }

  /// {@return these options with a timeout for each item} An item that takes longer is cancelled,
  /// and fails with a [TimeoutException][java.util.concurrent.TimeoutException]. By default, there
  /// is no timeout. A second call replaces the first.
  ///
  /// @param value the longest time for one item; positive
  /// @throws IllegalArgumentException if the time is not positive
  public ParallelOptions withTimeout(Duration value) {
    if (!Objects.requireNonNull(value, "timeout").isPositive()) {
      throw new IllegalArgumentException(
          "The timeout must be positive, but is " + SafeToString.of(value));
    }
    return new ParallelOptions(limit, Optional.of(value), ordered, isReadByCaller);
  }

  /// {@return these options without an order: the caller gets each result as soon as its task has
  /// ended} So a slow item does not delay the results of later items. By default, the results come
  /// in the order of the items.
  public ParallelOptions withoutOrder() {
    return new ParallelOptions(limit, timeout, /* ordered= */ false, isReadByCaller);
  }

  /// {@return these options with a choice of the thread that reads the items of a stream} By
  /// default, the caller's thread reads them, so the iterator has the caller's transaction and
  /// thread-local values. While that thread waits for an item, it hands out no result. A stream
  /// [without order][#withoutOrder()] logs a warning if results wait for more than a second in this
  /// way, unless this method was called. A second call replaces the first.
  ///
  /// @param value false if the iterator may block for long, as a queue does, and works in any thread.
  ///   Another thread then waits for the items, and finished results do not wait for them
  public ParallelOptions withItemsReadByCaller(boolean value) {
    return new ParallelOptions(limit, timeout, ordered, Optional.of(value));
  }

  Optional<Boolean> isReadByCaller() {
    return isReadByCaller;
  }

  /// {@return how many items are processed at the same time}
  public int limit() {
    return limit;
  }

  /// {@return the longest time for one item; empty if there is no limit}
  public Optional<Duration> timeout() {
    return timeout;
  }

  /// {@return whether the results have the order of the items}
  public boolean isOrdered() {
    return ordered;
  }

  /// {@return the options, for logs}
  @Override
  public String toString() {
    return "ParallelOptions[limit="
        + limit
        + timeout.map(value -> ", timeout=" + value).orElse("")
        + (ordered ? "]" : ", without order]");
  }
}
