package dev.talma.workflow.internal.model;

import dev.talma.workflow.WorkflowStatus;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/// Keeps the failures of a workflow's parallel steps small, because each commit writes all of them.
///
/// Of the steps with an equal failure, only the first stores it whole. If more than 10 steps are
/// failing, only the first failure of each exception class stays whole. Each other step stores a
/// *short form* without frames. A short form also cuts its message if all messages together have
/// more than 20,000 characters.
///
/// *Threading*: one thread at a time.
public final class StepFailureCompactor {
  private static final int FEW_STEPS = 10;
  private static final int MAX_MESSAGES = 20_000;

  /// The short forms in the last state. An event changes only few of the failures.
  private IdentityHashMap<Failure, Failure> shortForms = new IdentityHashMap<>(0);

  /// Replaces the failures that are not stored whole.
  ///
  /// @param steps by their keys, the step that callers see first
  public void shorten(SequencedMap<String, Branch.Stored> steps) {
    var messages =
        steps.values().stream()
            .flatMap(it -> it.pending().failure().stream())
            .mapToInt(it -> it.message().length())
            .summaryStatistics();
    boolean areFew = messages.getCount() <= FEW_STEPS;
    boolean areLong = messages.getSum() > MAX_MESSAGES;
    IdentityHashMap<Failure, Failure> known = shortForms;
    shortForms = new IdentityHashMap<>(known.size());
    Set<Object> kinds = new HashSet<>();
    steps.replaceAll((_, step) -> {
      Failure whole = step.pending().failure().orElse(null);
      if (whole == null
          || (areFew ? kinds.add(whole) : (whole.hasFrames() && kinds.add(whole.exception())))) {
        return step;
      }
      Failure form = known.computeIfAbsent(whole, Failure::withoutFrames);
      shortForms.put(whole, form);
      return replaced(
          step,
          areLong && !isAdvice(step.pending()) ? form.withShortMessage() : form,
          Optional.of(hashOf(whole)));
    });
  }

  /// Talma's own message may warn an operator that a retry can pay twice.
  private static boolean isAdvice(Pending step) {
    return step.halted().isPresent()
        || step.failure().orElseThrow().exception().startsWith("dev.talma.workflow.");
  }

  /// {@return stored steps, each with the longest form of its failure that the state has}
  public static Map<String, Branch.Stored> restore(Map<String, Branch.Stored> stored) {
    Map<Integer, Failure> byHash = new HashMap<>();
    stored
        .values()
        .forEach(it -> it.pending().failure().ifPresent(why -> byHash.put(hashOf(why), why)));
    Map<String, Branch.Stored> steps = new HashMap<>(stored);
    steps.replaceAll(
        (_, step) -> step.pending().failure().map(it -> restored(step, it, byHash)).orElse(step));
    return steps;
  }

  /// A stored hash can be stale: the code of format 6 keeps it when it stores the failure of a
  /// later attempt. So the short forms have to match, too.
  private static Branch.Stored restored(
      Branch.Stored step, Failure form, Map<Integer, Failure> byHash) {
    Failure longest =
        step.wholeFailure()
            .map(byHash::get)
            .filter(it -> it.withoutFrames().withShortMessage().equals(form.withShortMessage()))
            .orElse(form);
    return replaced(step, longest.withFirstLine(), Optional.empty());
  }

  private static int hashOf(Failure failure) {
    return failure.trace().orElse(failure.message()).hashCode();
  }

  /// The status of a pause repeats the failure. [ExecutionStateParser] needs that text only for a
  /// stuck step.
  private static Branch.Stored replaced(Branch.Stored step, Failure form, Optional<Integer> hash) {
    String before = step.pending().failure().orElseThrow().toString();
    Optional<WorkflowStatus> pause =
        step.pause()
            .map(it ->
                new WorkflowStatus(
                    it.phase(),
                    it.phase() == WorkflowStatus.Phase.STUCK
                        ? it.detail().replace(": " + before, ": " + form)
                        : it.detail().replace(", after " + before, ""),
                    it.until()));
    return step.with(step.pending().with(form), pause, hash);
  }
}
