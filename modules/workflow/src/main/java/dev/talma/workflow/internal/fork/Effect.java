package dev.talma.workflow.internal.fork;

import dev.talma.workflow.internal.model.Branch;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Lineage;
import dev.talma.workflow.internal.model.Progress;
import dev.talma.workflow.internal.model.Recipient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// What a step of a workflow may have done, in this run or an earlier one.
///
/// @param place its place in the journal; [#UNREACHED] if only an earlier run has made it
/// @param words its kind and name
/// @param firstKey its key in a first run
/// @param end the entry with its result or failure in this run
public record Effect(
    int place,
    Optional<Call> call,
    String words,
    String firstKey,
    String key,
    Outcome outcome,
    Optional<Entry> end) {
  static final int UNREACHED = Integer.MAX_VALUE;
  private static final Set<Kind> STEPS = Set.of(Kind.STEP, Kind.ASK, Kind.ASYNC, Kind.START);

  enum Outcome {
    /// The step has not begun, or only stores a time.
    NONE,
    /// Its key could only repeat the rejection.
    REJECTED,
    /// It has failed, or was cut off.
    UNKNOWN,
    SUCCEEDED
  }

  /// {@return the steps of a journal in their order, and then those that only earlier runs have}
  ///
  /// @param isRejection takes a stored failure
  public static List<Effect> of(
      List<Entry> journal, Progress progress, Lineage lineage, Predicate<Encoded> isRejection) {
    Map<String, Entry> ends = new HashMap<>();
    journal.stream()
        .filter(it -> it.call().kind() == Kind.ENDED && !it.isNote())
        .forEach(it -> ends.putIfAbsent(it.call().name(), it));
    List<Effect> effects = new ArrayList<>();
    Map<Call, Integer> occurrences = new HashMap<>();
    Map<Call, Integer> starts = new HashMap<>();
    int branches = 0;
    for (int i = 0; i < journal.size(); i++) {
      Entry entry = journal.get(i);
      Call call = entry.call();
      if (STEPS.contains(call.kind())) {
        Outcome outcome;
        Entry end = entry;
        if (entry.isAsync()) {
          end = ends.get(Branch.label(++branches, call.name()));
          outcome = end == null ? Outcome.UNKNOWN : outcomeOf(end.value(), true, isRejection);
        } else if (entry.isStart()) {
          int number = starts.merge(call, 1, Integer::sum);
          end = ends.get(Recipient.Parent.keyOfStart(progress.id(), call, number));
          outcome = end != null && end.value().isMark() ? Outcome.UNKNOWN : Outcome.SUCCEEDED;
        } else if (call.kind() == Kind.START && entry.value().equals(Encoded.CANCELLED_AFTER)) {
          end =
              ends.get(
                  Recipient.Parent.keyOfStart(progress.id(), call, starts.getOrDefault(call, 1)));
          outcome = end == null || end.value().isMark() ? Outcome.UNKNOWN : Outcome.SUCCEEDED;
        } else {
          boolean hasAttempts = entry.timing().filter(it -> it.attempts() == 0).isEmpty();
          outcome = outcomeOf(entry.value(), hasAttempts, isRejection);
        }
        int occurrence = occurrences.merge(call, 1, Integer::sum);
        effects.add(
            of(
                i,
                call,
                Call.key(progress.id(), call, occurrence),
                outcome,
                Optional.ofNullable(end),
                lineage));
      }
    }
    Optional<Call> pending =
        progress.openCall(Entry.callsIn(journal)).filter(it -> STEPS.contains(it.kind()));
    if (pending.isPresent()) {
      int occurrence = occurrences.getOrDefault(pending.get(), 0) + 1;
      String key = Call.key(progress.id(), pending.get(), occurrence);
      effects.add(
          of(journal.size(), pending.get(), key, Outcome.UNKNOWN, Optional.empty(), lineage));
    }
    effects.addAll(unreached(effects, lineage));
    return effects;
  }

  /// A stored time is a step without attempts.
  private static Outcome outcomeOf(
      Encoded value, boolean hasAttempts, Predicate<Encoded> isRejection) {
    if (value.isFailure()) {
      return isRejection.test(value) ? Outcome.REJECTED : Outcome.UNKNOWN;
    }
    if (value.equals(Encoded.CANCELLED_BEFORE)
        || !(hasAttempts || value.equals(Encoded.CANCELLED_AFTER))) {
      return Outcome.NONE;
    }
    return value.isMark() ? Outcome.UNKNOWN : Outcome.SUCCEEDED;
  }

  /// A run has the key of the earlier runs, so it cannot take away what they have done.
  private static Effect of(
      int place, Call call, String first, Outcome now, Optional<Entry> end, Lineage lineage) {
    String key = lineage.keys().getOrDefault(first, first);
    Outcome outcome = now;
    boolean isUsed = lineage.effects().containsKey(key) || lineage.firstUse(key).isPresent();
    // A rejection proves that nothing has happened only if it answers the first use of a key.
    boolean saysNothingHappened =
        now == Outcome.NONE || end.filter(it -> !it.value().mayHaveHadEffect()).isPresent();
    if (lineage.hasSucceeded(key)) {
      outcome = Outcome.SUCCEEDED;
    } else if (isUsed && saysNothingHappened) {
      outcome = Outcome.UNKNOWN;
    }
    return new Effect(place, Optional.of(call), "the " + call, first, key, outcome, end);
  }

  private static List<Effect> unreached(List<Effect> reached, Lineage lineage) {
    Map<String, String> left = new HashMap<>(lineage.effects());
    reached.forEach(it -> left.remove(it.key));
    Map<String, String> firstKeys = new HashMap<>();
    lineage.keys().forEach((first, key) -> firstKeys.put(key, first));
    return left.entrySet().stream()
        .filter(it -> STEPS.stream().anyMatch(kind -> kind.begins(it.getValue())))
        .sorted(Map.Entry.comparingByValue())
        .map(it ->
            new Effect(
                UNREACHED,
                Optional.empty(),
                it.getValue(),
                firstKeys.getOrDefault(it.getKey(), it.getKey()),
                it.getKey(),
                lineage.hasSucceeded(it.getKey()) ? Outcome.SUCCEEDED : Outcome.UNKNOWN,
                Optional.empty()))
        .toList();
  }

  public boolean mayStand() {
    return outcome == Outcome.UNKNOWN || outcome == Outcome.SUCCEEDED;
  }

  public boolean isStart() {
    return Kind.START.begins(words);
  }
}
