package dev.talma.internal.durable.actor;

import dev.talma.durable.ActorId;
import dev.talma.durable.StateNotStoredException;
import dev.talma.internal.durable.io.DurabilityLogging;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Finds the value of a row that an actor changes in place after the message that has read or put it,
/// and does not put. Such a change is not stored. This class writes no data.
///
/// The lists, sets and maps that a read has returned report their changes, so they cost nothing until
/// they change. Such a change is rejected at the end of its message.
///
/// Any other mutable value has to be compared with its copy. The actor keeps a small sample of those
/// values, and compares a part of the sample after each message. So the cost does not depend on the
/// number of rows. But a change can remain unnoticed, or show after its message was confirmed, so it
/// only causes a warning.
///
/// *Threading*: only the actor.
final class LateMutationCheck {
  private static final int MAX_SAMPLED_VALUES = 16;
  private static final int MAX_SAMPLED_CHARACTERS = 64_000;

  /// How many characters of JSON are compared for each message, on average. After the comparison of a
  /// value with 50,000 characters, 49 messages compare nothing.
  private static final int CHARACTERS_PER_MESSAGE = 1_000;

  /// A smaller value counts with this size, so a message compares at most four values.
  private static final int MIN_CHARACTERS = 250;

  /// The limit for the samples of all actors of a system together, for each class of values.
  private static final int MAX_CHARACTERS_OF_ALL = 500_000;

  private record Value(StoredMapValues<?> map, TrackedRowValue held, int size) {
    Value(StoredMapValues<?> map, TrackedRowValue held) {
      this(map, held, Math.max(held.characters, MIN_CHARACTERS));
    }
  }

  private final ActorId actor;
  private final DurabilityLogging log;

  /// The values of earlier messages that have reported a change during the current message.
  private final List<Value> reported = new ArrayList<>(0);

  /// The oldest value is the first.
  private final List<Value> sample = new ArrayList<>(0);

  private int nextToCompare;
  private int credit;

  LateMutationCheck(ActorId actor, DurabilityLogging log) {
    this.actor = actor;
    this.log = log;
  }

  /// Notes the change of a value of an earlier message. The current message may still put it.
  void report(StoredMapValues<?> map, TrackedRowValue held) {
    reported.add(new Value(map, held));
  }

  /// Called before the last unit of work of a message ends. For example, an actor has kept the cart
  /// that it has read at its start, adds tea, and replies. Without a `put`, the tea would be lost.
  ///
  /// @param current gives the values of the current message that do not report their changes
  /// @throws StateNotStoredException if a reported change was not put
  void rejectReported(Supplier<Stream<TrackedRowValue>> current) {
    while (!reported.isEmpty()) {
      Value value = reported.removeLast();
      if (isLost(value)) {
        if (!wasPutUnderAnotherKey(value.held, Stream.concat(current.get(), sampled()))) {
          throw value.map.refused(
              "an earlier message has read, and has not put it, so the change would be lost. Call put in the message that changes the value. For a draft or a buffer, change a copy");
        }
        value.held.snapshot = null;
      }
    }
  }

  /// Called if a unit of work has crashed, whose changes must not fail the next message.
  void forgetReported() {
    reported.clear();
  }

  /// Offers a value of the current message that does not report its changes. A full sample drops the
  /// value in its middle: a program most likely keeps what it took at its start, or last.
  void sample(StoredMapValues<?> map, TrackedRowValue held) {
    if (log.hasReportedLateChange(map.rows)) {
      return;
    }
    drop(it -> it.held == held || !it.map.hasRow(it.held));
    Value added = new Value(map, held);
    sample.add(added);
    log.sampledCharacters(map.rows).add(added.size);
    while (sample.size() > MAX_SAMPLED_VALUES || (sample.size() > 1 && isSampleTooLarge())) {
      TrackedRowValue middle = sample.get((sample.size() - 1) / 2).held;
      drop(it -> it.held == middle);
    }
    if (log.sampledCharacters(map.rows).sum() > MAX_CHARACTERS_OF_ALL) {
      drop(it -> it.held == held);
    }
  }

  private void drop(Predicate<Value> isDropped) {
    for (Iterator<Value> values = sample.iterator(); values.hasNext(); ) {
      Value each = values.next();
      if (isDropped.test(each)) {
        values.remove();
        log.sampledCharacters(each.map.rows).add(-each.size);
      }
    }
  }

  /// Leaves the room of this sample to other actors.
  void end() {
    drop(_ -> true);
  }

  private boolean isSampleTooLarge() {
    return sample.stream().mapToLong(Value::size).sum() > MAX_SAMPLED_CHARACTERS;
  }

  /// Called at the end of a message, after its values were offered to the sample.
  void check() {
    drop(
        it ->
            it.held.snapshot == null
                || !it.map.hasRow(it.held)
                || log.hasReportedLateChange(it.map.rows));
    credit = Math.min(credit + CHARACTERS_PER_MESSAGE, CHARACTERS_PER_MESSAGE);
    for (int left = sample.size(); left > 0 && credit > 0; left--) {
      nextToCompare = (nextToCompare + 1) % sample.size();
      Value value = sample.get(nextToCompare);
      if (!value.map.isCurrent(value.held)) {
        credit -= value.size();
        warnIfChanged(value);
      }
    }
  }

  private static boolean isLost(Value value) {
    TrackedRowValue held = value.held;
    return !value.map.isCurrent(held) && value.map.hasRow(held) && held.hasChanged();
  }

  private Stream<TrackedRowValue> sampled() {
    return sample.stream().map(Value::held);
  }

  private void warnIfChanged(Value value) {
    TrackedRowValue held = value.held;
    if (isLost(value)) {
      if (!wasPutUnderAnotherKey(held, sampled())) {
        log.lateChange(actor, value.map.rows);
      }
      held.snapshot = null;
    }
  }

  /// For example, an actor refills a buffer that it has put under "page 1", and puts it under
  /// "page 2". The change was meant for the second row, and is stored.
  private static boolean wasPutUnderAnotherKey(
      TrackedRowValue changed, Stream<TrackedRowValue> others) {
    try {
      Set<Object> parts = Collections.newSetFromMap(new IdentityHashMap<>());
      parts.addAll(Objects.requireNonNull(changed.snapshot).changeableParts());
      return others
          .filter(later -> later.message > changed.message)
          .anyMatch(
              later ->
                  later.snapshot != null
                      && later.snapshot.changeableParts().stream().anyMatch(parts::contains));
    } catch (RuntimeException _) {
      return false; // the value cannot be stored any more, or another thread is changing it
    }
  }
}
