package dev.talma.otp;

import dev.talma.plumbing.SafeToString;
import java.time.Duration;
import java.util.Objects;

/// How many restarts a supervisor allows within a given time. If more restarts are needed, the
/// supervisor ends.
///
/// @param restarts the number of restarts; not negative
/// @param window the time in which the restarts are counted; positive
record RestartLimit(int restarts, Duration window) {
  static final RestartLimit DEFAULT = new RestartLimit(1, Duration.ofSeconds(5));

  RestartLimit {
    if (restarts < 0) {
      throw new IllegalArgumentException(
          "The number of restarts must not be negative, but is " + restarts);
    }
    if (!Objects.requireNonNull(window, "window").isPositive()) {
      throw new IllegalArgumentException(
          "The window of the restarts must be positive, but is " + SafeToString.of(window));
    }
  }

  @Override
  public String toString() {
    return restarts + " restarts in " + SafeToString.of(window);
  }
}
