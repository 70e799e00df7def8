package dev.talma.internal.durable.actor;

import dev.talma.internal.durable.commit.UnitOfWork;
import dev.talma.internal.durable.io.EnterTimeoutsFormat;
import dev.talma.plumbing.EnterTimeouts;
import dev.talma.plumbing.StoredTimeout;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Stores the [EnterTimeouts] of a durable machine with its state.
///
/// While all of these timeouts are stored, they show by themselves that they were set. So the state gets
/// its [field][EnterTimeoutsFormat] only with the commit that ends one of them. For example, that is the
/// commit in which an open invoice sends its dunning letter, or in which that timeout is parked.
///
/// *Threading*: only the actor.
public final class EnterTimeoutsTracker {
  private final StateChangeTracker state;
  private final Reminders reminders;

  /// The text of the field that the store has; empty for none.
  private String field;

  /// The value after the last unit of work.
  private @Nullable EnterTimeouts kept;

  private @Nullable EnterTimeouts current;

  /// Call this when the reminders are loaded.
  ///
  /// @param field the text of the loaded field
  public EnterTimeoutsTracker(StateChangeTracker state, Reminders reminders, String field) {
    this.state = state;
    this.reminders = reminders;
    this.field = field;
    this.kept = field.isEmpty() ? null : EnterTimeoutsFormat.read(field, anyLeft()).orElse(null);
    this.current = kept;
  }

  public Optional<EnterTimeouts> get() {
    return Optional.ofNullable(current);
  }

  public void set(@Nullable EnterTimeouts value) {
    current = value;
  }

  /// Called when a unit of work has got its state and its reminders.
  void endUnitOfWork(UnitOfWork unit) {
    if (unit.state == UnitOfWork.DELETED) {
      current = null;
    }
    kept = current;
    String wanted =
        kept == null || showThemselves(kept) ? "" : EnterTimeoutsFormat.write(kept, anyLeft());
    if (!wanted.equals(field) && state.addTo(unit)) {
      field = wanted;
      unit.enterTimeouts = wanted;
    }
  }

  void discardUnitOfWork() {
    current = kept;
  }

  private boolean showThemselves(EnterTimeouts timeouts) {
    return !timeouts.reminders().isEmpty()
        && timeouts.reminders().stream().allMatch(key -> reminders.find(key).isPresent());
  }

  private boolean anyLeft() {
    return reminders.any(it -> it.message() instanceof StoredTimeout);
  }
}
