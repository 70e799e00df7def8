package dev.talma.otp;

import dev.talma.Backoff;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/// Declares a [DynamicSupervisor]. Made by [DynamicSupervisor#spec()].
///
/// *Defaults*: 1 restart in 5 s, no back-off, any number of children.
///
/// A spec is immutable. Each `with` method returns a changed copy of this object.
public final class DynamicSupervisorSpec {
  static final DynamicSupervisorSpec DEFAULT =
      new DynamicSupervisorSpec(RestartLimit.DEFAULT, OptionalInt.empty(), Optional.empty());

  private final RestartLimit limit;
  private final OptionalInt maxChildren;
  private final Optional<Backoff> backoff;

  private DynamicSupervisorSpec(
      RestartLimit limit, OptionalInt maxChildren, Optional<Backoff> backoff) {
    this.limit = limit;
    this.maxChildren = maxChildren;
    this.backoff = backoff;
  }

  /// {@return this spec with a limit for the number of restarts within a time} If more restarts are
  /// needed within the window, the supervisor stops all its children and ends with the reason
  /// `shutdown`. The default is 1 restart in 5 s. A second call replaces the first.
  ///
  /// @param restarts how many restarts are allowed; with 0, the first crash ends the supervisor
  /// @param window the time in which the restarts are counted; positive
  /// @throws IllegalArgumentException if the number is negative or the window is not positive
  public DynamicSupervisorSpec withIntensity(int restarts, Duration window) {
    return new DynamicSupervisorSpec(new RestartLimit(restarts, window), maxChildren, backoff);
  }

  /// {@return this spec with a limit for the number of children} By default, there is no limit. A
  /// second call replaces the first.
  ///
  /// @param value how many children there may be, including the children that wait for a restart
  /// @throws IllegalArgumentException if the number is negative
  public DynamicSupervisorSpec withMaxChildren(int value) {
    if (value < 0) {
      throw new IllegalArgumentException(
          "The number of children must not be negative, but is " + value);
    }
    return new DynamicSupervisorSpec(limit, OptionalInt.of(value), backoff);
  }

  /// {@return this spec with a wait before each restart} If a child has its own back-off, the
  /// back-off of the supervisor has no effect on the child. By default, a restart does not wait. A
  /// second call replaces the first.
  ///
  /// @param value the wait before each restart
  public DynamicSupervisorSpec withBackoff(Backoff value) {
    Optional<Backoff> given = Optional.of(Objects.requireNonNull(value, "backoff"));
    return new DynamicSupervisorSpec(limit, maxChildren, given);
  }

  /// {@return how many restarts are allowed within the [window][#window()]}
  public int intensity() {
    return limit.restarts();
  }

  /// {@return the time in which restarts are counted}
  public Duration window() {
    return limit.window();
  }

  /// {@return how many children there may be; empty for any number}
  public OptionalInt maxChildren() {
    return maxChildren;
  }

  /// {@return the wait before each restart; empty if there is none}
  public Optional<Backoff> backoff() {
    return backoff;
  }

  /// {@return the settings, for logs}
  @Override
  public String toString() {
    return "DynamicSupervisorSpec["
        + limit
        + (maxChildren.isPresent() ? ", at most " + maxChildren.getAsInt() + " children" : "")
        + backoff.map(value -> ", " + value).orElse("")
        + "]";
  }

  RestartLimit limit() {
    return limit;
  }
}
