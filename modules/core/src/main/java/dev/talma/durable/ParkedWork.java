package dev.talma.durable;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The stored messages and reminders that Talma has stopped trying. Work is parked after its last
/// [attempt][Retries], or if it was interrupted after a part of its effects was stored. It is also
/// parked if its receiver rejects it, or if the current classes cannot read it. Parked work
/// stays in the store until it is retried or discarded.
///
/// *Threading*: any thread. Each method waits for the store.
///
/// *Failure*: each method throws a [StoreException] if the store cannot be reached.
///
/// Programs do not implement this interface.
///
/// @see dev.talma.ActorSystem#parkedWork()
public interface ParkedWork {

  /// {@return the number of parked messages and reminders in the store}
  long count();

  /// {@return the work that was parked first, in the order of parking}
  ///
  /// @param limit the greatest number of items; positive
  List<Item> list(int limit);

  /// {@return the next page of [#list(int)]}
  ///
  /// @param last the last item of the page before
  /// @param limit the greatest number of items; positive
  List<Item> listAfter(Item last, int limit);

  /// Lets parked work come again, with new attempts. A message comes after the messages that its
  /// sender has sent meanwhile. The handler runs from its beginning, also for partly done work. Its
  /// asks have the same ids as before.
  ///
  /// @param id the [Item#id()]
  /// @return false if no work with this id is parked
  /// @throws IllegalStateException if this system does not know the type of the sender, or of the
  ///   reminder's actor
  /// @throws dev.talma.AskException if this actor cannot be started, or does not reply in time
  boolean retry(String id);

  /// Deletes parked work permanently.
  ///
  /// @param id the [Item#id()]
  /// @return false if no work with this id is parked
  /// @throws IllegalStateException if this system does not know the type of the sender, or of the
  ///   reminder's actor: the work may belong to another program
  boolean discard(String id);

  /// A parked message or reminder.
  ///
  /// @param id names the work for [#retry] and [#discard]
  /// @param receiver the actor that has failed to handle the work
  /// @param sender the sender of the message; empty for a reminder
  /// @param reminder the key of the reminder; empty for a message
  /// @param message the message, as the store keeps it
  /// @param error the last exception with its causes, or what has interrupted the work
  /// @param attempts how many attempts have ended with an exception of the program
  /// @param isPartlyDone whether the receiver has stored a part of the work's effects
  /// @param since when the work was parked
  record Item(
      String id,
      ActorId receiver,
      Optional<ActorId> sender,
      Optional<String> reminder,
      String message,
      String error,
      int attempts,
      boolean isPartlyDone,
      Instant since) {}
}
