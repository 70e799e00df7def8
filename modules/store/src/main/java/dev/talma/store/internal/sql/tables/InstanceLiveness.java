package dev.talma.store.internal.sql.tables;

import java.time.Duration;

/// Decides whether another instance is dead. Only the time in which this instance has reached the
/// database counts, because an outage stops the heartbeats of all instances.
///
/// @param beat identifies the last heartbeat of the other instance
/// @param watched for how long no further heartbeat has come
/// @param isDoubtful whether this instance has lost the database during that time
record InstanceLiveness(long beat, Duration watched, boolean isDoubtful) {
  private static final Duration LONGEST = Duration.ofSeconds(10);

  /// The time in which a living instance replaces a lost connection.
  private static final Duration RECONNECT = Duration.ofSeconds(2);

  /// Instances that know of each other have four heartbeats in this time.
  private static final Duration NOTICEABLE = Duration.ofSeconds(1);

  /// {@return the liveness after a heartbeat that is seen for the first time}
  ///
  /// @param age how old the heartbeat is, by the clock of the database
  static InstanceLiveness after(long beat, Duration age, boolean followsOutage) {
    return new InstanceLiveness(
        beat, followsOutage || age.isNegative() ? Duration.ZERO : age, followsOutage);
  }

  /// {@return the liveness at the next check, if no further heartbeat has come}
  InstanceLiveness longer(Duration sinceLastLook, boolean followsOutage) {
    return new InstanceLiveness(
        beat,
        watched.plus(followsOutage ? RECONNECT.dividedBy(2) : sinceLastLook),
        isDoubtful || followsOutage);
  }

  /// Whether the instance has missed its heartbeats, so its actors may soon be taken over.
  boolean isNoticeable() {
    return watched.compareTo(NOTICEABLE) >= 0;
  }

  /// @param isConnected whether the server still has the connection of the last heartbeat
  boolean meansDeath(boolean isConnected) {
    return watched.compareTo(isConnected || isDoubtful ? LONGEST : RECONNECT) >= 0;
  }
}
