package dev.talma.actors.paths;

import static dev.talma.actors.paths.ActorPlace.MOVED;
import static dev.talma.actors.paths.ActorPlace.MOVED_DURABLE;
import static dev.talma.actors.paths.ActorPlace.REMOTE;
import static dev.talma.actors.paths.ActorPlace.TRIAL;
import static dev.talma.actors.paths.ActorStyle.MACHINE;

/// The faults of Talma that the cases show. Never add one to let a change pass.
///
/// Each fault names its exact paths, and its cases say what these paths see. So it hides no other
/// fault. The test fails as soon as one of these paths is right, so the list only shrinks.
enum KnownFault implements Deviation {
  /// A stored request is lost if its receiver forwards it to a child that fails.
  FORWARDED_JOB_LOST,
  /// A move ends the monitors, links and adapters of a message, with only a warning.
  WATCH_LOST_AT_A_MOVE,
  /// A move ends a durable actor's timer without a key, with only a warning.
  TIMER_LOST_AT_A_MOVE,
  /// The rejection of a timer without a key comes after the reply, and drops the new state.
  REJECTION_SPLITS_A_MESSAGE,
  /// Each start of a machine sets the timeout of `init` again, although a message has cancelled it.
  CANCELLED_TIMEOUT_RETURNS,
  /// A move sets the idle timeout of `init` again, although a message has cancelled it.
  CANCELLED_IDLE_TIMEOUT_RETURNS,
  /// A server whose first event has failed answers from the state that `init` has returned.
  ANSWER_FROM_PLACEHOLDER,
  /// A restart after a failed first event drops the state that has moved to a server.
  FAILED_FIRST_EVENT_DROPS_STATE;

  @Override
  public boolean concerns(ExecutionPath path) {
    return switch (this) {
      case FORWARDED_JOB_LOST -> path.isDurable();
      case WATCH_LOST_AT_A_MOVE -> path.isMoved();
      case TIMER_LOST_AT_A_MOVE -> path.is(MOVED_DURABLE);
      case REJECTION_SPLITS_A_MESSAGE -> path.is(REMOTE, MOVED);
      case CANCELLED_TIMEOUT_RETURNS -> path.is(MACHINE) && path.startsAgain();
      case CANCELLED_IDLE_TIMEOUT_RETURNS, FAILED_FIRST_EVENT_DROPS_STATE ->
          path.isOtp() && path.is(MOVED, TRIAL);
      case ANSWER_FROM_PLACEHOLDER -> path.isOtp() && !path.startsAgain();
    };
  }
}
