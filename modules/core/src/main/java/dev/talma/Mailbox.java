package dev.talma;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/// The messages of one actor, in the order of their arrival. The messages of one sender are in the
/// order in which it sent them.
///
/// The usual way to read a mailbox is `for (var msg : mailbox)`. The loop waits for messages, and
/// ends when the actor is asked to stop. The loop still returns the messages that were sent before
/// the stop; later messages become dead letters, unless this is a named actor: then the next actor
/// of the name gets them. When the actor takes the next message, the previous message counts as
/// handled. If the previous message was a request and has no reply yet, its ask fails.
///
/// A mailbox is in memory, also that of a durable actor, so a crash of the process loses the
/// waiting messages. Only [stored messages][ActorRef#send(Object)] and reminders come again. A
/// mailbox has no size limit unless the actor is [bounded][Actor#bounded(int, Overflow)], which
/// gives back-pressure.
///
/// *Threading*: only the actor itself may use its mailbox; other threads get an
/// [IllegalStateException]. An actor that waits for a message blocks no other actor. An interrupt
/// does not end this wait, but the interrupt flag of the thread stays set.
///
/// @param <M> the type of the messages
public interface Mailbox<M> extends Iterable<M> {

  /// Takes the first message for which the selector returns [Selection#take(Object)]. The call
  /// first looks at the waiting messages, and then waits for new messages. Messages that the
  /// selector skips stay in the mailbox, in their order.
  ///
  /// An actor may call this inside of a `for` loop over the mailbox. Within the loop, the actor can
  /// still reply to the message that the loop has returned. The message that this call takes counts
  /// as handled when the actor next calls `receive`, or when the loop takes its next message.
  ///
  /// @param selector decides whether to take a message. A later call also offers the skipped
  ///   messages to its selector
  /// @param <T> the type of the result
  /// @return the value that the selector passed to [Selection#take(Object)]
  /// @throws ActorStoppingException if the actor is asked to stop, and the selector takes none of
  ///   the messages that were sent before the stop. Do not catch this exception
  <T> T receive(Function<? super M, Selection<T>> selector);

  /// Takes the first message that the selector accepts, and waits up to a timeout for it. Skipped
  /// messages stay in the mailbox, as for [#receive(Function)]. In the middle of a message of the
  /// loop, a stop waits for this call if the timeout ends within four fifths of the stop timeout,
  /// and no earlier receive of that message has timed out.
  ///
  /// @param selector decides whether to take a message
  /// @param timeout the longest wait; with zero, the call looks only at the waiting messages
  /// @param <T> the type of the result
  /// @return the value that the selector passed to [Selection#take(Object)]; empty after the
  ///   timeout
  /// @throws IllegalArgumentException if the timeout is negative
  <T> Optional<T> receive(Function<? super M, Selection<T>> selector, Duration timeout);

  /// Marks the current end of the mailbox. A receive with this mark looks only at messages that
  /// arrive after this call. Use a mark to wait for the answer to a message that the actor sends
  /// next. If many messages wait, a receive with a mark is faster, because it skips the messages
  /// before the mark. Only the last mark of a mailbox is valid.
  ///
  /// @return the mark
  Mark mark();

  /// As [#receive(Function, Duration)], but looks only at messages that arrived after the mark was
  /// made.
  ///
  /// @param mark the last mark of this mailbox
  /// @param selector decides whether to take a message
  /// @param timeout the longest wait; with zero, the call looks only at the waiting messages
  /// @param <T> the type of the result
  /// @return the value that the selector passed to [Selection#take(Object)]; empty after the
  ///   timeout
  /// @throws IllegalStateException if there is a newer mark, or the actor has restarted
  <T> Optional<T> receive(Mark mark, Function<? super M, Selection<T>> selector, Duration timeout);

  /// As [#receive(Function)], but looks only at messages that arrived after the mark was made.
  ///
  /// @param mark the last mark of this mailbox
  /// @param selector decides whether to take a message
  /// @param <T> the type of the result
  /// @return the value that the selector passed to [Selection#take(Object)]
  /// @throws ActorStoppingException as for [#receive(Function)]
  /// @throws IllegalStateException if there is a newer mark, or the actor has restarted
  <T> T receive(Mark mark, Function<? super M, Selection<T>> selector);

  /// {@return the next message} Waits until there is a message.
  ///
  /// @throws ActorStoppingException if the actor is asked to stop, and there is no message that was
  ///   sent before the stop. Do not catch this exception
  default M take() {
    return receive(Selection::take);
  }

  /// {@return the next message; empty after the timeout}
  ///
  /// @param timeout the longest wait; with zero, the call looks only at the waiting messages
  /// @throws ActorStoppingException as for [#take()], unless the stop
  ///   [waits for this call][#receive(Function, Duration)]
  default Optional<M> poll(Duration timeout) {
    return receive(Selection::take, timeout);
  }

  /// A place in a mailbox, see [Mailbox#mark()].
  interface Mark {}
}
