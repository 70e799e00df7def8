package dev.talma.internal;

import dev.talma.durable.StoredReply;
import dev.talma.durable.StoredTimer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The steps of a durable actor (see [Durability]) that are stored together. Until the batch is
/// submitted, the lock of [Commits] guards it.
final class Batch {
  final List<Output> outputs;

  /// The entries by which the store remembers the handled messages from other durable actors. If
  /// such a message arrives again, the actor does not handle it again.
  final List<StoredReply> applied;

  /// The handled requests whose replies the store keeps, because the requests may arrive again.
  final List<RepeatableAsk> requests = new ArrayList<>();

  int steps;

  /// The value of [#state] if the batch deletes the stored state.
  static final Object DELETED = new Object();

  /// The new state; null if the state has not changed.
  @Nullable Object state;

  /// The reminders that have changed, by their keys. The value is empty if the reminder was
  /// deleted.
  final Map<String, Optional<StoredTimer>> reminders = new HashMap<>();

  /// The sent messages that other actors have handled; each entry is the number of one message. The
  /// store can delete these messages.
  final List<Long> confirmed = new ArrayList<>();

  Batch() {
    this(new ArrayList<>(), new ArrayList<>());
  }

  /// @param outputs the outputs of the actor; the batch does not copy this list
  /// @param applied see [#applied]; the batch does not copy this list
  Batch(List<Output> outputs, List<StoredReply> applied) {
    this.outputs = outputs;
    this.applied = applied;
  }

  /// Adds the contents of a later batch.
  void append(Batch later) {
    outputs.addAll(later.outputs);
    applied.addAll(later.applied);
    requests.addAll(later.requests);
    steps += later.steps;
    state = later.state == null ? state : later.state;
    reminders.putAll(later.reminders);
    confirmed.addAll(later.confirmed);
  }

  boolean hasChange() {
    return state != null
        || !reminders.isEmpty()
        || !applied.isEmpty()
        || !confirmed.isEmpty()
        || !requests.isEmpty()
        || outputs.stream().anyMatch(Output::isStored);
  }
}
