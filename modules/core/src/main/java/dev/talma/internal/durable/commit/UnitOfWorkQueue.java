package dev.talma.internal.durable.commit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Queues the units of work of an actor that are not stored yet, and decides which of them form the
/// next batch. This class stores nothing itself.
final class UnitOfWorkQueue {
  static final int MOST_WAITING = 1_000;

  private final Deque<UnitOfWork> queue = new ArrayDeque<>(1);

  /// The units of work of the batch that is being stored; empty if there is none.
  private List<UnitOfWork> storing = List.of();

  /// The greatest number of units of work in the next batch.
  private int limit = Integer.MAX_VALUE;

  /// Whether the queue has a unit of work that must not wait for a later one.
  private boolean isUrgent;

  /// The units of work of `storing`, merged into one.
  private @Nullable UnitOfWork batch;

  /// The sum of the weights of the units of work whose outputs are not sent yet.
  private int weight;

  /// The sum of [UnitOfWork#accepted] of the same units of work.
  private int accepted;

  int accepted() {
    return accepted;
  }

  boolean hasUnreported() {
    return Stream.concat(storing.stream(), queue.stream()).anyMatch(it -> it.isUnreported);
  }

  boolean hasRoom() {
    return weight < MOST_WAITING;
  }

  boolean isEmpty() {
    return storing.isEmpty() && queue.isEmpty();
  }

  boolean isStoring() {
    return !storing.isEmpty();
  }

  /// Adds a unit of work, which waits until [#flush()] is called. Units without stored work are
  /// merged, so that only the last of their states stays in memory.
  void add(UnitOfWork unit) {
    weight += unit.weight();
    accepted += unit.accepted;
    UnitOfWork last = queue.peekLast();
    if (last != null
        && last.works.isEmpty()
        && unit.works.isEmpty()
        && last.isInternal() == unit.isInternal()) {
      last.append(unit);
    } else {
      queue.add(unit);
    }
  }

  void flush() {
    isUrgent = !queue.isEmpty();
  }

  /// Whether a batch has to begin now.
  boolean isDue() {
    return isUrgent && !isStoring();
  }

  /// {@return the next batch as one unit of work} Call this only if a batch [is due][#isDue()].
  UnitOfWork begin() {
    storing = new ArrayList<>();
    while (storing.size() < limit && !queue.isEmpty()) {
      storing.add(queue.remove());
    }
    flush();
    if (storing.size() == 1) {
      batch = storing.getFirst();
    } else {
      batch = new UnitOfWork();
      storing.forEach(batch::append);
    }
    return batch;
  }

  /// {@return the batch that is being stored}
  UnitOfWork batch() {
    return Objects.requireNonNull(batch);
  }

  /// Called when the store has accepted the batch. {@return that batch}
  UnitOfWork stored() {
    UnitOfWork stored = batch();
    batch = null;
    storing = List.of();
    limit = limit > MOST_WAITING ? Integer.MAX_VALUE : 2 * limit;
    return stored;
  }

  /// Called when the outputs of a stored batch are sent.
  void released(UnitOfWork stored) {
    weight -= stored.weight();
    accepted -= stored.accepted;
  }

  /// Takes the batch back, so that the next batch is its first half.
  ///
  /// @return false if the batch is a single unit of work; nothing has changed then
  boolean halve() {
    if (storing.size() == 1) {
      return false;
    }
    limit = storing.size() / 2;
    storing.reversed().forEach(queue::addFirst);
    storing = List.of();
    flush();
    return true;
  }

  /// {@return all units of work, which this object forgets}
  List<UnitOfWork> clear() {
    List<UnitOfWork> all = Stream.concat(storing.stream(), queue.stream()).toList();
    storing = List.of();
    queue.clear();
    batch = null;
    weight -= all.stream().mapToInt(UnitOfWork::weight).sum();
    accepted -= all.stream().mapToInt(it -> it.accepted).sum();
    isUrgent = false;
    return all;
  }
}
