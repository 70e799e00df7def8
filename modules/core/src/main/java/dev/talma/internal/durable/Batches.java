package dev.talma.internal.durable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/// The steps of an actor that are not stored yet. This class only decides which of them form the
/// next batch; [Commits] stores it.
///
/// *Threading*: the lock of [Commits] guards this object.
final class Batches {
  private final Deque<Step> queue = new ArrayDeque<>();

  /// The steps of the batch that is being stored; empty if there is none.
  private List<Step> storing = List.of();

  /// The greatest number of steps in the next batch.
  private int limit = Integer.MAX_VALUE;

  /// Whether the queue has a step that must not wait for a later one.
  private boolean isUrgent;

  boolean isEmpty() {
    return storing.isEmpty() && queue.isEmpty();
  }

  boolean isStoring() {
    return !storing.isEmpty();
  }

  /// Adds a step, which waits until [#hurry()] is called. Steps without stored work are merged, so
  /// that only the last of their states stays in memory.
  void add(Step step) {
    Step last = queue.peekLast();
    if (last != null
        && last.works.isEmpty()
        && step.works.isEmpty()
        && (last.count == 0) == (step.count == 0)) {
      last.append(step);
    } else {
      queue.add(step);
    }
  }

  void hurry() {
    isUrgent = !queue.isEmpty();
  }

  /// Whether a batch has to begin now.
  boolean isDue() {
    return isUrgent && !isStoring();
  }

  /// Whether a step that waits has a new state.
  boolean hasState() {
    return queue.stream().anyMatch(step -> step.state != null);
  }

  /// {@return the next batch as one step} Call this only if a batch [is due][#isDue()].
  Step begin() {
    storing = new ArrayList<>();
    while (storing.size() < limit && !queue.isEmpty()) {
      storing.add(queue.remove());
    }
    hurry();
    if (storing.size() == 1) {
      return storing.getFirst();
    }
    Step batch = new Step();
    storing.forEach(batch::append);
    return batch;
  }

  /// Called when the store has accepted the batch.
  void stored() {
    storing = List.of();
    limit = limit > Commits.MOST_WAITING ? Integer.MAX_VALUE : 2 * limit;
  }

  /// Takes the batch back, so that the next batch is its first half.
  ///
  /// @return false if the batch is a single step; nothing has changed then
  boolean halve() {
    if (storing.size() == 1) {
      return false;
    }
    limit = storing.size() / 2;
    storing.reversed().forEach(queue::addFirst);
    storing = List.of();
    hurry();
    return true;
  }

  /// {@return all steps, which this object forgets}
  List<Step> clear() {
    List<Step> all = Stream.concat(storing.stream(), queue.stream()).toList();
    storing = List.of();
    queue.clear();
    isUrgent = false;
    return all;
  }
}
