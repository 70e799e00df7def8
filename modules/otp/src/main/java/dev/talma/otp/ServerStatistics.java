package dev.talma.otp;

import dev.talma.plumbing.SafeToString;
import java.time.Duration;

/// How much a server has done since its statistics were turned on. Immutable. Two instances are
/// never equal.
///
/// @see Sys#statistics(dev.talma.ActorRef)
public final class ServerStatistics {
  private final Duration time;
  private final long messagesIn;
  private final long messagesOut;

  ServerStatistics(Duration time, long messagesIn, long messagesOut) {
    this.time = time;
    this.messagesIn = messagesIn;
    this.messagesOut = messagesOut;
  }

  /// {@return how long the statistics have been on}
  public Duration time() {
    return time;
  }

  /// {@return the number of messages that went to a callback}
  public long messagesIn() {
    return messagesIn;
  }

  /// {@return the number of replies that callbacks returned}
  public long messagesOut() {
    return messagesOut;
  }

  /// {@return the numbers, such as `2 in and 1 out in 1 s`}
  @Override
  public String toString() {
    return "%d in and %d out in %s".formatted(messagesIn, messagesOut, SafeToString.of(time));
  }
}
