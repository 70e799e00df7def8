package dev.talma.workflow.internal.run;

import java.util.Comparator;
import java.util.List;

/// Decides which undos run, and in which order. It has no state and no effects.
///
/// Undos run in [rounds][Round], each undo at most once. "Before" and "after" say whether the function
/// has made the call before or after its last pivot. Without a pivot, each call counts as "after".
///
/// | outcome of the call | `CONTINUE` | `BEFORE_ROLLBACK` | `ROLLBACK` |
/// |---|---|---|---|
/// | `SUCCEEDED`, `OPEN` | - | - | runs if after |
/// | `FAILED`, `CANCELLED` | runs | runs if before | runs if after |
/// | `NO_EFFECT` | is dropped | is dropped if before | - |
/// | `LEFT_WORK` | an operator stands in | an operator stands in | (is already done) |
///
/// In each round, the operator comes first. The undos follow in the reverse order of their calls. The
/// order in which parallel steps and children have ended does not matter.
///
/// For example, an order reserves stock, loses the answer of a card payment, and pays from the wallet.
/// If the order then reaches its pivot, only the card is refunded. If it fails before the pivot, the
/// wallet and the card are refunded, and then the stock is released.
final class UndoPlan {
  private UndoPlan() {}

  enum Round {
    /// The function calls `flow.compensate()`, is about to pass a pivot, or has returned.
    CONTINUE,
    /// The workflow has failed or was cancelled. Its parallel steps, and its children with undos, have
    /// ended. A pivot protects only what has succeeded, and such a call can fail after the pivot.
    BEFORE_ROLLBACK,
    /// Follows [#BEFORE_ROLLBACK], and ends the workflow.
    ROLLBACK
  }

  /// What has become of the call that an undo reverses.
  enum Outcome {
    /// A parallel step or a child has not ended.
    OPEN,
    /// The call has a result. A `flow.undo` always has this outcome.
    SUCCEEDED,
    /// The call has no result, but may have had a side effect: it has thrown, has timed out, or was
    /// cancelled after an attempt had begun. A failed or cancelled child has this outcome, too.
    FAILED,
    /// The call has a result, but the function has cancelled its promise before a wait showed that end.
    CANCELLED,
    /// The step was cancelled before its first attempt, or that first attempt has thrown a
    /// `StepRejectedException`. For an ask, the actor has failed the request, or has crashed at it.
    NO_EFFECT,
    /// A child has failed past its own pivot, or was abandoned. Its undo has no result to work with.
    LEFT_WORK
  }

  enum Action {
    RUN,
    /// The undo's code does not run. The workflow is stuck until an operator skips the undo.
    ASK_OPERATOR,
    DROP
  }

  /// An undo that has not run.
  interface Candidate {
    int place();

    Outcome outcome();
  }

  /// {@return the undos that are due in a round, in their order}
  ///
  /// @param undos in the order of their calls
  /// @param pivot how many calls the function has made before its last pivot; 0 without a pivot
  static <U extends Candidate> List<U> of(Round round, List<U> undos, int pivot) {
    List<U> due =
        undos.stream().filter(it -> isDue(round, it.outcome(), it.place() <= pivot)).toList();
    return round == Round.ROLLBACK ? due.reversed() : orderOfFailedCalls(due);
  }

  private static boolean isDue(Round round, Outcome outcome, boolean isBeforePivot) {
    boolean hasFailed = outcome != Outcome.SUCCEEDED && outcome != Outcome.OPEN;
    return switch (round) {
      case CONTINUE -> hasFailed;
      case BEFORE_ROLLBACK -> outcome == Outcome.LEFT_WORK || (hasFailed && isBeforePivot);
      case ROLLBACK -> outcome != Outcome.NO_EFFECT && !isBeforePivot;
    };
  }

  /// The operator comes first, and can still abandon the workflow before anything is refunded.
  static <U extends Candidate> List<U> orderOfFailedCalls(List<U> due) {
    return due.reversed().stream()
        .sorted(Comparator.comparing(it -> it.outcome() != Outcome.LEFT_WORK))
        .toList();
  }

  /// {@return what happens to an undo that is due before the rollback} In the rollback, each due undo runs.
  static Action actionFor(Outcome outcome) {
    return switch (outcome) {
      case LEFT_WORK -> Action.ASK_OPERATOR;
      case NO_EFFECT -> Action.DROP;
      case OPEN, SUCCEEDED, FAILED, CANCELLED -> Action.RUN;
    };
  }
}
