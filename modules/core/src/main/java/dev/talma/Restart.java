package dev.talma;

import dev.talma.plumbing.SafeToString;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/// A supervision that restarts the actor after a crash. First the actor's children stop, then its
/// function runs again from the beginning, with fresh state. The restarted actor keeps its
/// reference, its links and its waiting messages. The message that caused the crash becomes a dead
/// letter, unless it is stored work, which comes again. Everything else ends with the crash, such
/// as timers and monitors: see [Context].
///
/// {@snippet :
/// worker().supervised(Restart.upTo(3).within(Duration.ofMinutes(1)).backoff(Backoff.between(
///     Duration.ofMillis(50), Duration.ofSeconds(5))))
/// }
///
/// The actor waits before each restart, so an actor that crashes again and again does not keep a
/// core busy. The default is [Backoff#standard()].
public final class Restart implements Supervision {
  private final OptionalInt limit;
  private final Optional<Duration> window;
  private final Backoff backoff;
  private final boolean escalates;

  private Restart(
      OptionalInt limit, Optional<Duration> window, Backoff backoff, boolean escalates) {
    this.limit = limit;
    this.window = window;
    this.backoff = Objects.requireNonNull(backoff, "backoff");
    this.escalates = escalates;
  }

  /// {@return a restart after every crash} A few bad requests among many good ones cause no wait.
  /// With the standard back-off, a crash at an ask resets the back-off if the run has completed ten asks
  /// or stored messages. A crash at a stored message needs ten stored messages. Other crashes keep their
  /// back-off, so use [Supervision#resume()] for an actor whose plain sends can throw.
  public static Restart always() {
    return new Restart(
        OptionalInt.empty(), Optional.empty(), Backoff.standard(), /* escalates= */ false);
  }

  /// {@return a restart after each crash, up to a limit} When the limit is reached, the next crash
  /// ends the actor.
  ///
  /// @param limit the number of restarts; with 0, the first crash ends the actor
  /// @throws IllegalArgumentException if the limit is negative
  public static Restart upTo(int limit) {
    if (limit < 0) {
      throw new IllegalArgumentException("The limit must not be negative, but is " + limit);
    }
    Restart always = always();
    return new Restart(OptionalInt.of(limit), always.window, always.backoff, always.escalates);
  }

  /// {@return this supervision, but only the crashes within a time window count for the limit} The
  /// window measures only the time in which the actor runs, busy or idle. The time between a crash
  /// and the next run does not count. So a series of crashes reaches the limit even if the
  /// back-offs between the crashes are long.
  ///
  /// @param window a positive duration
  /// @throws IllegalArgumentException if the window is not positive
  public Restart within(Duration window) {
    if (!window.isPositive()) {
      throw new IllegalArgumentException(
          "The window must be positive, but is " + SafeToString.of(window));
    }
    return new Restart(limit, Optional.of(window), backoff, escalates);
  }

  /// {@return this supervision with another back-off}
  ///
  /// @param backoff how long to wait before each restart
  public Restart backoff(Backoff backoff) {
    return new Restart(limit, window, backoff, escalates);
  }

  /// {@return this supervision, but a crash beyond the limit also crashes the owner} See
  /// [Supervision#escalate()].
  public Restart thenEscalate() {
    return new Restart(limit, window, backoff, /* escalates= */ true);
  }

  /// {@return how many restarts are allowed; empty for any number}
  public OptionalInt limit() {
    return limit;
  }

  /// {@return the time within which crashes count for the limit, see [#within(Duration)]; empty if
  /// all crashes of the actor count}
  public Optional<Duration> window() {
    return window;
  }

  /// {@return how long to wait before each restart}
  public Backoff backoff() {
    return backoff;
  }

  /// {@return whether a crash beyond the limit also crashes the owner} If not, a crash beyond the
  /// limit ends only the actor.
  public boolean escalates() {
    return escalates;
  }

  @Override
  public String toString() {
    return "Restart[limit="
        + (limit.isPresent() ? limit.getAsInt() : "none")
        + window.map(time -> ", window=" + time).orElse("")
        + ", backoff="
        + backoff
        + (escalates ? ", then escalates]" : "]");
  }
}
