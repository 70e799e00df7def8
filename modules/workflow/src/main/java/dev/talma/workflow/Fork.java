package dev.talma.workflow;

import dev.talma.spi.PlainText;
import dev.talma.workflow.Call.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Decides what a fork or a restart keeps of a journal. It has no effects.
///
/// A step that runs again keeps its idempotency key, so that it cannot pay twice. It gets a new key
/// only if it was undone or refused, because the old key would then do nothing.
final class Fork {
  private static final Set<Kind> STEPS = Set.of(Kind.STEP, Kind.ASK, Kind.ASYNC);

  private final List<Entry> journal;
  private final Predicate<Encoded> isRefusal;

  /// The outcome of each step, by its place. A parallel step may have none yet.
  private final Map<Integer, Encoded> outcomes = new HashMap<>();

  private final Set<String> undos;

  /// Whether an undo without a step has run. It may have taken back any step.
  private final boolean hasUntiedUndo;

  private final int pivot;

  /// @param isRefusal takes a stored failure
  Fork(List<Entry> journal, Predicate<Encoded> isRefusal) {
    this.journal = journal;
    this.isRefusal = isRefusal;
    this.undos = names(Kind.UNDO);
    this.hasUntiedUndo = !Collections.disjoint(undos, names(Kind.ADD_UNDO));
    this.pivot = last(journal.size(), entry -> entry.value().is(Encoded.PIVOT));
    Map<String, Integer> branches = new HashMap<>();
    for (int i = 0; i < journal.size(); i++) {
      Entry entry = journal.get(i);
      if (entry.isAsync()) {
        branches.put(Branch.label(branches.size() + 1, entry.call().name()), i);
      } else if (STEPS.contains(entry.call().kind())) {
        outcomes.put(i, entry.value());
      } else if (entry.call().kind() == Kind.ENDED && branches.containsKey(entry.call().name())) {
        outcomes.put(branches.get(entry.call().name()), entry.value());
      }
    }
  }

  private Set<String> names(Kind kind) {
    return journal.stream()
        .map(Entry::call)
        .filter(it -> it.kind() == kind)
        .map(Call::name)
        .collect(Collectors.toSet());
  }

  /// {@return the place of the last matching entry before a place; -1 if there is none}
  private int last(int before, Predicate<Entry> matches) {
    return IntStream.range(0, before).filter(i -> matches.test(journal.get(i))).max().orElse(-1);
  }

  boolean hasBegunUndos() {
    return ending() < journal.size();
  }

  private int ending() {
    int thrown = last(journal.size(), entry -> entry.call().kind() == Kind.THROW);
    return thrown < 0 ? journal.size() : thrown;
  }

  private static boolean canBeNamed(Call call) {
    return call.kind().isOfFunction()
        && !Set.of(Kind.JOIN, Kind.ADD_UNDO, Kind.CANCEL, Kind.CHANGED).contains(call.kind());
  }

  /// {@return how many entries stand before a step; empty if there is no such step}
  ///
  /// @param pending the call after the last entry
  Optional<Integer> placeOf(String step, Optional<Call> pending) {
    if (pending
        .filter(
            it ->
                (canBeNamed(it) && it.name().equals(step))
                    || step.equals("#" + (journal.size() + 1)))
        .isPresent()) {
      return Optional.of(journal.size());
    }
    int place =
        last(ending(), entry -> canBeNamed(entry.call()) && entry.call().name().equals(step));
    if (place < 0 && step.matches("#\\d{1,9}")) {
      place = Integer.parseInt(step.substring(1)) - 1;
    }
    return Optional.of(place)
        .filter(it -> it > 0 && it < ending() && journal.get(it).call().kind().isOfFunction());
  }

  /// {@return why the entries before a place cannot be kept}
  Optional<String> refusal(int place) {
    if (pivot >= place) {
      return Optional.of(
          "it has passed its point of no return \"%s\". Fork it from a later step"
              .formatted(PlainText.of(journal.get(pivot).call().name())));
    }
    for (int i = Math.max(place, pivot + 1); hasUntiedUndo && i < ending(); i++) {
      Encoded outcome = outcomes.getOrDefault(i, Encoded.NOTHING);
      if (outcome.isFailure() && !isRefusal.test(outcome) && !isUndone(i)) {
        return Optional.of(
            "the %s may have had an effect, which a flow.undo may have taken back. So neither its key nor a new one is safe. Check that, and start a new workflow. StepOptions.undo avoids this"
                .formatted(journal.get(i).call()));
      }
    }
    return IntStream.range(0, place)
        .filter(this::isUndone)
        .mapToObj(
            i ->
                "the %s was undone. Fork it from that step (#%d), or restart it"
                    .formatted(journal.get(i).call(), i + 1))
        .findFirst();
  }

  private boolean isUndone(int place) {
    Encoded outcome = outcomes.get(place);
    return outcome != null
        && place > pivot
        && (undos.contains(journal.get(place).call().name())
            || (hasUntiedUndo && !outcome.isMark()));
  }

  /// {@return the new journal} It has all messages, and the ends that its calls need.
  List<Entry> kept(int place, String id) {
    int lastWait =
        last(place, entry -> entry.call().kind() == Kind.AWAIT || entry.call().kind() == Kind.JOIN);
    Set<String> branches = new HashSet<>();
    Set<String> children = new HashSet<>();
    Map<Call, Integer> starts = new HashMap<>();
    List<Entry> kept = new ArrayList<>();
    for (int i = 0; i < journal.size(); i++) {
      Entry entry = journal.get(i);
      if (entry.isAsync() && i < place) {
        branches.add(Branch.label(branches.size() + 1, entry.call().name()));
      } else if (entry.isStart() && i < place) {
        children.add(
            Recipient.Parent.keyOfStart(
                id, entry.call(), starts.merge(entry.call(), 1, Integer::sum)));
      }
      boolean hasKeptStart =
          branches.contains(entry.call().name()) || children.contains(entry.call().name());
      boolean isKept =
          (entry.call().kind() == Kind.ENDED && !entry.isNote())
              ? (i < lastWait || (hasKeptStart && !entry.value().isMark()))
              : (entry.call().kind() == Kind.MESSAGE
                  || (i < place && !entry.value().is(Encoded.OVERDUE)));
      if (isKept) {
        kept.add(entry);
      }
    }
    return kept;
  }

  /// {@return the lineage of the new run}
  ///
  /// @param hasBegunNext whether the call after the journal may have begun
  Lineage lineage(
      String name, String id, Lineage before, Optional<Pending> pending, boolean hasBegunNext) {
    Lineage.Past earlier = before.past().orElse(new Lineage.Past(name, 0, Set.of(), Map.of()));
    long calls =
        Entry.callsIn(journal.subList(0, ending())) + (hasBegunNext && !hasBegunUndos() ? 1 : 0);
    Set<String> changes = new HashSet<>(names(Kind.CHANGED));
    changes.addAll(earlier.changes());
    Map<String, String> effects = new HashMap<>(earlier.effects());
    pending
        .filter(it -> it.failure().isPresent())
        .ifPresent(it -> effects.put(it.key(), "the " + it.toCall()));
    Map<String, String> keys = new HashMap<>(before.keys());
    Map<Call, Integer> occurrences = new HashMap<>();
    for (int i = 0; i < journal.size(); i++) {
      Call call = journal.get(i).call();
      int occurrence = occurrences.merge(call, 1, Integer::sum);
      Encoded outcome = outcomes.getOrDefault(i, Encoded.NOTHING);
      if (call.kind() == Kind.UNDO
          || isUndone(i)
          || (outcome.isFailure() && isRefusal.test(outcome))) {
        keys.put(
            Replay.key(id, call, occurrence),
            Replay.key(before.key(id, call, occurrence), call, 0));
      } else if (i > pivot && mayHaveHadEffect(journal.get(i))) {
        effects.put(before.key(id, call, occurrence), "the " + call);
      }
    }
    var past =
        new Lineage.Past(
            earlier.name(),
            Math.max(calls, earlier.calls()),
            changes,
            hasBegunUndos() ? Map.of() : effects);
    return new Lineage(
        keys, Optional.of(past), before.origin(), Optional.empty(), Optional.empty());
  }

  /// A stored time is a step without attempts.
  private static boolean mayHaveHadEffect(Entry entry) {
    return entry.isAsync()
        || entry.isStart()
        || (STEPS.contains(entry.call().kind())
            && entry.timing().filter(it -> it.attempts() == 0).isEmpty());
  }
}
