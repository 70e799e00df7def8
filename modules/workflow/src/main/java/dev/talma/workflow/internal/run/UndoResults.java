package dev.talma.workflow.internal.run;

import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Lineage.Undone;
import dev.talma.workflow.internal.model.StepRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Records which undos of one execution have run or were skipped, for the final status and for an
/// operator who lets the workflow start over. It does not influence which undos run.
///
/// *Threading*: the runner.
final class UndoResults {

  final UnrunNamedUndoFinder namedUndoFinder;
  private final Replay replay;
  private final List<Step> sincePivot = new ArrayList<>();
  private final Map<String, Undone> byName = new HashMap<>();
  private final Map<Integer, Undone> byPlace = new HashMap<>();
  private final Map<String, Undone> byKeyOfFailedCall = new HashMap<>();

  /// @param undoneBy see `StepOptions.withUndoneBy`
  private record Step(Call call, int occurrence, int place, Optional<Set<String>> undoneBy) {}

  UndoResults(Replay replay) {
    this.replay = replay;
    this.namedUndoFinder = new UnrunNamedUndoFinder(replay, byPlace::containsKey);
  }

  void addCall(Call call, StepRules<?> options) {
    sincePivot.add(new Step(call, replay.occurrences(call), replay.made(), options.undoneBy()));
  }

  void passPivot() {
    sincePivot.clear();
  }

  void add(RegisteredUndo undo, Undone undone) {
    byName.merge(undo.name(), undone, Undone::and);
    byPlace.put(undo.place(), undone);
  }

  void addOfFailedCall(RegisteredUndo undo, Undone undone) {
    add(undo, undone);
    byKeyOfFailedCall.put(replay.keyOf(undo.call(), undo.occurrence()), undone);
  }

  Stream<String> names() {
    return byName.keySet().stream();
  }

  List<String> skipped() {
    return names().filter(it -> byName.get(it) == Undone.SKIPPED).sorted().toList();
  }

  boolean hasAnyFrom(int place) {
    return byPlace.keySet().stream().anyMatch(it -> it >= place);
  }

  /// {@return what has become of the steps, by their keys} A step is left out if the undo with its
  /// name in the journal gives the same answer.
  ///
  /// @param knownNames the undos that an `undoneBy` can mean; a mistyped name says nothing
  Map<String, Undone> byStepKey(Set<String> knownNames) {
    Map<String, Undone> exceptions = new HashMap<>(byKeyOfFailedCall);
    for (Step step : sincePivot) {
      Undone undone = byPlace.getOrDefault(step.place, ofOtherUndos(step, knownNames));
      if (undone != byName.getOrDefault(step.call.name(), Undone.UNDECLARED)) {
        exceptions.put(replay.keyOf(step.call, step.occurrence), undone);
      }
    }
    return exceptions;
  }

  private Undone ofOtherUndos(Step step, Set<String> knownNames) {
    return step.undoneBy
        .filter(names -> names.isEmpty() || names.stream().anyMatch(knownNames::contains))
        .map(names -> names.stream().map(name -> byName.getOrDefault(name, Undone.NO)))
        .map(all -> all.reduce(Undone.NO, Undone::and))
        .orElse(Undone.UNDECLARED);
  }
}
