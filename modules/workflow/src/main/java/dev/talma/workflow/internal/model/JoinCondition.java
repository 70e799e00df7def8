package dev.talma.workflow.internal.model;

import java.time.Instant;
import java.util.Optional;

/// What has to arrive before a wait for promises can end. With this value, the workflow's actor
/// stores other arrivals without reading the journal or replaying the function.
///
/// For example, a function with 1,001 entries waits for all of its 1,000 children. Unless a child
/// fails, the wait cannot end before the journal has 2,001 entries. Such a lower bound stays true
/// when entries are appended.
///
/// @param key repeats that of the wait, because a stored condition can be stale: the code of format
///   6 copies unknown fields to the next call
/// @param since repeats that of the wait, because a restart can use the key again
/// @param entries the smallest size of the journal with which the wait can succeed
/// @param endsAtFailure whether a failed promise ends the wait earlier
/// @param onlyEnd the name of the missing end, if the wait needs no other arrival
public record JoinCondition(
    String key,
    Optional<Instant> since,
    int entries,
    boolean endsAtFailure,
    Optional<String> onlyEnd) {
  /// Whether the function has to see an arrival now.
  ///
  /// @param size the size of the journal, with the arrival
  public boolean mayBeMetBy(Entry arrival, int size) {
    if (arrival.isNote()) {
      return true;
    }
    if (arrival.value().isRemainsOfChild()) {
      return false;
    }
    return onlyEnd
        .map(arrival.call().name()::equals)
        .orElse(size >= entries || (endsAtFailure && arrival.value().isMark()));
  }

  /// {@return this condition, after the journal has got an entry that ends no promise}
  public JoinCondition plusEntry() {
    return new JoinCondition(key, since, entries + 1, endsAtFailure, onlyEnd);
  }
}
