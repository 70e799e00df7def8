package dev.talma.workflow.internal.run;

import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Misuse;
import dev.talma.workflow.internal.model.StepRules;
import dev.talma.workflow.internal.type.ChildTypes;
import dev.talma.workflow.internal.type.WorkflowRef;
import java.util.List;
import java.util.Optional;

/// Starts other workflows for one execution of the function.
///
/// *Threading*: the runner.
record Starts(Flow flow, Calls calls, Waits waits) {
  /// {@return the stored outcome of a start}
  <I> Encoded start(WorkflowRef<I, ?> other, I input, boolean isChild, StepRules<?> options) {
    Call call = calls.call(Kind.START, other.id().toString());
    Workflow.Step<Encoded> attempt =
        key -> {
          attempt(call, other, input, isChild, key);
          return isChild ? Encoded.CHILD : Encoded.NOTHING;
        };
    Encoded outcome =
        calls.stored(call, () -> new Attempts<>(flow, call, options, attempt, it -> it).make());
    if (!outcome.isMark()) {
      waits.started(call);
    }
    return outcome;
  }

  private <I> void attempt(
      Call call, WorkflowRef<I, ?> other, I input, boolean isChild, String key) {
    WorkflowRef<?, ?> self = calls.self;
    if (other.type().name().equals(self.type().name())
        && List.of(self.name(), flow.name()).contains(other.name())) {
      throw new Misuse(
          "It starts its own name, which starts nothing. Give the next workflow another name");
    }
    ChildTypes.check(self.system(), self.type().name(), other.type().name());
    boolean isRepeat = calls.context.lineage.firstUse(key).isPresent();
    var caller = new Command.Caller(self.id().toString(), calls.id, isChild, isRepeat);
    Command.Answer answer =
        other.tryStart(
            input, Optional.of(key).filter(_ -> waits.hasFinished(call)), Optional.of(caller));
    if (answer.reason().isPresent()) {
      if (!calls.children.takeEarlierEnd(waits.keyOfNextStart(call)) && isChild) {
        throw new Misuse(
            "An earlier run has started %s, which was deleted before its end was known. If it has to run again, start it by hand"
                .formatted(other));
      }
    } else if (answer.refusal().isPresent() && isRepeat) {
      throw new Misuse(
          "An earlier run has started %s, whose effects may stand. %s"
              .formatted(other, answer.refusal().get()));
    } else if (answer.refusal().isPresent()) {
      throw new WorkflowFailedException(answer.refusal().get());
    }
  }
}
