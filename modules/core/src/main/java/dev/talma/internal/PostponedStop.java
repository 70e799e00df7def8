package dev.talma.internal;

import dev.talma.internal.support.Nanos;

/// A stop that waits for the short receives of the loop's current message (E-11). For example, a loop
/// waits a second for the next row of its batch, and then writes the batch.
///
/// @param until the stop waits only for receives whose timeouts end by this time
record PostponedStop(SignalEnvelope.StopCall call, long until) {

  /// {@return the nanoseconds that a stop waits} The rest of the stop timeout is for the clean-up.
  static long patienceOf(ActorCell<?> cell) {
    return Nanos.of(cell.stopTimeout()) / 5 * 4;
  }

  /// If the owner has begun the stop timeout, it kills the actor at its end. So the time counts from
  /// then, and not from the moment at which the loop has come to the stop.
  static PostponedStop of(ActorCell<?> cell, SignalEnvelope.StopCall call) {
    long begin = call.timeoutBeganAt.orElse(cell.system.time().nanoTime());
    return new PostponedStop(call, begin + patienceOf(cell));
  }
}
