package dev.talma.internal.durable.actor;

import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the values of rows that share a changeable part with the state, or with another row. An
/// order that was put with the list of a cart must stay as it is when that cart is emptied.
final class SharedParts {
  private final Set<Object> ofState = Collections.newSetFromMap(new IdentityHashMap<>());
  private final IdentityHashMap<Object, HeldValue> owners = new IdentityHashMap<>();
  private final Set<HeldValue> shared = new HashSet<>();

  SharedParts(Stream<Object> ofState) {
    ofState.forEach(this.ofState::add);
  }

  /// Adds a value that a step has changed or written.
  void add(HeldValue value) {
    for (Object part : value.snapshot == null ? List.of() : value.snapshot.changeableParts()) {
      HeldValue other = owners.put(part, value);
      if (ofState.contains(part)) {
        shared.add(value);
      } else if (other != null && other != value) {
        // The collections of a read value belong to its row.
        Stream.of(value, other).filter(HeldValue::needsComparing).forEach(shared::add);
      }
    }
  }

  boolean isShared(HeldValue value) {
    return shared.contains(value);
  }
}
