package dev.talma.durable;

import dev.talma.internal.support.Nanos;
import java.time.Duration;

/// How many retries of one type run at a time in one process. Work that has failed together, for
/// example at a full connection pool, thus comes back a few at a time before its attempts run out.
///
/// A last attempt starts only while fewer than `width` retries of its type are running. The attempt
/// before it starts while fewer than four times as many are running, and so on: by default 4, 16,
/// 64. A retry waits for its lane in the store, and first attempts never wait for a lane.
///
/// @param width the number of running retries that makes a last attempt wait; at least 1
/// @param maxWait how long a retry waits for its lane before it starts anyway; positive. This time
///   starts again whenever a retry of the type succeeds that has waited and got a place in its lane
/// @see dev.talma.ActorType#withRetryLanes(RetryLanes)
/// @see dev.talma.SystemSettings#withDefaultRetryLanes(boolean)
public record RetryLanes(int width, Duration maxWait) {
  private static final RetryLanes STANDARD = new RetryLanes(4, Duration.ofMinutes(1));

  /// Throws an exception if a value is out of range.
  public RetryLanes {
    long _ = Nanos.positive(maxWait, "The longest wait for a retry lane");
    if (width < 1) {
      throw new IllegalArgumentException(
          "The width of a retry lane must be at least 1, but is %d. To switch lanes off, use RetryLanes.off()"
              .formatted(width));
    }
  }

  /// {@return the default: a width of 4, and a wait of at most one minute}
  public static RetryLanes standard() {
    return STANDARD;
  }

  /// {@return lanes that are never full, so that each retry starts when its delay is over}
  public static RetryLanes off() {
    return new RetryLanes(Integer.MAX_VALUE, STANDARD.maxWait);
  }
}
