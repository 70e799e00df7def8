package dev.talma.codec.format.json;

import dev.talma.codec.format.copy.Copier;
import dev.talma.codec.format.copy.MutationListeners;
import dev.talma.codec.format.copy.UncopiedRecord;
import dev.talma.codec.format.types.SubstituteConversion;
import dev.talma.durable.Translator.Snapshot;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A [Snapshot] that a [Copier] has made.
///
/// @param records the copy of each record in `state` that can change
/// @param uncopied the records that `state` and `copy` share, although they can change
record ChangeDetectionSnapshot(
    ActorJsonCodec.Kind kind,
    Object state,
    Object copy,
    IdentityHashMap<Object, Object> records,
    IdentityHashMap<Object, UncopiedRecord> uncopied,
    boolean reportsChanges)
    implements Snapshot {

  /// {@return the snapshot of a state that the program has not got yet} The program gets the copy.
  static ChangeDetectionSnapshot beginningWith(ActorJsonCodec.Kind kind, Object stored) {
    return beginningWith(kind, stored, new Copier.Pass());
  }

  private static ChangeDetectionSnapshot beginningWith(
      ActorJsonCodec.Kind kind, Object stored, Copier.Pass pass) {
    Object state = kind.copy(stored, null, pass);
    var records = new IdentityHashMap<Object, Object>(pass.copies().size());
    pass.copies().forEach((original, copied) -> records.put(copied, original));
    return new ChangeDetectionSnapshot(kind, state, stored, records, pass.uncopied(), false);
  }

  /// {@return the snapshot of a state that the program wants to store}
  static ChangeDetectionSnapshot of(
      ActorJsonCodec.Kind kind, Object state, @Nullable Object former, Copier.Pass pass) {
    ChangeDetectionSnapshot snapshot = unchecked(kind, state, former, pass);
    kind.rejectAlterations(state, pass);
    return snapshot;
  }

  private static ChangeDetectionSnapshot unchecked(
      ActorJsonCodec.Kind kind, Object state, @Nullable Object former, Copier.Pass pass) {
    return new ChangeDetectionSnapshot(
        kind, state, kind.copy(state, former, pass), pass.copies(), pass.uncopied(), false);
  }

  /// A constructor may replace a change-tracking collection. So only a further pass over the state
  /// of the program shows whether all its parts report their changes.
  static ChangeDetectionSnapshot tracking(
      ActorJsonCodec.Kind kind, Object value, boolean isLoaded, Runnable listener) {
    ChangeDetectionSnapshot loaded =
        isLoaded
            ? beginningWith(kind, value, new Copier.Pass(MutationListeners.adding(listener)))
            : null;
    if (loaded != null && loaded.state == value) {
      return new ChangeDetectionSnapshot(
          kind, value, value, loaded.records, loaded.uncopied, loaded.uncopied.isEmpty());
    }
    MutationListeners check = MutationListeners.checking(listener);
    ChangeDetectionSnapshot checked =
        loaded == null
            ? of(kind, value, null, new Copier.Pass(check))
            : unchecked(kind, loaded.state, null, new Copier.Pass(check));
    ChangeDetectionSnapshot first = loaded == null ? checked : loaded;
    return new ChangeDetectionSnapshot(
        kind, first.state, first.copy, first.records, first.uncopied, check.isComplete());
  }

  @Override
  public boolean hasChanged() {
    try {
      return !kind.copier().isSame(state, copy) || hasChangedUncopied();
    } catch (RuntimeException _) { // a converter refuses the new value; `next` reports that
      return true;
    }
  }

  private boolean hasChangedUncopied() {
    return !uncopied.isEmpty() && uncopied.values().stream().anyMatch(UncopiedRecord::hasChanged);
  }

  /// The store writes the copy later, in another thread. So a shared record must never change.
  @Override
  public Snapshot next(Object next) {
    var pass = new Copier.Pass(records).withBeans(SubstituteConversion::roundTripForStore);
    if (uncopied.isEmpty()) {
      return of(kind, next, copy, pass);
    }
    // With the former copy, the pass would treat a shared record as immutable.
    ChangeDetectionSnapshot snapshot = of(kind, next, null, pass);
    uncopied.forEach((record, before) -> {
      if (snapshot.uncopied.containsKey(record) && before.hasChanged()) {
        throw new IllegalArgumentException(kind.refusal(before.problem()).getMessage());
      }
    });
    return snapshot;
  }

  @Override
  public Snapshot restored() {
    return beginningWith(
        kind, hasChangedUncopied() ? kind.copy(copy, null, Copier.Pass.undoing(uncopied)) : copy);
  }

  @Override
  public List<Object> changeableParts() {
    MutationListeners check = MutationListeners.checking(() -> {});
    Object _ = kind.copy(state, null, new Copier.Pass(check));
    return check.silent;
  }
}
