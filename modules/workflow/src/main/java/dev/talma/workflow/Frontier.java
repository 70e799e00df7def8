package dev.talma.workflow;

import java.time.Instant;
import java.util.Optional;

/// What is known of the call after the last one of the journal. It stands in the state, and counts
/// only as long as the journal has no further call. So a step need not change the state.
///
/// @param place the number of the function's calls in the journal
/// @param finishing the step that still runs on the node from which the workflow has moved
/// @param isCancelledStuck whether the workflow was cancelled while it was stuck at this place
record Frontier(long place, Next next, Optional<Finishing> finishing, boolean isCancelledStuck) {

  /// How far a run has come with the next call. The names of the constants are stored.
  enum Next {
    NOT_BEGUN,
    /// A run has reached the call, so its step may have had an effect.
    BEGUN,
    /// A version of Talma that stored no frontier has left the workflow.
    UNKNOWN
  }

  /// @param id names the attempt
  /// @param until when the former node cuts the step off
  /// @param isExtended whether the wait was extended after an outage
  record Finishing(String id, Instant until, boolean isExtended) {}

  /// {@return the frontier of a state that has none for this place} The entries of a run are stored
  /// when the run reaches its next step or wait, so that call has begun. This does not hold before
  /// the first entry, and for a run that was stuck.
  static Frontier implied(long place, boolean isStuck) {
    return new Frontier(
        place, place == 0 || isStuck ? Next.UNKNOWN : Next.BEGUN, Optional.empty(), false);
  }

  Frontier with(Next value) {
    return new Frontier(place, value, finishing, isCancelledStuck);
  }

  Frontier withFinishing(Optional<Finishing> value) {
    return new Frontier(place, next, value, isCancelledStuck);
  }

  Frontier cancelledStuck() {
    return new Frontier(place, next, finishing, true);
  }
}
