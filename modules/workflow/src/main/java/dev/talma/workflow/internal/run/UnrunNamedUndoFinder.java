package dev.talma.workflow.internal.run;

import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.StepRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/// Finds the failed steps that rely on the undo of another step, which has not run.
///
/// For example, a capture declares `undoneBy("authorize")`, loses its answer, and the wallet pays
/// instead. The authorization has succeeded, so its undo does not run. Talma cannot know whether the
/// function still needs that authorization, so an operator has to deal with the capture.
///
/// *Threading*: the runner.
final class UnrunNamedUndoFinder {
  private record Step(Call call, int place, Set<String> undos, BooleanSupplier hasFailed) {}

  private final List<Step> steps = new ArrayList<>();
  private final Map<String, NavigableSet<Integer>> placesOfUndos = new HashMap<>();
  private final Replay replay;
  private final IntPredicate hasRun;

  /// @param hasRun says whether the undo at a place has run, or an operator has stood in for it
  UnrunNamedUndoFinder(Replay replay, IntPredicate hasRun) {
    this.replay = replay;
    this.hasRun = hasRun;
  }

  /// Called when the last call has registered an undo.
  void addUndo(String name) {
    placesOfUndos.computeIfAbsent(name, _ -> new TreeSet<>()).add(replay.made());
  }

  /// Called for a step when it is the last call.
  ///
  /// @param hasFailed says whether the step may have had an effect that the function has not used
  void addStep(Call call, StepRules<?> options, BooleanSupplier hasFailed) {
    if (options.namesUndos() && options.undo().isEmpty()) {
      steps.add(new Step(call, replay.made(), options.undoneBy().orElseThrow(), hasFailed));
    }
  }

  /// {@return the name of the first step that an operator has to deal with}
  Optional<String> firstUncompensated() {
    return uncompensated().findFirst().map(it -> it.call.name());
  }

  /// Called when an operator is asked about the first such step with a name.
  void settle(String name) {
    uncompensated().filter(it -> it.call.name().equals(name)).findFirst().ifPresent(steps::remove);
  }

  /// {@return the note for the operators of a workflow that has run its undos; usually empty}
  Optional<String> note() {
    List<Call> left = uncompensated().map(Step::call).toList();
    return left.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "these steps have failed or were cancelled, and the undo that their undoneBy names has not run: "
                + Call.inWords(left));
  }

  private Stream<Step> uncompensated() {
    return steps.stream()
        .filter(it -> it.hasFailed.getAsBoolean())
        .filter(it -> it.undos.stream().noneMatch(undo -> covers(undo, it)));
  }

  /// In a loop, a name means the undo of the same round: the last one before the step, if there is one.
  private boolean covers(String undo, Step step) {
    NavigableSet<Integer> places = placesOfUndos.get(undo);
    return places != null
        && hasRun.test(Objects.requireNonNullElse(places.lower(step.place), places.first()));
  }
}
