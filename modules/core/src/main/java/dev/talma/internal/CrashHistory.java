package dev.talma.internal;

import dev.talma.Restart;
import dev.talma.internal.support.Nanos;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Decides whether and when an actor restarts: compares the crashes of one actor with the limit of
/// its [Restart], and chooses the delay.
///
/// The window of the limit measures only the time in which the actor runs. Between two runs, the
/// children stop and the delay passes. If the time between two runs counted, a short window would
/// never contain enough crashes to reach the limit.
final class CrashHistory {
  /// One entry for each crash within the window: the value of `ran` at that crash.
  private final ArrayDeque<Long> counted = new ArrayDeque<>();

  /// The total length of all runs up to the last crash, in nanoseconds.
  private long ran;

  /// The number of consecutive crashes without a long run between them. Determines the next delay.
  private int inARow;

  private long startedAt;

  /// The lowest id that a child of the present run can have. Children of former runs have lower
  /// ids.
  private long firstId;

  private boolean limitReached;

  /// Whether the next run begins only after a delay. It is set before the asker of the fatal
  /// message learns of the crash, so a router never gives the asker's next message to this actor.
  private volatile boolean isDelayed;

  /// The cause of the last crash, until the start code succeeds again. Every thread may read it.
  volatile @Nullable Throwable lastCause;

  private boolean isStarting;

  /// Called after the start code. {@return true for the first call in a run}
  boolean started() {
    if (!isStarting) {
      return false;
    }
    isStarting = false;
    lastCause = null;
    return true;
  }

  /// Called when a run begins.
  void runBegins(LocalSystem system) {
    startedAt = system.time().nanoTime();
    firstId = system.nextId();
    isStarting = true;
    isDelayed = false;
  }

  boolean isFromFormerRun(ActorCell<?> child) {
    return child.id < firstId;
  }

  /// Every thread may call this method.
  boolean isDelayed() {
    return isDelayed;
  }

  boolean hasCrashed() {
    return inARow > 0;
  }

  boolean isLimitReached() {
    return limitReached;
  }

  /// Called for a crash that counts neither for the limit nor for the delay.
  void interrupted(long now) {
    ran += now - startedAt;
  }

  /// {@return how long to wait before the restart, or empty if the limit is reached}
  ///
  /// @param policy the actor's supervision
  /// @param now the time of the crash, in nanoseconds of the system's time source
  /// @param random the source of the random part of the delay
  Optional<Duration> crashed(Restart policy, long now, RandomGenerator random) {
    long lastRun = now - startedAt;
    ran += lastRun;
    if (lastRun >= Nanos.of(policy.backoff().forgetAfter())) {
      inARow = 0;
    }
    if (policy.limit().isPresent()) {
      policy
          .window()
          .ifPresent(
              window -> {
                while (!counted.isEmpty() && ran - counted.peek() > Nanos.of(window)) {
                  counted.poll();
                }
              });
      if (counted.size() >= policy.limit().getAsInt()) {
        limitReached = true;
        return Optional.empty();
      }
      counted.add(ran);
    }
    Duration delay = policy.backoff().delay(inARow++, random);
    isDelayed = delay.isPositive();
    return Optional.of(delay);
  }
}
