package dev.talma.internal.durable.actor;

import dev.talma.internal.durable.commit.UnitOfWork;
import dev.talma.internal.work.DurableWork;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A part of an actor's data that collects the changes of the present step.
interface UnitOfWorkParticipant {
  /// Moves the changes into a step that ends.
  void endStep(End end);

  /// Takes the changes back, because the step has crashed.
  void discardStep();

  /// A step that ends.
  ///
  /// @param present the state of the behaviour; null if there is none
  /// @param isComplete false if the actor is in the middle of a message
  /// @param finished the work that the step has handled completely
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
      return unit.state != null
          || unit.journal != null
          || unit.events != null
          || unit.rows != null
          || !unit.sent.isEmpty()
          || changesTimers;
    }
  }
}
