package dev.talma.internal;

import dev.talma.remote.AskFailure;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Something that an actor has set up, such as a timer or a monitor. It has a [TieKind] and an origin, which
/// only this class reads. The initialization code sets its ties up again in each run. So a move does not
/// carry or await them, a rejection does not lose them, and a shutdown does not wait for them.
///
/// A *poll* is a tie of that code whose message sets up the same job again, such as the timer for the next
/// round. Each round has the origin of the first one.
///
/// *Threading*: the actor creates a tie. Its methods run under the lock of the [Ties], except for [#end].
class Tie {
  private enum Origin {
    START,
    /// Work of a server's first events. It may be endless, as a poll is. But it may also load what waiting
    /// requests need.
    FIRST_EVENTS,
    /// Work that began outside of a message, such as in a clean-up. Only a move waits for it.
    BETWEEN_MESSAGES,
    MESSAGE,
    /// A timer of the former actor with this name.
    MOVE
  }

  final TieKind kind;

  /// What the tie is about. After a rejection, a tie of the initialization code takes the place of each tie
  /// with the same kind and an equal subject.
  final Object subject;

  private Origin origin = Origin.MESSAGE;

  /// The job of the poll that has led to this tie; null if there is none.
  private @Nullable Object poll;

  /// For a tie that does not know its origin: see [TieRules#onStarted].
  ///
  /// @param subject null if no other tie can take the place of this one
  Tie(TieKind kind, @Nullable Object subject) {
    this.kind = kind;
    this.subject = subject == null ? this : subject;
  }

  /// @param job equal for the rounds of a poll; null if this kind has no polls
  Tie(ActorRuntime<?> cell, TieKind kind, @Nullable Object subject, @Nullable Object job) {
    this(kind, subject);
    Envelope message = kind == TieKind.ASK ? cell.current : cell.latest();
    Tie cause = message instanceof MessageFromRuntime made ? made.cause : null;
    // A poll keeps its class: a timer continues a timer, and an ask an ask.
    Object polled = cause != null && cause.getClass() == getClass() ? cause.poll : null;
    origin = originOf(cell, kind, polled != null && polled.equals(job) ? cause : null);
    if (origin == Origin.START
        || origin == Origin.FIRST_EVENTS
        || (origin == Origin.BETWEEN_MESSAGES && ActorSavedState.hasFirstEvents(cell))) {
      poll = job;
    } else if (kind == TieKind.ASK) {
      poll = polled; // a round may have further asks, such as one that stores the polled data
    }
  }

  /// @param formerRound null unless the new tie continues a poll
  private static Origin originOf(ActorRuntime<?> cell, TieKind kind, @Nullable Tie formerRound) {
    if (cell.moveStage == HandoffUnmovableChecks.STARTING) {
      return Origin.START;
    } else if (kind == TieKind.KEYED_TIMER) {
      return Origin.MESSAGE;
    } else if (kind == TieKind.ASK) {
      return formerRound == null ? Origin.MESSAGE : Origin.START;
    } else if (kind == TieKind.ASYNC_WORK) {
      return formerRound == null
          ? originOfWork(cell)
          : formerRound.origin == Origin.START ? Origin.START : Origin.FIRST_EVENTS;
    } else if (cell.isInitializing() || isRepeatedAfterMove(cell)) {
      return Origin.START;
    } else if (formerRound != null) {
      formerRound.endPoll(); // only one timer can be the next round
      return Origin.START;
    }
    return Origin.MESSAGE;
  }

  private static Origin originOfWork(ActorRuntime<?> cell) {
    if (cell.latest() != null) {
      return ActorSavedState.hasFirstEvents(cell) ? Origin.FIRST_EVENTS : Origin.MESSAGE;
    }
    boolean canMove = cell.moveStage != HandoffUnmovableChecks.UNWATCHED;
    return canMove ? Origin.BETWEEN_MESSAGES : Origin.START;
  }

  /// Whether the running code runs again after a move.
  static boolean isRepeatedAfterMove(ActorRuntime<?> cell) {
    return cell.moveStage == HandoffUnmovableChecks.STARTING
        || (cell.moveStage == HandoffUnmovableChecks.RUNNING
            && ActorSavedState.hasFirstEvents(cell)
            && !cell.resources().hasRestoreHook);
  }

  // --- the cells of the table, for this origin

  final TieKind.Move atMove() {
    return origin == Origin.START ? TieKind.Move.SET_UP_AGAIN : kind.move;
  }

  /// Other ties than work need a match among those of the start: a poll may have begun with a keyed timer.
  final TieKind.Rejection atRejection() {
    return kind == TieKind.ASYNC_WORK && isOfNoMessage() ? TieKind.Rejection.ENDS : kind.rejection;
  }

  final TieKind.Close atClose() {
    return isOfNoMessage()
        ? TieKind.Close.ENDS
        : origin == Origin.FIRST_EVENTS ? TieKind.Close.LATE_TASK : kind.close;
  }

  private boolean isOfNoMessage() {
    return origin == Origin.START || origin == Origin.BETWEEN_MESSAGES;
  }

  final void onMovedHere() {
    origin = Origin.MOVE;
    endPoll();
  }

  /// Whether a new tie may continue this one. Otherwise its message need not keep it in memory.
  final boolean isOfPoll() {
    return poll != null;
  }

  final void endPoll() {
    poll = null;
  }

  /// Whether the message of this tie is followed by a [trial move][HandoffSimulatorForTests#beginIfPossible].
  final boolean causesTrialMove() {
    return origin == Origin.MOVE;
  }

  // --- what a kind can override

  /// Called at the end of the run that has this tie.
  void end(AskFailure failure) {}

  /// False if the tie is still recorded, but cannot give the actor work.
  boolean isOpen() {
    return true;
  }

  /// Whether the program would miss this tie if it ended now.
  boolean isMissed() {
    return true;
  }

  /// Whether a shutdown waits for this tie, if it waits for these messages.
  boolean isAwaited(Predicate<Envelope> messages) {
    return true;
  }
}
