package dev.talma.workflow.internal.run;

import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.ExternalServiceRules;
import dev.talma.workflow.internal.model.StepRules;
import dev.talma.workflow.internal.run.UndoPlan.Outcome;
import java.util.Optional;

/// An undo, with the call that it reverses.
///
/// @param occurrence counts the calls of the same kind and name, for the call's idempotency key
/// @param options those of the call, if the undo is tied to it
/// @param isManual whether an operator has to do the work, so that no retry can help
public record RegisteredUndo(
    Call call,
    int occurrence,
    int place,
    CallOutcome callOutcome,
    StepRules<?> options,
    Workflow.Undo<Encoded> code,
    boolean isManual)
    implements UndoPlan.Candidate {
  static final StepRules<?> UNTIED = StepRules.standard(ExternalServiceRules.NONE);

  /// {@return an undo at which the workflow is stuck until an operator skips it} It reverses no call,
  /// so the [UndoPlan] never lets it run.
  public static RegisteredUndo manual(String name, int place, String advice) {
    return new RegisteredUndo(
        new Call(Kind.UNDO, name),
        0,
        place,
        CallOutcome.Known.NO_EFFECT,
        UNTIED,
        failingWith(advice),
        true);
  }

  /// {@return an undo for the same call, at which the workflow is stuck until an operator skips it}
  RegisteredUndo byHand(String advice) {
    return new RegisteredUndo(
        call, occurrence, place, callOutcome, UNTIED, failingWith(advice), true);
  }

  static Workflow.Undo<Encoded> failingWith(String advice) {
    return (_, _) -> {
      throw new WorkflowFailedException(advice);
    };
  }

  public String name() {
    return call.name();
  }

  @Override
  public Outcome outcome() {
    return callOutcome.outcome();
  }

  /// Whether the call may have had a side effect.
  public boolean isNeeded() {
    return outcome() != Outcome.NO_EFFECT;
  }

  /// Whether the undo comes from the options of its call, and not from `flow.undo`.
  public boolean isTied() {
    return options.undo().isPresent();
  }

  Optional<Encoded> resultOfCall() {
    return callOutcome.value().filter(it -> !it.isMark());
  }
}
