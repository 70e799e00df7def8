package dev.talma.storm;

import java.util.concurrent.atomic.AtomicLong;

/// Counts the messages that senders have sent to the actors of one system. If a send throws an
/// error, the message may or may not have been accepted. For this reason, the class counts a lower
/// and an upper bound for the number of accepted messages.
final class SentCounter {
  /// The number of sends that have begun. The upper bound.
  final AtomicLong begun = new AtomicLong();

  /// The number of sends that have returned without an error. The lower bound.
  final AtomicLong accepted = new AtomicLong();
}
