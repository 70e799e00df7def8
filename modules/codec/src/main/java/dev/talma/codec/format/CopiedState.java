package dev.talma.codec.format;

import dev.talma.durable.Translator.Snapshot;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/// A [Snapshot] that a [Copier] has made.
///
/// @param records the copy of each record in `state` that can change
record CopiedState(
    Json.Kind kind, Object state, Object copy, IdentityHashMap<Object, Object> records)
    implements Snapshot {

  /// {@return the snapshot of a state that the program has not got yet} The program gets the copy.
  static CopiedState beginningWith(Json.Kind kind, Object stored) {
    var pass = new Copier.Pass();
    Object state = kind.copy(stored, null, pass);
    var records = new IdentityHashMap<Object, Object>(pass.copies().size());
    pass.copies().forEach((original, copied) -> records.put(copied, original));
    return new CopiedState(kind, state, stored, records);
  }

  static CopiedState of(Json.Kind kind, Object state, @Nullable Object former, Copier.Pass pass) {
    return new CopiedState(kind, state, kind.copy(state, former, pass), pass.copies());
  }

  @Override
  public boolean hasChanged() {
    try {
      return !kind.copier().isSame(state, copy);
    } catch (RuntimeException _) { // a converter refuses the new value; `next` reports that
      return true;
    }
  }

  @Override
  public Snapshot next(Object next) {
    return of(kind, next, copy, new Copier.Pass(records));
  }

  @Override
  public Snapshot restored() {
    return beginningWith(kind, copy);
  }
}
