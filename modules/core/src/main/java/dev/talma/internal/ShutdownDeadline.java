package dev.talma.internal;

import dev.talma.SystemSettings;
import dev.talma.internal.support.Nanos;
import java.time.Duration;
import java.util.Set;
import java.util.function.LongSupplier;

/// Says how long each phase of a shutdown may take, in nanoseconds. With a shutdown timeout that the
/// program has set, the phases share one deadline. Without one, each phase has its own limit.
///
/// *Threading*: the thread that runs the phases writes, and any thread reads.
public final class ShutdownDeadline {
  /// The value of [SystemSettings#shutdownTimeout()] until the program sets one. Its identity tells
  /// it from an equal timeout that the program has set.
  public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

  /// A stop timeout of this length means "no limit", which is the default of a supervisor.
  static final Duration UNLIMITED = Duration.ofDays(36_500);

  private static final long SECOND = 1_000_000_000;

  final boolean isSet;
  private final long timeout;
  private final long stopTimeout;
  private final LongSupplier clock;
  private volatile long begin;
  private volatile long overdraft;
  private volatile Set<? extends ActorCell<?>> overdrawn = Set.of();

  @SuppressWarnings("ReferenceEquality") // see the constant
  ShutdownDeadline(SystemSettings settings, LongSupplier clock) {
    this.isSet = settings.shutdownTimeout() != DEFAULT_TIMEOUT;
    this.timeout = Nanos.of(settings.shutdownTimeout());
    this.stopTimeout = Nanos.of(settings.stopTimeout());
    this.clock = clock;
    this.begin = clock.getAsLong();
  }

  void begin() {
    begin = clock.getAsLong();
  }

  /// Runs a phase that has a timeout of its own.
  void pauseDuring(Runnable phase) {
    long spent = clock.getAsLong() - begin;
    phase.run();
    begin = clock.getAsLong() - spent;
  }

  long left() {
    return isSet ? Math.max(0, timeout - (clock.getAsLong() - begin)) : timeout;
  }

  /// Leaves time in which the workflows store where their steps have stopped.
  long forSteps(long stopTimeoutOfType) {
    long most = isSet ? timeout - Math.min(2 * SECOND, timeout / 5) : Nanos.MAX;
    return Math.min(stopTimeoutOfType, most);
  }

  /// {@return the first wait for work, and the time between two looks at the backlog}
  long period() {
    return Math.clamp(
        isSet ? left() - stopTimeout : Nanos.MAX, 0, Math.min(5 * SECOND, stopTimeout));
  }

  /// Leaves a whole stop timeout for the clean-ups. For example, the work gets 60 s of two minutes if an
  /// exporter has a stop timeout of 60 s.
  long forAcceptedWork(long longestStopTimeout) {
    return isSet
        ? Math.max(period(), left() - Math.max(stopTimeout, longestStopTimeout))
        : Nanos.MAX;
  }

  long forJobs() {
    return isSet ? left() - left() / 5 : timeout;
  }

  /// The store has to close even if the actors were killed at the deadline.
  long forStore() {
    return Math.max(left(), Math.min(timeout, SECOND));
  }

  /// Counts the wait for work towards the stop timeouts of the actors that have not even finished the
  /// messages which they had at its beginning. Otherwise, one of them could use up all that is left.
  void charge(Set<? extends ActorCell<?>> actors, long waited) {
    overdraft = isSet ? Math.clamp(2 * stopTimeout - left(), 0, waited) : 0;
    overdrawn = actors;
  }

  long stopTimeoutOf(ActorCell<?> actor) {
    long charged = overdrawn.contains(actor) && !actor.isEnding() ? overdraft : 0;
    return Math.max(0, Nanos.of(actor.stopTimeout()) - charged);
  }
}
