package dev.talma.workflow.inspect;

import dev.talma.codec.KnownAs;
import dev.talma.plumbing.SafeToString;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.internal.model.Branch;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Extras;
import dev.talma.workflow.internal.model.Failure;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.Progress;
import dev.talma.workflow.internal.model.StepFailureCompactor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// What a workflow has done, and what it does now.
///
/// @param steps the journal. The start of a parallel step has its result, or its present failure
/// @param open the waiting and the abandoned calls that are not among the steps
/// @param progress the published progress as JSON
/// @param origin the workflow of which this one is a fork or a new start
/// @param fork the workflow that goes on in the place of this one
/// @param trace the stack trace of an exception that has made the function stuck
@KnownAs("dev.talma.observer.stored.Timeline")
public record Timeline(
    List<Step> steps,
    List<Step> open,
    Optional<String> progress,
    Optional<String> origin,
    Optional<String> fork,
    Optional<String> trace) {

  /// @param isWhole whether the journal has no further entries
  static Timeline of(Progress state, List<Entry> journal, boolean isWhole) {
    List<Step> steps = merged(state, journal, isWhole && state.isOpen() ? "open" : "unknown");
    List<Step> open = new ArrayList<>();
    boolean isStuck = state.phase() == WorkflowStatus.Phase.STUCK;
    // The state has no numbers, so only a unique name leads to the start.
    Map<String, List<Integer>> starts =
        IntStream.range(0, steps.size())
            .boxed()
            .filter(it -> steps.get(it).outcome().equals("open"))
            .collect(Collectors.groupingBy(it -> steps.get(it).name()));
    for (Branch.Stored each :
        new TreeMap<>(StepFailureCompactor.restore(state.parts().branches())).values()) {
      Step branch = Step.of(0, each.pending(), isStuck);
      List<Integer> places = starts.getOrDefault(branch.name(), List.of());
      if (places.size() == 1) {
        steps.set(places.getFirst(), steps.get(places.getFirst()).with(branch));
      } else {
        open.add(branch);
      }
    }
    // The entries of format 4 name no step, so they cannot tell a lower bound from a beginning.
    // Each
    // run of current code leaves one of these two marks.
    boolean namesSteps =
        state.parts().legacyCalls().isPresent()
            || journal.stream().anyMatch(it -> it.value().is(Encoded.STRICT));
    state
        .pending()
        .map(it -> Step.of(isWhole ? journal.size() + 1L : 0, it, isStuck))
        .ifPresent(it -> open.add(namesSteps ? it.after(journal) : it));
    for (Pending each : state.abandonedCalls()) {
      Step call = Step.abandoned(each, state.ended()).after(journal);
      IntStream.range(0, steps.size())
          .filter(it -> call.key().isPresent() && steps.get(it).key().equals(call.key()))
          .filter(it -> steps.get(it).outcome().equals("unknown"))
          .findFirst()
          .ifPresentOrElse(it -> steps.set(it, steps.get(it).with(call)), () -> open.add(call));
    }
    if (isWhole && state.phase() == WorkflowStatus.Phase.ABANDONED) {
      // The state keeps only the parallel steps that have failed, and may lack their beginnings.
      steps.replaceAll(it ->
          it.kind().equals("async") && (it.outcome().equals("unknown") || isUntimed(it))
              ? it.abandonedAt(state.ended())
              : it);
    }
    Extras parts = state.parts();
    return new Timeline(
        steps,
        open,
        parts.published().map(Encoded::json),
        parts.lineage().origin(),
        parts.lineage().fork().or(parts.lineage()::successor),
        parts.bug().flatMap(Failure::trace));
  }

  private static boolean isUntimed(Step step) {
    return step.outcome().equals("abandoned") && step.millis().isEmpty();
  }

  /// {@return this timeline, with its first and last steps, and the beginnings of long values}
  ///
  /// @param most the greatest number of steps
  public Timeline shortened(int most, int longest) {
    return new Timeline(
        shortened(steps, most, longest),
        shortened(open, most, longest),
        progress.map(it -> SafeToString.cut(it, longest)),
        origin,
        fork,
        trace);
  }

  private static List<Step> shortened(List<Step> all, int most, int longest) {
    return IntStream.range(0, all.size())
        .filter(it -> it < most / 2 || it >= all.size() - most / 2)
        .mapToObj(it -> all.get(it).cut(longest))
        .toList();
  }

  /// @param unfinished the outcome of a parallel step whose end is not among the entries
  private static List<Step> merged(Progress state, List<Entry> journal, String unfinished) {
    List<Step> steps = new ArrayList<>();
    Map<String, Integer> starts = new HashMap<>();
    Map<Call, Integer> occurrences = new HashMap<>();
    // A fork by release 12 may have kept the undos of failed calls, but only their next keys.
    boolean knowsUndoKeys = state.parts().lineage().past().isEmpty();
    for (int place = 0; place < journal.size(); place++) {
      Entry stored = journal.get(place);
      int occurrence = occurrences.merge(stored.call(), 1, Integer::sum);
      knowsUndoKeys |= stored.call().kind() == Call.Kind.THROW;
      boolean isKnown = knowsUndoKeys || stored.call().kind() != Call.Kind.UNDO;
      Optional<String> key =
          Optional.of(stored)
              .filter(it -> isKnown && Step.hasKey(it))
              .map(it -> state.parts().lineage().key(state.id(), it.call(), occurrence));
      Step entry = Step.of(place + 1L, stored, key).after(journal.subList(0, place));
      Integer start = starts.get(entry.name());
      if (stored.isAsync()) {
        starts.put(Branch.label(starts.size() + 1, entry.name()), steps.size());
        steps.add(entry.withoutResult(unfinished));
      } else if (start != null && stored.isEnd()) {
        steps.set(start, steps.get(start).with(entry));
      } else {
        steps.add(entry);
      }
    }
    return steps;
  }
}
