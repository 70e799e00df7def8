package dev.talma.plumbing;

import dev.talma.ActorSystem;
import dev.talma.Cancellable;
import dev.talma.internal.observe.DiagnosticsRecorder;
import dev.talma.observation.DeadLetter;

/// Learns of the ends and the dead letters of a system's actors, for the observer. A subscriber of
/// events gets these later, and may miss some. A listener is called before any other actor can react, so
/// its counts are exact.
///
/// *Threading*: the methods run on any thread, also at the same time. They must not block.
public interface EndListener {
  /// Calls a listener until the result is cancelled.
  static Cancellable listen(ActorSystem system, EndListener listener) {
    return DiagnosticsRecorder.listen(system, listener);
  }

  /// Called for each dead letter whose target is an actor of this system.
  void onDeadLetter(LiveActor target, DeadLetter.Reason reason);

  /// Called when an actor has ended. It still has its links and monitors, and further dead letters may
  /// follow until it [is settled][LiveActor#isSettled].
  ///
  /// @param escalates whether its owner gets its crash
  /// @param isGivenUp whether the actor was killed, and its code still runs
  void onEnded(LiveActor actor, boolean escalates, boolean isGivenUp);

  /// Called when the code of an actor that was given up has returned, and its last message is counted.
  void onReturned(LiveActor actor);
}
