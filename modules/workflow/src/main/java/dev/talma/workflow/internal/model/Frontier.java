package dev.talma.workflow.internal.model;

import dev.talma.codec.KnownAs;
import java.time.Instant;
import java.util.Optional;

/// What is known of the call after the last one of the journal. It stands in the state, and counts
/// only as long as the journal has no further call.
///
/// @param place the number of the function's calls in the journal
/// @param finishing the step that still runs on the node from which the workflow has moved
/// @param isCancelledStuck whether the workflow was cancelled while it was stuck at this place
/// @param begun the call that may have begun, if it is known. Read it with [#call()]
@KnownAs("dev.talma.workflow.Frontier")
public record Frontier(
    long place,
    Next next,
    Optional<Finishing> finishing,
    boolean isCancelledStuck,
    Optional<Begun> begun) {

  /// @param place repeats that of the frontier, because a stored value can be stale: the code of
  ///   format 3 copies unknown fields to the next frontier
  record Begun(long place, Pending.StoredCall call) {}

  /// How far a run has come with the next call. The names of the constants are stored.
  public enum Next {
    NOT_BEGUN,
    /// A run has reached the call, so its step may have had an effect.
    BEGUN,
    /// The workflow was stored in format 2, which has no frontier.
    UNKNOWN
  }

  /// A step that still runs on the node from which the workflow has moved.
  ///
  /// @param id names the attempt
  /// @param until when the workflow stops waiting, unless a heartbeat of the step comes
  /// @param isExtended whether this is the second wait since the last heartbeat
  /// @param isCancelled whether the workflow was cancelled since the move. Its function may have caught
  ///   that before the next heartbeat of a parallel step
  public record Finishing(String id, Instant until, boolean isExtended, boolean isCancelled) {
    public Finishing(String id, Instant until, boolean isExtended) {
      this(id, until, isExtended, false);
    }

    public Finishing waiting(Instant time, boolean isSecondWait) {
      return new Finishing(id, time, isSecondWait, isCancelled);
    }

    public Finishing cancelled() {
      return new Finishing(id, until, isExtended, true);
    }
  }

  /// {@return the frontier of a state that has none for this place} The entries of a run are stored
  /// when the run reaches its next step or wait, so that call has begun. This does not hold before
  /// the first entry, and for a run that was stuck.
  static Frontier implied(long place, boolean isStuck) {
    return new Frontier(
        place,
        place == 0 || isStuck ? Next.UNKNOWN : Next.BEGUN,
        Optional.empty(),
        false,
        Optional.empty());
  }

  public Frontier with(Next value) {
    return new Frontier(
        place, value, finishing, isCancelledStuck, begun.filter(_ -> value == Next.BEGUN));
  }

  /// {@return the frontier of a run that has reached its next call}
  ///
  /// @param step empty if that is a wait, or is not known
  public Frontier reached(Optional<Call> step) {
    Optional<Begun> known =
        step.or(this::call).map(it -> new Begun(place, Pending.StoredCall.of(it)));
    return new Frontier(place, Next.BEGUN, finishing, isCancelledStuck, known);
  }

  /// {@return the step that may have had an effect, if its name is stored}
  public Optional<Call> call() {
    return begun.filter(it -> it.place == place && next == Next.BEGUN).map(it -> it.call.toCall());
  }

  public Frontier withFinishing(Optional<Finishing> value) {
    return new Frontier(place, next, value, isCancelledStuck, begun);
  }

  public Frontier cancelledStuck() {
    return new Frontier(place, next, finishing, true, begun);
  }
}
