package dev.talma.observer.stored;

import dev.talma.durable.ActorId;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.StoreAdmin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a workflow has done, and what it does now.
///
/// @param steps the journal. The start of a parallel step has its result, or its present failure
/// @param open the waiting calls that are not among the steps
/// @param progress the published progress as JSON
/// @param origin the workflow of which this one is a fork
/// @param fork the workflow that goes on in the place of this one
/// @param trace the stack trace of an exception that has made the function stuck
public record Timeline(
    List<Step> steps,
    List<Step> open,
    Optional<String> progress,
    Optional<String> origin,
    Optional<String> fork,
    Optional<String> trace) {

  /// {@return the timeline of a workflow that exists}
  ///
  /// @param limit the greatest number of entries; below [Integer#MAX_VALUE]
  /// @param longest the greatest length of a value
  public static Timeline read(StoreAdmin store, ActorId workflow, int limit, int longest) {
    WorkflowJson state = WorkflowJson.read(store, workflow);
    List<JournalEntry> entries = store.entries(workflow, 0, limit + 1);
    boolean isWhole = entries.size() <= limit;
    boolean isOpen = state.phase().filter(WorkflowJson::isOpen).isPresent();
    List<Step> steps =
        merged(
            entries.stream().limit(limit).map(it -> Step.of(it).cut(longest)).toList(),
            isWhole && isOpen ? "open" : "unknown");
    List<Step> open = new ArrayList<>();
    if (isOpen) {
      for (Step branch : state.branches()) {
        // The state has no numbers, so only a unique name leads to the start.
        List<Step> starts =
            steps.stream()
                .filter(it -> it.outcome().equals("open") && it.name().equals(branch.name()))
                .limit(2)
                .toList();
        if (starts.size() == 1) {
          steps.set(steps.indexOf(starts.getFirst()), starts.getFirst().with(branch));
        } else if (open.size() < limit) {
          open.add(branch);
        }
      }
      state.pending(isWhole ? entries.size() + 1L : 0).ifPresent(open::add);
    }
    return new Timeline(
        steps,
        open,
        state.progress().map(it -> cut(it, longest)),
        state.origin(),
        state.fork(),
        state.trace());
  }

  static String cut(String text, int longest) {
    return text.length() <= longest ? text : text.substring(0, longest) + "…";
  }

  /// @param unfinished the outcome of a parallel step whose end is not among the entries
  private static List<Step> merged(List<Step> entries, String unfinished) {
    List<Step> steps = new ArrayList<>();
    Map<String, Integer> starts = new HashMap<>();
    for (Step entry : entries) {
      Integer start = starts.get(entry.name());
      if (entry.kind().equals("async") && entry.outcome().equals("ok")) {
        starts.put("step " + (starts.size() + 1) + " " + entry.name(), steps.size());
        steps.add(entry.withoutResult(unfinished));
      } else if (start != null && entry.kind().equals("ended")) {
        steps.set(start, steps.get(start).with(entry));
      } else {
        steps.add(entry);
      }
    }
    return steps;
  }
}
