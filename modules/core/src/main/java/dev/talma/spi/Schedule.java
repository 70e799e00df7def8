package dev.talma.spi;

import java.time.Instant;
import java.util.Optional;

/// The due times of a [calendar reminder][dev.talma.Context#remindOn]. The module `talma-cron`
/// makes schedules from cron expressions.
///
/// *Threading*: any thread.
public interface Schedule {
  /// {@return the first due time that is later than a given time; empty if there is none}
  ///
  /// @param time the time
  Optional<Instant> nextAfter(Instant time);

  /// {@return the text that the store keeps} A [Reader] makes the same schedule from it. The text
  /// has no quotes, backslashes or control characters.
  String text();

  /// Reads stored schedules. A module provides this interface as a service: see
  /// [java.util.ServiceLoader].
  interface Reader {
    /// {@return the schedule of a string; empty if the string belongs to another reader}
    ///
    /// @param text a result of [Schedule#text()]
    Optional<Schedule> read(String text);
  }
}
