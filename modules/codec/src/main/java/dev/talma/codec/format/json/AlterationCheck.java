package dev.talma.codec.format.json;

import dev.talma.codec.format.copy.Alteration;
import dev.talma.codec.format.copy.Copier;
import dev.talma.codec.format.types.MalformedException;
import dev.talma.codec.format.types.UnwritableException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Rejects a new state or row with a collection that a load would [alter][Alteration]. The copy of
/// the value has visited each collection already, so the check needs no pass of its own.
///
/// A constructor may restore the collection, as with `prices = new TreeMap<>(prices)`. One trial load
/// shows that, and its result holds for all later values.
///
/// *Threading*: any thread.
final class AlterationCheck {
  private final ActorJsonCodec.Kind kind;
  private final Set<Alteration.At> restored = ConcurrentHashMap.newKeySet();

  AlterationCheck(ActorJsonCodec.Kind kind) {
    this.kind = kind;
  }

  /// @param found what the copy of the value has met
  /// @throws IllegalArgumentException if a load would alter the value
  void check(Object value, Map<Alteration.At, Class<?>> found) {
    if (found.isEmpty() || restored.containsAll(found.keySet())) {
      return;
    }
    var afterLoad = new Copier.Pass();
    try {
      Object _ = kind.copy(kind.read(kind.write(value)), null, afterLoad);
    } catch (UnwritableException | MalformedException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    restored.addAll(afterLoad.alterations().keySet());
    found.forEach((at, actual) -> {
      if (!restored.contains(at)) {
        throw new IllegalArgumentException(
            kind.refusal("A load would alter it: " + at.describe(actual)).getMessage());
      }
    });
  }
}
