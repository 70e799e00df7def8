package dev.talma.internal.durable.actor;

import dev.talma.internal.durable.commit.UnitOfWork;
import dev.talma.internal.work.DurableWork;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A part of an actor's data that takes part in each unit of work: it collects its changes until
/// the current unit ends or is discarded.
interface UnitOfWorkChangeSource {
  /// Moves the changes into a unit of work that ends.
  void endUnitOfWork(End end);

  /// Rolls the changes back, because the unit of work has crashed.
  void discardUnitOfWork();

  /// A unit of work that ends.
  ///
  /// @param present the state of the behaviour; null if there is none
  /// @param isComplete false if the actor is in the middle of a message
  /// @param finished the work that the unit has handled completely
  /// @param own that work, and the work that the actor is still handling
  record End(
      UnitOfWork unit,
      @Nullable Object present,
      boolean isComplete,
      List<DurableWork> finished,
      List<DurableWork> own,
      boolean changesTimers) {
    /// Whether the program has changed anything that is stored, in the parts that have ended so
    /// far.
    boolean hasEffects() {
      return unit.state != null || hasOtherEffects();
    }

    /// As [#hasEffects()], but a state that equals the stored one is no change.
    boolean hasNews() {
      return (unit.state != null && !unit.repeatsState) || hasOtherEffects();
    }

    /// Whether a handler has deferred or forwarded a stored request.
    boolean passesOn() {
      for (DurableWork work : own) {
        if (work instanceof DurableWork.Message message && message.passedOn != null) {
          return true;
        }
      }
      return false;
    }

    private boolean hasOtherEffects() {
      return unit.journal != null
          || unit.events != null
          || unit.rows != null
          || !unit.sent.isEmpty()
          || changesTimers;
    }
  }
}
