package dev.talma.internal.durable.actor;

import dev.talma.durable.StateNotStoredException;
import dev.talma.spi.PlainText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the values of rows that share a changeable part with the state, or with another row. An
/// order that was put with the list of a cart must stay as it is when that cart is emptied.
final class AliasedValueCheck {
  private final Set<Object> ofState = Collections.newSetFromMap(new IdentityHashMap<>());
  private final IdentityHashMap<Object, List<TrackedRowValue>> owners = new IdentityHashMap<>();

  private final long message;

  /// @param message the number of the present message
  AliasedValueCheck(Stream<Object> ofState, long message) {
    this.message = message;
    ofState.forEach(this.ofState::add);
  }

  /// Adds a value that a unit of work has changed or written.
  void add(TrackedRowValue value) {
    partsOf(value)
        .forEach(part -> owners.computeIfAbsent(part, _ -> new ArrayList<>(1)).add(value));
  }

  /// An older view may be unreadable by now, as a sublist is after a change of its list.
  private List<Object> partsOf(TrackedRowValue value) {
    return value.snapshot == null || (value.isBorrowed && value.message != message)
        ? List.of()
        : value.snapshot.changeableParts();
  }

  /// Whether the change of an earlier message's value is meant for its sender, for the state, or for a
  /// row of the present message.
  ///
  /// @throws StateNotStoredException if it may be meant for any of several rows
  boolean isShared(TrackedRowValue value) {
    List<Object> parts = partsOf(value);
    List<TrackedRowValue> others = otherOwners(value, parts);
    if (value.isBorrowed
        || parts.stream().anyMatch(ofState::contains)
        || others.stream().anyMatch(it -> it.message == message)) {
      return true;
    }
    refuseAny(value, others);
    return false;
  }

  /// Refuses a changed value that shares a part with another row.
  void requireOneRow(TrackedRowValue value) {
    refuseAny(value, otherOwners(value, partsOf(value)));
  }

  private List<TrackedRowValue> otherOwners(TrackedRowValue value, List<Object> parts) {
    return parts.stream()
        .flatMap(part -> owners.getOrDefault(part, List.of()).stream())
        .filter(it -> it != value)
        .toList();
  }

  private static void refuseAny(TrackedRowValue value, List<TrackedRowValue> others) {
    if (others.isEmpty()) {
      return;
    }
    var cause =
        new IllegalStateException(
            "A changed value belongs to the keys \"%s\" and \"%s\". Put it under the key that has to change, or put copies"
                .formatted(PlainText.of(value.key), PlainText.of(others.getFirst().key)));
    throw new StateNotStoredException(String.valueOf(cause.getMessage()), cause);
  }
}
