package dev.talma.internal;

import dev.talma.internal.support.Nanos;
import java.util.ArrayList;
import java.util.List;

/// A stop that waits for the short receives of the loop's current message (E-11). For example, a loop
/// waits a second for the next row of its batch, and then writes the batch.
///
/// An owner stops its children one after the other. So all actors below it share one such wait, which does
/// not count against any stop timeout. Otherwise eight sessions could use up the time of their parent.
///
/// @param until the stop waits only for receives whose timeouts end by this time
record LoopPostponedStop(SignalEnvelope.StopCall call, long until) {

  /// {@return the nanoseconds that a stop waits}
  static long patienceOf(ActorCell<?> cell) {
    return Nanos.of(cell.stopTimeout()) / 5 * 4;
  }

  static LoopPostponedStop of(ActorCell<?> cell, SignalEnvelope.StopCall call) {
    long begin = cell.system.time().nanoTime();
    for (ChildStopper stopper : stoppersAbove(cell)) {
      if (stopper.hasOneTimeout()) {
        begin += Math.min(0, stopper.beganAt - begin);
      }
    }
    return new LoopPostponedStop(call, begin + patienceOf(cell));
  }

  /// Called when the stop does wait for a receive.
  void onWaiting(ActorCell<?> cell) {
    stoppersAbove(cell).forEach(stopper -> stopper.extendTimeouts(patienceOf(cell)));
  }

  /// {@return the stoppers of the owners that wait for the end of an actor}
  private static List<ChildStopper> stoppersAbove(ActorCell<?> cell) {
    List<ChildStopper> stoppers = new ArrayList<>();
    for (ActorCell<?> owner = cell.owner; owner != null; owner = owner.owner) {
      ChildStopper stopper = owner.children().stopper;
      if (stopper == null) {
        break;
      }
      stoppers.add(stopper);
    }
    return stoppers;
  }
}
