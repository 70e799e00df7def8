package dev.talma.store.internal.memory;

import dev.talma.admin.InputIndexes;
import dev.talma.durable.Change;
import dev.talma.durable.Change.StateChange;
import dev.talma.durable.JournalChange;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.JournalHead;
import dev.talma.durable.Loaded;
import dev.talma.durable.Remarks;
import dev.talma.durable.RequestNote;
import dev.talma.durable.Store;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredReply;
import dev.talma.durable.StoredTimer;
import dev.talma.jdbc.ActorLookups;
import dev.talma.store.internal.sql.jdbc.ColumnText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The data of one actor in a [MemoryStore], whose lock guards them.
public final class MemoryActorData {

  public long epoch;
  public long revision;
  public @Nullable String state;
  public @Nullable Instant wake;
  @Nullable Instant expires;
  public final SortedMap<String, StoredTimer> timers = new TreeMap<>();
  public final NavigableMap<Long, StoredMessage> outbox = new TreeMap<>();
  public final Map<String, StoredReply> replies = new HashMap<>();
  public final Map<String, RequestNote> notes = new HashMap<>();
  public final MemoryActorMaps maps = new MemoryActorMaps();
  public final List<JournalEntry> journal = new ArrayList<>();
  public Optional<String> label = Optional.empty();
  private boolean hasWork;
  Optional<Instant> ended = Optional.empty();
  final Map<String, MemoryIndexes.Keys> keys = new HashMap<>();

  Optional<MemoryIndexes.Keys> keys(String index) {
    return Optional.ofNullable(keys.get(index));
  }

  boolean hasState(Instant now) {
    return state != null && (expires == null || expires.isAfter(now));
  }

  public JournalHead head() {
    return new JournalHead(journal.size(), label, hasWork);
  }

  public Loaded loaded(int mostMessages) {
    return new Loaded(
        epoch,
        revision,
        Optional.ofNullable(state),
        timers.values().stream().sorted(Comparator.comparing(StoredTimer::due)).toList(),
        outbox.values().stream().limit(mostMessages).toList());
  }

  /// {@return the data without an expired state} Changes nothing.
  public Loaded read(Instant now) {
    Loaded all = loaded(Integer.MAX_VALUE);
    return expires == null || expires.isAfter(now)
        ? all
        : new Loaded(epoch, revision, Optional.empty(), all.timers(), all.outbox());
  }

  public void expire(Instant now) {
    if (expires != null && !expires.isAfter(now)) {
      state = null;
      expires = null;
    }
  }

  /// Renews the lease, if there is no state.
  public void keep(Instant now) {
    expire(now);
    if (state == null) {
      expires = now.plus(Store.LEASE);
    }
  }

  /// As a database does, deletes the row of the state if the lease is over. The replies stay.
  ///
  /// @param hasFailures whether the actor owns failures
  public void deleteIfEmpty(Instant now, boolean hasFailures) {
    if (expires == null ? state != null : expires.isAfter(now)) {
      return;
    }
    boolean isOver = expires != null && (state == null || !expires.isAfter(now.minus(Store.LEASE)));
    keep(now);
    if (isOver && maps.expire()) {
      epoch = -1; // an owner that has missed the end of its lease must not go on without its rows
    }
    boolean hasJournal = !journal.isEmpty() || label.isPresent();
    if (isOver
        && wake == null
        && timers.isEmpty()
        && outbox.isEmpty()
        && maps.isEmpty()
        && !hasFailures
        && !hasJournal) {
      keys.remove(ActorLookups.LIFE_INDEX);
      epoch = 0;
      revision = 0;
    }
  }

  public void markEnded(Instant time) {
    ended = Optional.of(ColumnText.kept(time));
  }

  /// Forgets an actor that has ended by a time, unless it has to run. Its replies stay.
  public void deleteIfEnded(Instant latest) {
    if (wake == null && ended.filter(it -> !it.isAfter(latest)).isPresent()) {
      apply(new JournalChange(true, List.of(), Optional.empty(), false));
      ended = Optional.empty();
      state = null;
      epoch = 0;
      revision = 0;
    }
  }

  /// Whether a database would have a row in the table of the states.
  public boolean exists() {
    return epoch != 0;
  }

  public void apply(Change change, Remarks remarks) {
    revision = change.revision();
    wake = change.wake().map(ColumnText::kept).orElse(null);
    Instant lease = state == null && change.state() instanceof StateChange.Kept ? expires : null;
    expires =
        change
            .expires()
            .map(end -> lease != null && lease.isAfter(end) ? lease : ColumnText.kept(end))
            .orElse(null);
    switch (change.state()) {
      case StateChange.Kept() -> {}
      case StateChange.Replaced(String text) -> state = text;
      case StateChange.Deleted() -> state = null;
    }
    timers.keySet().removeAll(change.endedTimers());
    for (StoredTimer timer : change.timers()) {
      timers.put(
          timer.key(),
          new StoredTimer(
              timer.key(), ColumnText.kept(timer.due()), timer.period(), timer.message()));
    }
    outbox.keySet().removeAll(change.confirmed());
    for (StoredMessage message : change.sent()) {
      outbox.put(
          message.number(),
          new StoredMessage(
              message.number(),
              message.target(),
              ColumnText.kept(message.sent()),
              message.message()));
    }
    for (StoredReply reply : change.replies()) {
      replies.put(reply.request(), kept(reply));
    }
    for (StoredReply reply : change.lateReplies()) {
      replies.replace(reply.request(), kept(reply));
    }
    notes.putAll(remarks.notes());
    remarks.journal().ifPresent(this::apply);
    remarks
        .keys()
        .forEach((index, all) ->
            keys.put(index, new MemoryIndexes.Keys(all, epoch, OptionalLong.empty())));
  }

  private void apply(JournalChange change) {
    if (change.clears()) {
      if (!journal.stream().findFirst().equals(change.entries().stream().findFirst())) {
        keys.keySet().removeIf(index -> index.endsWith(InputIndexes.SEPARATOR));
      }
      journal.clear();
    }
    journal.addAll(change.entries());
    ended = ended.filter(_ -> label.equals(change.label()));
    label = change.label();
    hasWork = change.hasWork();
  }

  private static StoredReply kept(StoredReply reply) {
    return new StoredReply(
        reply.request(), reply.reply(), ColumnText.kept(reply.at()), reply.message());
  }
}
