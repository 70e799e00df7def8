package dev.talma.workflow.internal.fork;

import dev.talma.workflow.internal.fork.Effect.Outcome;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Frontier;
import dev.talma.workflow.internal.model.Lineage;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.Progress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Decides how far a fork can go back, what it keeps, and which keys its steps get. It has no effects.
///
/// A fork goes back only over waits, and over steps without an undo. So it can neither drop a refund
/// nor repeat a refunded step. For example, an order charges a card, looks up an address, and is stuck
/// at "ship". A fork can begin at "address" or at "ship", but not at "charge".
///
/// A *place* is an index in the journal. A fork from a place keeps the calls before it.
public final class ForkPlan {
  private static final Set<Kind> STEPS = Set.of(Kind.STEP, Kind.ASK);
  private static final Set<Kind> WAITS = Set.of(Kind.SLEEP, Kind.RECEIVE, Kind.AWAIT, Kind.JOIN);
  private static final Set<Kind> WITHOUT_OWN_NAME =
      Set.of(Kind.JOIN, Kind.ADD_UNDO, Kind.CANCEL, Kind.CHANGED, Kind.UNDO);

  // These bounds keep the results of earlier runs from making the state large.
  private static final int MAX_KEPT_RESULTS = 100;
  private static final int MAX_RESULT_LENGTH = 2_000;

  private final List<Entry> journal;
  private final Progress progress;
  private final Lineage lineage;
  private final List<Effect> effects;

  /// The calls with a tied undo, by their numbers.
  private final BitSet tied;

  /// The place of the exception that has ended the function, or the size of the journal.
  private final int ending;

  /// Something that a fork cannot go back over.
  ///
  /// @param place the first place after it
  public record Barrier(int place, String words) {}

  /// @param isRejection takes a stored failure
  public ForkPlan(List<Entry> journal, Progress progress, Predicate<Encoded> isRejection) {
    this.journal = List.copyOf(journal);
    this.progress = progress;
    this.lineage = progress.parts().lineage();
    this.effects = Effect.of(this.journal, progress, lineage, isRejection);
    this.tied = progress.tiedUndos();
    lineage.past().flatMap(Lineage.Past::tied).ifPresent(it -> it.forEach(tied::set));
    this.ending =
        IntStream.range(0, journal.size())
            .filter(it -> this.journal.get(it).call().kind() == Kind.THROW)
            .findFirst()
            .orElse(journal.size());
  }

  // --- where a fork can begin

  /// {@return the place of the last call with a name, or that of `#` and the number of an entry}
  public Optional<Integer> placeOf(String step) {
    List<Call> calls = calls();
    return IntStream.range(0, calls.size())
        .filter(it -> hasOwnName(calls.get(it)) && calls.get(it).name().equals(step))
        .boxed()
        .max(Comparator.naturalOrder())
        .or(() ->
            Optional.of(step)
                .filter(it -> it.matches("#[1-9]\\d{0,8}"))
                .map(it -> Integer.parseInt(it.substring(1)) - 1)
                .filter(it -> it < calls.size() && calls.get(it).kind().isOfFunction()));
  }

  /// {@return the places that tools offer}
  public IntStream possiblePlaces() {
    List<Call> calls = calls();
    return IntStream.range(barrier().place(), calls.size()).filter(it -> hasOwnName(calls.get(it)));
  }

  /// {@return the calls of the journal up to the function's end, and then the call that waits}
  private List<Call> calls() {
    return Stream.concat(
            journal.stream().limit(ending).map(Entry::call),
            progress.pending().map(Pending::toCall).filter(_ -> ending == journal.size()).stream())
        .toList();
  }

  private static boolean hasOwnName(Call call) {
    return call.kind().isOfFunction() && !WITHOUT_OWN_NAME.contains(call.kind());
  }

  /// {@return the last thing that a fork cannot go back over}
  public Barrier barrier() {
    Stream<Barrier> atEnd = openWork().map(it -> new Barrier(journal.size() + 1, it)).stream();
    return Stream.of(atEnd, inJournal().stream(), fallbacks())
        .flatMap(it -> it)
        .max(Comparator.comparingInt(Barrier::place))
        .orElseGet(() -> new Barrier(1, "its input"));
  }

  private List<Barrier> inJournal() {
    List<Barrier> all = new ArrayList<>();
    int calls = 0;
    for (int place = 0; place < journal.size(); place++) {
      Entry entry = journal.get(place);
      Call call = entry.call();
      boolean isCall = call.kind().isOfFunction();
      calls += isCall ? 1 : 0;
      if (entry.value().is(Encoded.PIVOT)) {
        all.add(new Barrier(place + 1, "its point of no return"));
      } else if (isCall && tied.get(calls) && entry.value().mayHaveHadEffect()) {
        all.add(new Barrier(place + 1, "the " + call + ", which has an undo"));
      } else if (isCall && entry.value().is(Encoded.CANCELLED)) {
        all.add(new Barrier(place + 1, "a cancellation"));
      } else if (isCall && place != ending && !isRepeatable(call)) {
        all.add(new Barrier(place + 1, "the " + call));
      } else if (place > ending && (isCall || entry.isEnd())) {
        all.add(new Barrier(place + 1, "the end of its children and parallel steps"));
      }
    }
    return all;
  }

  private static boolean isRepeatable(Call call) {
    return STEPS.contains(call.kind())
        || call.kind() == Kind.CHANGED
        || (WAITS.contains(call.kind()) && !call.equals(Call.FAILED_CALLS));
  }

  /// A card was declined, and the wallet has paid. In a fork, the card could succeed, and both payments
  /// would stand. This also protects a failed step with `undoneBy`, which the journal does not mark.
  private Stream<Barrier> fallbacks() {
    List<Effect> made = effects.stream().filter(it -> it.outcome() != Outcome.NONE).toList();
    return made.stream()
        .limit(Math.max(0, made.size() - 1))
        .filter(it -> it.end().filter(end -> end.value().isFailure()).isPresent())
        .map(it ->
            new Barrier(it.place() + 1, it.words() + ", whose failure another step has followed"));
  }

  /// {@return work that has no outcome in the journal, and that may need an undo} A fork would not know
  /// that this work has begun.
  private Optional<String> openWork() {
    Optional<Effect> parallel =
        effects.stream()
            .filter(it -> it.call().filter(call -> call.kind() == Kind.ASYNC).isPresent())
            .filter(it -> it.end().isEmpty())
            .findFirst();
    if (parallel.isPresent()) {
      return Optional.of(parallel.get().words() + ", which has not ended");
    }
    int calls = Math.toIntExact(Entry.callsIn(journal));
    if (progress.pending().isPresent()) {
      Pending open = progress.pending().get();
      Call call = open.toCall();
      if (!isRepeatable(call)) {
        return Optional.of("the " + call);
      } else if (tied.get(calls + 1)) {
        return Optional.of("the " + call + ", which has an undo");
      }
      // That a step has an undo is stored with its first failure, at the latest.
      return Optional.of("the " + call + ", which has not finished its first attempt")
          .filter(_ -> STEPS.contains(call.kind()) && open.failure().isEmpty());
    } else if (!progress.isOpen()) {
      return Optional.empty();
    } else if (progress.frontierAt(calls).next() == Frontier.Next.BEGUN) {
      return Optional.of("a step that may have begun, and may have an undo");
    }
    // A fork by release 12 or earlier learns of the undos of its kept steps only when it runs.
    return Optional.of("the steps of its origin, which may have undos")
        .filter(_ -> lineage.origin().isPresent() && progress.tied().isEmpty())
        .filter(_ -> lineage.past().filter(it -> it.tied().isEmpty()).isPresent());
  }

  // --- what the fork gets

  /// {@return the journal of the fork} It also has all messages, and all ends of parallel steps and of
  /// other workflows, because none of those comes a second time.
  ///
  /// A parked signal stays with the operator, who may already have refunded that payment.
  public List<Entry> kept(int place) {
    return IntStream.range(0, journal.size())
        .filter(it -> it < place ? !journal.get(it).isNoteOfRun() : hasArrived(journal.get(it)))
        .filter(it -> !progress.parts().parkedSignals().contains(it))
        .mapToObj(journal::get)
        .toList();
  }

  private static boolean hasArrived(Entry entry) {
    return entry.call().kind() == Kind.MESSAGE
        || entry.isEnd()
        || entry.value().is(Encoded.DROPPED);
  }

  /// {@return what the fork knows of this run} Each step keeps its key, so that a service sees a repeat.
  /// Only a rejected step gets a new key, because its old key could only repeat the rejection.
  ///
  /// @param name the name of this workflow
  public Lineage lineage(String name, int place) {
    Lineage.Past past = lineage.past().orElseGet(() -> Lineage.Past.none(name));
    Map<String, String> keys = new HashMap<>(lineage.keys());
    Map<String, Instant> firstUses = new HashMap<>(past.firstUses());
    Set<String> succeeded = new HashSet<>(past.succeeded());
    for (Effect each : effects) {
      if (each.place() < place || each.call().isEmpty()) {
        continue;
      }
      if (each.outcome() == Outcome.REJECTED) {
        keys.put(each.firstKey(), Call.key(each.key(), each.call().get(), 0));
      } else if (each.mayStand()) {
        each.end()
            .flatMap(Entry::timing)
            .map(it -> Instant.ofEpochMilli(it.begin()))
            .or(() -> progress.pending().flatMap(Pending::since))
            .ifPresent(it -> firstUses.putIfAbsent(each.key(), it));
        if (each.outcome() == Outcome.SUCCEEDED) {
          succeeded.add(each.key());
        }
      }
    }
    Set<String> changes = new HashSet<>(past.changes());
    journal.stream()
        .filter(it -> it.call().kind() == Kind.CHANGED)
        .forEach(it -> changes.add(it.call().name()));
    long calls = Entry.callsIn(journal.subList(0, ending));
    long keptCalls = Entry.callsIn(journal.subList(0, place));
    return Lineage.ofFork(
        name,
        keys,
        new Lineage.Past(
            past.name(),
            Math.max(past.calls(), calls + (progress.openCall(calls).isPresent() ? 1 : 0)),
            changes,
            past.effects(),
            succeeded,
            past.undos(),
            firstUses,
            past.refusals(),
            past.children(),
            shortResults(past, place),
            past.inputs(),
            Optional.of(
                tied.stream().filter(it -> it <= keptCalls).boxed().collect(Collectors.toSet()))));
  }

  /// {@return the results that replace an attempt if a service may have forgotten the key}
  private Map<String, Encoded> shortResults(Lineage.Past past, int place) {
    Map<String, Encoded> results = new HashMap<>(past.replies());
    for (Effect each : effects) {
      each.end()
          .map(Entry::value)
          .filter(_ -> each.place() >= place && each.outcome() == Outcome.SUCCEEDED)
          .filter(it -> !it.isMark() && it.json().length() <= MAX_RESULT_LENGTH)
          .filter(_ -> results.size() < MAX_KEPT_RESULTS || results.containsKey(each.key()))
          .ifPresent(it -> results.put(each.key(), it));
    }
    return results;
  }
}
