package dev.talma;

/// What a full mailbox does with a new message. Signals, and messages of the actor's own timers,
/// monitors and asks, are always accepted.
public enum Overflow {
  /// The sender waits for room. The wait blocks only the thread of the sender. An actor that sends
  /// to itself would wait forever, so it gets a [MailboxFullException] instead. If the waiting
  /// thread is interrupted, the sender gets a [SendInterruptedException], and the message was not
  /// sent.
  ///
  /// A selective receive can block the actor and its senders forever: if skipped messages fill the
  /// mailbox, the expected message cannot arrive. The runtime logs a warning if a selective receive
  /// waits while skipped messages fill the mailbox.
  BLOCK,
  /// The sender gets a [MailboxFullException], and the message was not sent. A sending actor that
  /// does not catch the exception crashes, although the receiver is the slow actor. So each sender
  /// has to catch the exception or use [ActorRef#trySend(Object)].
  REJECT,
  /// The new message becomes a dead letter.
  DROP_NEWEST,
  /// The oldest waiting message becomes a dead letter, and the mailbox accepts the new message.
  /// Messages that a selective receive has skipped can be dropped, too, but only when the actor
  /// next reads its mailbox. Until that read, the mailbox can contain up to twice as many messages
  /// as its capacity.
  DROP_OLDEST
}
