package dev.talma.internal.durable.io;

import java.time.Duration;

/// The times on which actors and the search for due actors agree.
public final class WakeUpIntervals {
  /// The time between two searches. Each search also finds the actors that have to run before the
  /// next search, so their reminders come in time.
  public static final Duration PERIOD = Duration.ofSeconds(5);

  /// The time after which an actor with unfinished work is started again, if its process has
  /// crashed.
  public static final Duration AFTER_CRASH = Duration.ofSeconds(10);

  private WakeUpIntervals() {}
}
