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
}
