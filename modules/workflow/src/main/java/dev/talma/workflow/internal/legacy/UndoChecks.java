package dev.talma.workflow.internal.legacy;

import dev.talma.workflow.internal.model.Basis;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.End;
import dev.talma.workflow.internal.model.Lineage;
import dev.talma.workflow.internal.model.Lineage.Undone;
import dev.talma.workflow.internal.model.Remains;
import dev.talma.workflow.internal.run.CallRecorder;
import dev.talma.workflow.internal.run.ChildWorkflowTracker.Child;
import dev.talma.workflow.internal.run.LegacyReader;
import dev.talma.workflow.internal.run.RegisteredUndo;
import dev.talma.workflow.internal.run.Rollback;
import dev.talma.workflow.internal.run.UndoRegistry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Finds the side effects that the undos of one execution could miss, because an earlier run has made them.
///
/// *Threading*: the runner.
final class UndoChecks implements LegacyReader.Checks {
  final CallRecorder calls;
  final UndoRegistry undos;
  final Lineage lineage;

  /// The keys of the missed steps that an operator has dealt with.
  private final Set<String> settled = new HashSet<>();

  UndoChecks(CallRecorder calls, UndoRegistry undos, Lineage lineage) {
    this.calls = calls;
    this.undos = undos;
    this.lineage = lineage;
  }

  @Override
  public void beforePivot(String name) {
    if (lineage.past().isPresent()
        && (undos.lastStoredPivot() < calls.replay.made()
            || !calls.replay.hasPivot(name)
            || calls.replay.isNext(Call.UNDO_OF_EARLIER_RUN))) {
      askAboutMissedSteps();
    }
  }

  @Override
  public void beforeDone() {
    if (lineage.past().isPresent()) {
      askAboutMissedSteps();
    }
  }

  @Override
  public LegacyReader.RollbackChecks ofRollback(Rollback rollback) {
    return new RollbackQuestions(this, rollback);
  }

  @Override
  public End annotate(End done) {
    return undos.all().isEmpty() && calls.children.after(0).isEmpty()
        ? done
        : done.leaving(remains());
  }

  /// After a pivot or the return, no undo would ever reverse a step of an earlier run that this run has missed.
  private void askAboutMissedSteps() {
    Map<String, String> missed = missedSteps();
    missed.keySet().removeIf(key -> lineage.basis(key).isEmpty());
    if (calls.replay.shouldMakeCall(Call.UNDO_OF_EARLIER_RUN, () -> !missed.isEmpty())) {
      Undone _ = undos.perform(questionAbout(missed));
      settled.addAll(missed.keySet());
    }
  }

  /// {@return the steps of earlier runs that this run has not reached, in words, by their keys}
  Map<String, String> missedSteps() {
    Map<String, String> left = new HashMap<>(lineage.effects());
    if (!left.isEmpty()) {
      calls.replay.usedKeys().forEach(left::remove);
      IntStream.rangeClosed(1, calls.replay.made())
          .mapToObj(Lineage::keyOfUnnamed)
          .forEach(left::remove);
      left.keySet().removeAll(settled);
    }
    return left;
  }

  static RegisteredUndo questionAbout(Map<String, String> steps) {
    return RegisteredUndo.manual(
        Call.UNDO_OF_EARLIER_RUN.name(),
        0,
        "Before its restart or fork, it has made %s, which this run has not reached. Take back by hand what needs it, and skip this undo"
            .formatted(
                steps.values().stream().distinct().sorted().collect(Collectors.joining(", "))));
  }

  /// {@return the places of the undos that may miss the side effect of an earlier run}
  ///
  /// @param agrees compares the [Basis] of the earlier run with that of this run
  Set<Integer> differing(BiPredicate<Basis, Basis> agrees) {
    if (lineage.past().isEmpty()) {
      return Set.of();
    }
    Map<Integer, Basis> earlier = new HashMap<>();
    for (RegisteredUndo undo : undos.sincePivot().toList()) {
      lineage
          .basis(calls.replay.keyOf(undo.call(), undo.occurrence()))
          .ifPresent(it -> earlier.put(undo.place(), it));
    }
    List<Basis> current =
        earlier.isEmpty() ? List.of() : Basis.of(calls.context.journal(), calls.id);
    earlier.entrySet().removeIf(it -> agrees.test(it.getValue(), current.get(it.getKey() - 1)));
    return earlier.keySet();
  }

  /// {@return what a function that has returned leaves to its parent}
  private Remains remains() {
    List<Remains> doubts =
        calls.children.after(undos.lastPivot()).stream()
            .map(this::remains)
            .filter(Remains::isDoubtful)
            .toList();
    boolean isDoubtful = !differing(Basis::agreesWith).isEmpty() || !doubts.isEmpty();
    boolean isOnlyTime =
        isDoubtful
            && differing(Basis::agreesButForTime).isEmpty()
            && doubts.stream().allMatch(Remains::hasOtherTime);
    boolean hasPivotBelow =
        !calls.context.has(Encoded.STRICT)
            && calls.children.after(0).stream().anyMatch(this::mayHavePivot);
    return new Remains(
        hasPivotBelow, false, isDoubtful, List.of(), Optional.of(true).filter(_ -> isOnlyTime));
  }

  /// Up to release 12, a child could return, and leave a child of its own open.
  boolean mayHavePivot(Child child) {
    return remains(child).hasPivot() || !remains(child).running().isEmpty();
  }

  Remains remains(Child child) {
    return calls.context.inbox().remains(child.key());
  }
}
