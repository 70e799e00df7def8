package dev.talma.otp;

import dev.talma.plumbing.SafeToString;
import java.time.Duration;
import java.util.Objects;

/// How a supervisor stops a child.
public sealed interface Shutdown {

  /// See [Shutdown#within(Duration)].
  ///
  /// @param timeout how long the supervisor waits before it kills the child; positive
  record Within(Duration timeout) implements Shutdown {
    /// Rejects a time that is not positive.
    public Within {
      if (!Objects.requireNonNull(timeout, "timeout").isPositive()) {
        throw new IllegalArgumentException(
            "The time to shut down must be positive, but is "
                + SafeToString.of(timeout)
                + "; to kill a child at once, use Shutdown.brutalKill()");
      }
    }
  }

  /// See [Shutdown#brutalKill()].
  record BrutalKill() implements Shutdown {
    static final BrutalKill INSTANCE = new BrutalKill();
  }

  /// See [Shutdown#infinity()].
  record Infinity() implements Shutdown {
    static final Infinity INSTANCE = new Infinity();
  }

  /// {@return the setting with which the supervisor asks the child to stop, and kills the child if
  /// it has not ended when the timeout expires}
  ///
  /// @param timeout how long the supervisor waits; positive
  /// @throws IllegalArgumentException if the time is not positive
  static Shutdown within(Duration timeout) {
    return new Within(timeout);
  }

  /// {@return the setting with which the supervisor kills the child at once, so that the child's
  /// clean-up does not run}
  static Shutdown brutalKill() {
    return BrutalKill.INSTANCE;
  }

  /// {@return the setting with which the supervisor asks the child to stop, and waits for its end
  /// without a limit} A child that is a supervisor has this setting by default, because each of its
  /// own children has a limit.
  static Shutdown infinity() {
    return Infinity.INSTANCE;
  }

  /// {@return this setting as the [stop timeout][dev.talma.Actor#stopTimeout(Duration)] of an
  /// actor}
  default Duration asStopTimeout() {
    return switch (this) {
      case Within(Duration timeout) -> timeout;
      case BrutalKill() -> Duration.ZERO;
      case Infinity() -> Start.FOREVER;
    };
  }
}
