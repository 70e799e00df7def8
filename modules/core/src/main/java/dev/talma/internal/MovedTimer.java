package dev.talma.internal;

import dev.talma.plumbing.SystemMessage;
import java.util.Optional;

/// A timer with a key, on its way to the next actor of a name. It travels in front of the waiting
/// messages. The codec sends it only to a node that has this class.
///
/// @param key the key, as `TimerKeyEncoder` writes it
/// @param message the message of the timer
/// @param delayNanos the time that was left at the move
/// @param periodNanos 0 if the timer fires once
/// @param isFixedRate false if the period begins when the actor has handled the message
/// @param setForNanos the delay that the program has set. It is always present, but its type is
///   part of the protocol between nodes
/// @param <M> the type of the actor's messages
public record MovedTimer<M>(
    String key,
    M message,
    long delayNanos,
    long periodNanos,
    boolean isFixedRate,
    Optional<Long> setForNanos)
    implements SystemMessage {

  @Override
  public Object carried() {
    return message;
  }

  /// A timer with a [value key][dev.talma.internal.named.TimerKeyEncoder#isValueKey]. A node without this
  /// class computes no string for such a key, and so could neither cancel nor replace the timer: beside the
  /// timer that `onRestore` sets, it would fire a second time. So that node does not get the timer, which
  /// becomes a dead letter, with a warning.
  ///
  /// @param timer the timer
  /// @param <M> the type of the actor's messages
  public record WithValueKey<M>(MovedTimer<M> timer) implements SystemMessage {
    @Override
    public Object carried() {
      return timer.message;
    }
  }
}
