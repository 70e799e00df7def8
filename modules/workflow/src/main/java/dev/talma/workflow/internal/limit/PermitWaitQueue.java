package dev.talma.workflow.internal.limit;

import dev.talma.durable.Journal;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.ValueCodec;
import dev.talma.workflow.internal.model.LimitCommand.Ticket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// The tickets that wait for one limit. They are rows of its journal; the memory has only their
/// numbers and hashes.
///
/// A *sub-queue* has the tickets of one key and priority. The tag `WAIT` adds a ticket to a
/// sub-queue, and `TAKE` removes the sub-queue's first ticket. The journal is rewritten when it has
/// few waiting tickets.
///
/// *Threading*: the limit's actor.
final class PermitWaitQueue {
  private static final int PAGE = 200;
  private static final int LOADED_PAGE = 10_000;
  private static final int MOST_CACHED = 20_000;
  private static final int MOST_REWRITTEN = 50_000;

  private final Journal journal;
  private final ValueCodec<Ticket> codec;
  private final Map<SubQueue, SubQueue> subQueues = new HashMap<>();

  /// The sub-queues whose keys may be below their limits, by priority, in round-robin order.
  private final NavigableMap<Integer, Deque<SubQueue>> ready =
      new TreeMap<>(Comparator.reverseOrder());

  private final Map<Long, List<SubQueue>> blocked = new LinkedHashMap<>();

  /// The JSON of some tickets, by the numbers of their rows.
  private final SequencedMap<Long, String> cache = new LinkedHashMap<>();

  private final StringHashMultiset waiting = new StringHashMultiset();
  private long size;

  private static final class Row {
    final long hash;
    long number;
    @Nullable Row next;

    Row(long number, String json) {
      this.hash = StringHashMultiset.of(json);
      this.number = number;
    }
  }

  /// A sub-queue is never empty. It is its own key in a map, because there may be a million.
  private static final class SubQueue {
    final int priority;
    final long key;
    Row first;
    Row last;

    SubQueue(int priority, long key, Row row) {
      this.priority = priority;
      this.key = key;
      this.first = row;
      this.last = first;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof SubQueue that && key == that.key && priority == that.priority;
    }

    @Override
    public int hashCode() {
      return Long.hashCode(key) + priority;
    }

    String tag(String word) {
      return word + " " + priority + " " + key;
    }
  }

  PermitWaitQueue(Journal journal, ValueCodec<Ticket> codec) {
    this.journal = journal;
    this.codec = codec;
    for (long after = 0; after < journal.size(); after += LOADED_PAGE) {
      for (JournalEntry entry : journal.read(after, LOADED_PAGE)) {
        String[] tag = entry.tag().split(" ", 3);
        var subQueue =
            new SubQueue(
                Integer.parseInt(tag[1]),
                Long.parseLong(tag[2]),
                new Row(entry.number(), entry.json()));
        boolean _ =
            tag[0].equals("WAIT")
                ? link(subQueue)
                : unlink(Objects.requireNonNull(subQueues.get(subQueue)));
      }
    }
    subQueues.values().stream()
        .sorted(Comparator.comparingLong(subQueue -> subQueue.first.number))
        .forEach(this::queue);
  }

  static boolean isTicket(JournalEntry entry) {
    return entry.tag().startsWith("WAIT");
  }

  long size() {
    return size;
  }

  /// Whether a ticket may be waiting only for room in the whole limit.
  boolean hasReady() {
    return !ready.isEmpty();
  }

  /// Whether tickets wait for room in their key.
  boolean isBlocked(long key) {
    return blocked.containsKey(key);
  }

  /// Adds a ticket, unless it waits already: a workflow asks again after each replay.
  void add(Ticket ticket) {
    String json = codec.write(ticket);
    var row = new Row(journal.size() + 1, json);
    if (waiting.contains(row.hash)) {
      return;
    }
    var subQueue = new SubQueue(ticket.priority(), ticket.key(), row);
    JournalEntry entry = journal.append(subQueue.tag("WAIT"), json);
    if (cache.size() < MOST_CACHED / 2) {
      cache.put(entry.number(), entry.json());
    }
    if (link(subQueue)) {
      queue(subQueue);
    }
  }

  /// {@return whether the sub-queue is new}
  private boolean link(SubQueue added) {
    size++;
    waiting.add(added.first.hash);
    SubQueue known = subQueues.putIfAbsent(added, added);
    if (known != null) {
      known.last.next = added.first;
      known.last = added.first;
    }
    return known == null;
  }

  /// {@return whether the sub-queue has further tickets}
  private boolean unlink(SubQueue subQueue) {
    size--;
    waiting.remove(subQueue.first.hash);
    Row next = subQueue.first.next;
    if (next == null) {
      subQueues.remove(subQueue);
    } else {
      subQueue.first = next;
    }
    return next != null;
  }

  private void queue(SubQueue subQueue) {
    ready.computeIfAbsent(subQueue.priority, _ -> new ArrayDeque<>(1)).add(subQueue);
  }

  /// Removes the next ticket whose key has room. The other keys rest until [#unblock].
  Optional<Ticket> take(LongPredicate hasRoom) {
    while (!ready.isEmpty()) {
      Deque<SubQueue> roundRobin = Objects.requireNonNull(ready.firstEntry()).getValue();
      SubQueue subQueue = roundRobin.remove();
      if (roundRobin.isEmpty()) {
        ready.remove(subQueue.priority);
      }
      if (hasRoom.test(subQueue.key)) {
        Ticket ticket = codec.read(takeJson(subQueue.first.number));
        JournalEntry _ = journal.append(subQueue.tag("TAKE"), "null");
        if (unlink(subQueue)) {
          queue(subQueue);
        }
        compact();
        return Optional.of(ticket);
      }
      blocked.computeIfAbsent(subQueue.key, _ -> new ArrayList<>(1)).add(subQueue);
    }
    return Optional.empty();
  }

  private String takeJson(long number) {
    if (!cache.containsKey(number)) {
      while (cache.size() > MOST_CACHED) {
        var _ = cache.pollFirstEntry();
      }
      journal.read(number - 1, PAGE).stream()
          .filter(PermitWaitQueue::isTicket)
          .forEach(entry -> cache.put(entry.number(), entry.json()));
    }
    return Objects.requireNonNull(cache.remove(number), "a row of the backlog");
  }

  /// Rewrites the journal when only one row in a hundred still waits.
  private void compact() {
    if (size > MOST_REWRITTEN || journal.size() < 100 * size + (size == 0 ? 0 : 1_000)) {
      return;
    }
    NavigableMap<Long, Map.Entry<SubQueue, Row>> rows = new TreeMap<>();
    for (SubQueue subQueue : subQueues.values()) {
      for (Row row = subQueue.first; row != null; row = row.next) {
        rows.put(row.number, Map.entry(subQueue, row));
      }
    }
    Iterator<String> texts = rows.keySet().stream().map(this::takeJson).toList().iterator();
    journal.clear();
    cache.clear();
    rows.values()
        .forEach(each ->
            each.getValue().number =
                journal.append(each.getKey().tag("WAIT"), texts.next()).number());
  }

  void unblock(long key) {
    Optional.ofNullable(blocked.remove(key)).ifPresent(all -> all.forEach(this::queue));
  }

  void unblockAll() {
    List.copyOf(blocked.keySet()).forEach(this::unblock);
  }
}
