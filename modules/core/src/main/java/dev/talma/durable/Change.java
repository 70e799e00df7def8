package dev.talma.durable;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The effects of one or more messages on the stored data of an actor. A store stores a change
/// completely or not at all.
///
/// A store accepts a change if the epoch of the change is equal to the stored epoch, and the
/// revision of the change is the stored revision plus one. If the revision is equal to the stored
/// revision, the change was stored before, and the outcome is [Store.Outcome.Stored] again. In all
/// other cases, the change is out of date, and the outcome is [Store.Outcome.NotOwner]. The outcome
/// is also [Store.Outcome.NotOwner] if the store already has one of the requests in `replies`,
/// because then another owner has handled this request.
///
/// @param actor the actor
/// @param epoch the number that [Store#load] has returned for the actor
/// @param revision the number of this change
/// @param state whether the state is kept, replaced or deleted
/// @param wake the earliest time at which the actor has to run even if it gets no message; empty if
///   there is none. Replaces the stored time
/// @param expires when the state may be deleted; empty for never. Without a state, the end of the
///   actor's [lease][Store#deleteEmpty]. Replaces the stored time
/// @param timers new timers; each replaces the stored timer with the same key
/// @param endedTimers the keys of the timers to delete; `timers` contains none of these keys
/// @param sent new messages to other actors
/// @param confirmed the numbers of sent messages to delete, because their receivers have handled
///   them
/// @param replies the requests and messages that the actor has handled, with its replies
/// @param lateReplies replies to requests that are stored already. A late reply completes a request
///   without a reply. Or it replaces a reply, together with its [note][Remarks#notes()], if the actor
///   has handled the id anew. If the request is not stored any more, the late reply is ignored
public record Change(
    ActorId actor,
    long epoch,
    long revision,
    StateChange state,
    Optional<Instant> wake,
    Optional<Instant> expires,
    List<StoredTimer> timers,
    List<String> endedTimers,
    List<StoredMessage> sent,
    List<Long> confirmed,
    List<StoredReply> replies,
    List<StoredReply> lateReplies) {

  /// The effect of a change on the stored state.
  public sealed interface StateChange {
    /// The state does not change.
    record Kept() implements StateChange {}

    /// The state is replaced.
    ///
    /// @param text the new state
    record Replaced(String text) implements StateChange {}

    /// The state is deleted. The stored epoch and revision do not change.
    record Deleted() implements StateChange {}
  }
}
