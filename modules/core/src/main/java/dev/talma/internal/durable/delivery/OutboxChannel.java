package dev.talma.internal.durable.delivery;

import dev.talma.durable.ActorId;
import dev.talma.internal.work.OutputAwaitingCommit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The order of the outputs from one actor to one named actor. This class only decides what is sent
/// next; the [Outbox] sends it.
///
/// *Threading*: the lock of the [Outbox] guards a channel.
final class OutboxChannel {
  final ActorId to;

  /// The entries that are on their way or wait, by place.
  private final NavigableMap<Long, OutboxEntry> entries = new TreeMap<>();

  /// The entries that wait.
  private final NavigableMap<Long, OutboxEntry> waiting = new TreeMap<>();

  /// The outputs that wait behind messages that are not read yet.
  final Deque<OutboxEntry.Unstored> deferred = new ArrayDeque<>(0);

  /// The lowest number that this channel has to read itself: see [OutboxChannels].
  long gap = OutboxChannels.NONE;

  /// The sum of the weights of the stored messages in this channel.
  long weight;

  private long places;

  /// How many pauses in a row were no fault of a message.
  int interruptions;

  /// Identifies the present pause; null if there is none. A paused channel sends nothing.
  @Nullable Object pause;

  /// Whether a thread is sending. Only one thread sends, which keeps the order.
  boolean isSending;

  /// Whether the receiver may start for these messages. Until then, nothing is sent.
  private boolean isAdmitted = true;

  private boolean hasAsked;

  OutboxChannel(ActorId to) {
    this.to = to;
  }

  /// {@return true only at the first call; the caller then has to see to a call of [#admit()]}
  boolean needsAdmission() {
    boolean isFirst = !hasAsked;
    hasAsked = true;
    isAdmitted &= !isFirst;
    return isFirst;
  }

  void admit() {
    hasAsked = true;
    isAdmitted = true;
  }

  /// What has to be done next.
  sealed interface Action {
    /// Send a stored message.
    ///
    /// @param after see [StoredMessageTransport.Header#after()]
    record Send(OutboxEntry.Stored entry, long after, boolean repeated, int retries)
        implements Action {}

    /// Ask the receiver whether it has taken the message before an unstored entry.
    record Probe(OutboxEntry.Unstored entry, OutboxEntry.Stored before) implements Action {}

    record Release(OutputAwaitingCommit output) implements Action {}
  }

  void add(OutboxEntry entry) {
    put(entry, places++);
  }

  /// Adds an entry before all those of [#add], and ends their pause.
  void addAhead(OutboxEntry entry) {
    if (entries.headMap(0L).isEmpty()) {
      pause = null;
    }
    put(entry, Long.MIN_VALUE + places++);
  }

  private void put(OutboxEntry entry, long place) {
    entry.place = place;
    entries.put(entry.place, entry);
    waiting.put(entry.place, entry);
  }

  /// {@return whether the channel had the entry}
  boolean remove(OutboxEntry entry) {
    waiting.remove(entry.place, entry);
    return entries.remove(entry.place, entry);
  }

  boolean contains(OutboxEntry entry) {
    return entries.get(entry.place) == entry;
  }

  /// Lets an entry wait again.
  ///
  /// @return whether no earlier entry waits
  boolean takeBack(OutboxEntry entry) {
    waiting.put(entry.place, entry);
    return waiting.firstKey() == entry.place;
  }

  List<OutboxEntry> entries() {
    return List.copyOf(entries.values());
  }

  boolean hasWaiting() {
    return !waiting.isEmpty();
  }

  boolean isEmpty() {
    return entries.isEmpty();
  }

  boolean isUnused() {
    return entries.isEmpty() && deferred.isEmpty() && gap == OutboxChannels.NONE && !isSending;
  }

  /// {@return the next action; null if nothing can be sent now}
  @Nullable Action next() {
    if (waiting.isEmpty() || !isAdmitted) {
      return null;
    }
    OutboxEntry first = waiting.firstEntry().getValue();
    // All entries before the first waiting entry are stored messages on their way.
    Map.Entry<Long, OutboxEntry> lower = entries.lowerEntry(first.place);
    OutboxEntry.Stored before = lower == null ? null : (OutboxEntry.Stored) lower.getValue();
    switch (first) {
      case OutboxEntry.Unstored entry -> {
        if (before == null || entry.isCleared) {
          boolean _ = remove(entry);
          return new Action.Release(entry.output);
        }
        if (entry.isProbing || pause != null) {
          return null;
        }
        entry.isProbing = true;
        return new Action.Probe(entry, before);
      }
      case OutboxEntry.Stored entry -> {
        if (entry.isParking || pause != null) {
          return null;
        }
        waiting.remove(entry.place);
        boolean repeated = entry.isRepeated;
        entry.isRepeated = true;
        return new Action.Send(
            entry,
            before == null ? 0 : before.stored.number(),
            repeated,
            entry.failure == null ? 0 : entry.failure.retries());
      }
    }
  }
}
