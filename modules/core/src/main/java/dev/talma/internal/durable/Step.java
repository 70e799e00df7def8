package dev.talma.internal.durable;

import dev.talma.durable.Change;
import dev.talma.durable.EventChange;
import dev.talma.durable.Index;
import dev.talma.durable.JournalChange;
import dev.talma.durable.Remarks;
import dev.talma.durable.RequestNote;
import dev.talma.durable.Store;
import dev.talma.durable.StoredFailure;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredReply;
import dev.talma.durable.StoredTimer;
import dev.talma.durable.Translator;
import dev.talma.internal.work.Output;
import dev.talma.internal.work.Work;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Changes and outputs of one actor that are stored as a whole. Most steps are the handling of one
/// message. An *aside* is a step that the actor's code has no part in, such as a confirmation.
///
/// *Threading*: one thread fills a step, and then gives it to [Commits].
final class Step {
  /// The value of [#state] if the step deletes the stored state.
  static final Object DELETED = new Object();

  final List<Output> outputs = new ArrayList<>();

  /// The new state; null if the state stays.
  @Nullable Object state;

  /// Whether an earlier part of this step has deleted the state, with its unknown fields.
  private boolean followsDeletion;

  /// The writer for the state after this step; [#change] sets it. Null means the plain writer.
  Translator.@Nullable StateWriter nextWriter;

  /// The changed timers, by key; empty for a deleted timer.
  final Map<String, Optional<StoredTimer>> timers = new HashMap<>();

  final List<StoredMessage> sent = new ArrayList<>();

  /// The numbers of the messages to delete.
  final List<Long> confirmed = new ArrayList<>();

  /// The handled messages and requests, by their ids in the store.
  final Map<String, Receipt> receipts = new HashMap<>();

  /// The changed failures, by id; empty for a deleted entry.
  final Map<String, Optional<StoredFailure>> failures = new HashMap<>();

  /// The change of the journal; null if the journal stays.
  @Nullable JournalChange journal;

  /// The change of the events; null if they stay.
  @Nullable EventChange events;

  /// The ids of the messages that this step moves from the inbox to the outbox.
  List<Long> taken = List.of();

  /// The keys of the new state in each index; [Commits] sets them.
  Map<String, Set<String>> keys = Map.of();

  /// The messages and reminders whose attempt fails if the store refuses this step.
  final List<Work> works = new ArrayList<>();

  /// When the first reminder is due after this step; null if the step knows nothing of reminders.
  @Nullable Wake wake;

  /// Whether the step is written even if it changes nothing else than the wake-up time.
  boolean isForced;

  /// How many steps of the actor's code this object contains; 0 for an aside.
  int count;

  /// @param time empty if the actor has no reminder
  record Wake(Optional<Instant> time) {}

  /// The entry by which the store remembers a handled message or request.
  ///
  /// @param isFirst false if the store has an entry with this id, which has to be replaced
  record Receipt(StoredReply reply, Optional<RequestNote> note, boolean isFirst) {}

  /// {@return an aside with one output}
  static Step of(Output output) {
    Step step = new Step();
    step.outputs.add(output);
    return step;
  }

  void add(Receipt receipt) {
    receipts.merge(
        receipt.reply.request(),
        receipt,
        (earlier, later) -> new Receipt(later.reply, later.note, earlier.isFirst));
  }

  void put(StoredFailure failure) {
    failures.put(failure.id(), Optional.of(failure));
  }

  void end(StoredFailure failure) {
    failures.put(failure.id(), Optional.empty());
  }

  /// Adds the contents of a later step.
  void append(Step later) {
    outputs.addAll(later.outputs);
    followsDeletion |= state == DELETED || later.followsDeletion;
    state = later.state == null ? state : later.state;
    timers.putAll(later.timers);
    sent.addAll(later.sent);
    confirmed.addAll(later.confirmed);
    later.receipts.values().forEach(this::add);
    failures.putAll(later.failures);
    if (later.journal != null) {
      journal = journal == null ? later.journal : StoredJournal.merged(journal, later.journal);
    }
    if (later.events != null) {
      events = events == null ? later.events : EmittedEvents.merged(events, later.events);
    }
    if (!later.taken.isEmpty()) {
      taken = Stream.concat(taken.stream(), later.taken.stream()).toList();
    }
    works.addAll(later.works);
    wake = later.wake == null ? wake : later.wake;
    isForced |= later.isForced;
    count += later.count;
  }

  boolean hasChange() {
    return state != null
        || isForced
        || journal != null
        || events != null
        || !timers.isEmpty()
        || !sent.isEmpty()
        || !confirmed.isEmpty()
        || !receipts.isEmpty()
        || !failures.isEmpty();
  }

  /// Whether this step has handled stored messages, and only their senders wait for it.
  boolean onlyConfirms() {
    return !outputs.isEmpty() && outputs.stream().allMatch(Arrivals.Confirmation.class::isInstance);
  }

  /// Whether the store has a state after this step.
  boolean leavesState(boolean before) {
    return state == null ? before : state != DELETED;
  }

  /// Whether the store has the mark "has work" after this step.
  boolean leavesWork(boolean before) {
    return journal == null ? before : journal.hasWork();
  }

  /// {@return what this step counts for the limit of waiting steps and outputs}
  int weight() {
    return outputs.size() + count;
  }

  /// {@return this step as a store gets it}
  ///
  /// @throws IllegalArgumentException if the state cannot be written as text
  Change change(
      Store.Owned actor,
      long revision,
      Translator writes,
      Translator.@Nullable StateWriter writer,
      Optional<Instant> wakeAt,
      Optional<Instant> expires) {
    nextWriter = state == DELETED || followsDeletion ? null : writer;
    Change.StateChange newState = new Change.StateChange.Kept();
    if (state == DELETED) {
      newState = new Change.StateChange.Deleted();
    } else if (state != null) {
      var written = (nextWriter == null ? writes.stateWriter() : nextWriter).write(state);
      nextWriter = written.next();
      newState = new Change.StateChange.Replaced(written.text());
    }
    return new Change(
        actor.actor(),
        actor.epoch(),
        revision,
        newState,
        wakeAt,
        expires,
        present(timers),
        absent(timers),
        sent,
        confirmed,
        replies(true),
        replies(false));
  }

  /// {@return the keys of the new state in each index; none if the state stays}
  Map<String, Set<String>> keysIn(List<Index<?>> indexes) {
    Object next = state;
    return next == null || indexes.isEmpty()
        ? Map.of()
        : indexes.stream()
            .collect(
                Collectors.toMap(
                    Index::name, index -> next == DELETED ? Set.of() : index.keysOf(next)));
  }

  /// @param storedKeys the keys that this owner has stored last
  Remarks remarks(Map<String, Set<String>> storedKeys) {
    Map<String, Set<String>> changedKeys = Map.of();
    if (!keys.isEmpty()) {
      changedKeys = new HashMap<>(keys);
      changedKeys.entrySet().removeAll(storedKeys.entrySet());
    }
    if (failures.isEmpty()
        && receipts.isEmpty()
        && journal == null
        && events == null
        && taken.isEmpty()
        && changedKeys.isEmpty()) {
      return Remarks.none();
    }
    Map<String, RequestNote> notes = new HashMap<>();
    receipts.forEach((id, receipt) -> receipt.note.ifPresent(note -> notes.put(id, note)));
    return new Remarks(
        present(failures),
        absent(failures),
        notes,
        Optional.ofNullable(journal),
        changedKeys,
        Optional.ofNullable(events),
        taken);
  }

  private List<StoredReply> replies(boolean first) {
    return receipts.isEmpty()
        ? List.of()
        : receipts.values().stream()
            .filter(each -> each.isFirst == first)
            .map(Receipt::reply)
            .toList();
  }

  private static <T> List<T> present(Map<String, Optional<T>> changes) {
    return changes.isEmpty()
        ? List.of()
        : changes.values().stream().flatMap(Optional::stream).toList();
  }

  private static <T> List<String> absent(Map<String, Optional<T>> changes) {
    return changes.isEmpty()
        ? List.of()
        : changes.keySet().stream()
            .filter(key -> changes.getOrDefault(key, Optional.empty()).isEmpty())
            .toList();
  }
}
