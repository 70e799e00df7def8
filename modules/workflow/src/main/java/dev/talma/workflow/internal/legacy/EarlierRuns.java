package dev.talma.workflow.internal.legacy;

import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.internal.model.Basis;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Lineage;
import dev.talma.workflow.internal.model.Misuse;
import dev.talma.workflow.internal.run.CallRecorder;
import dev.talma.workflow.internal.run.LegacyReader;
import dev.talma.workflow.internal.run.RegisteredUndo;
import dev.talma.workflow.internal.run.Replay;
import dev.talma.workflow.internal.run.RunContext;
import java.util.Optional;

/// What the calls of a workflow take over from earlier runs, if release 12 has restarted or forked it.
record EarlierRuns(Lineage lineage) implements LegacyReader.Reruns {
  @Override
  public boolean hasBegunAnyStep() {
    return !lineage.effects().isEmpty();
  }

  @Override
  public boolean hasBegunLast(Call call, Replay replay) {
    return lineage.effects().containsKey(replay.keyOf(call))
        || lineage.effects().containsKey(Lineage.keyOfUnnamed(replay.made()));
  }

  /// A parallel step that an earlier run has begun needs its undo, so it is cancelled after its start.
  @Override
  public boolean hasBegunNext(Call call, Replay replay) {
    return lineage.effects().containsKey(replay.nextKeyOf(call));
  }

  /// An operator has said that the step stays rejected.
  @Override
  public Optional<Encoded> keptRejection(String key) {
    return lineage.refusal(key);
  }

  @Override
  public boolean hadResultFor(RegisteredUndo undo, Replay replay) {
    String key = replay.keyOf(undo.call(), undo.occurrence());
    boolean hasSucceeded = undo.call().kind() != Kind.START && lineage.hasSucceeded(key);
    return lineage.basis(key).filter(it -> hasSucceeded || it.result().isPresent()).isPresent();
  }

  /// A charge has succeeded before the restart, and fails now. Its refund gets the earlier result.
  @Override
  public Optional<Encoded> resultFor(RegisteredUndo undo, Replay replay) {
    Optional<Encoded> result =
        lineage.basis(replay.keyOf(undo.call(), undo.occurrence())).flatMap(Basis::result);
    if (result.isEmpty() && undo.isTied() && hadResultFor(undo, replay)) {
      throw new WorkflowFailedException(
          "Its step has succeeded in an earlier run, whose result was too long to keep. Take it back by hand, and skip this undo");
    }
    return result;
  }

  @Override
  public void afterRepeatedStart(
      CallRecorder calls, LegacyReader.Start start, Command.Answer answer) {
    if (answer.reason().isPresent()) {
      if (!takeEarlierEnd(calls.context, start.end()) && start.isChild()) {
        throw new Misuse(
            "An earlier run has started %s, which was deleted before its end was known. If it has to run again, start it by hand"
                .formatted(start.other()));
      }
    } else if (answer.refusal().isPresent()) {
      if (start.mayKeepInput() && differsByTime(calls, start.key()) && isOwn(calls, start)) {
        return; // as a step keeps its key, the child keeps its first input
      }
      throw new Misuse(
          "An earlier run has started %s, whose effects may stand. %s"
              .formatted(start.other(), answer.refusal().get()));
    }
  }

  /// Gives this run the end of a deleted workflow. {@return false if no run has got that end}
  private static boolean takeEarlierEnd(RunContext context, String key) {
    if (context.inbox().end(key).isEmpty()) {
      context
          .inbox()
          .entriesOfEnd(Entry.nameOfEarlier(key))
          .forEach(it -> context.add(it.named(key)));
    }
    return context.inbox().end(key).isPresent();
  }

  /// Whether an earlier run of this workflow has started a workflow as its child.
  private static boolean isOwn(CallRecorder calls, LegacyReader.Start start) {
    return start
        .other()
        .ask(new Command.ShowPivot(Optional.empty()), "its parents")
        .parents()
        .contains(calls.self.id().toString());
  }

  /// Whether `flow.now()` is the only result that has changed since the first start.
  private boolean differsByTime(CallRecorder calls, String key) {
    Basis current = Basis.of(calls.context.journal(), calls.id).getLast();
    return lineage
        .past()
        .map(it -> it.inputs().get(key))
        .filter(it -> !it.agreesWith(current) && it.agreesButForTime(current))
        .isPresent();
  }
}
