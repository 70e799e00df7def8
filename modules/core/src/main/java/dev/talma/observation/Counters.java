package dev.talma.observation;

import java.util.Map;

/// Counts what has happened in a system since its start. Each sent message is either handled or
/// becomes a dead letter. So when no message waits, the number of sent messages is the sum of the
/// handled messages and the dead letters. Messages that a full mailbox rejected do not count as
/// sent.
///
/// @param handled how many messages actors have handled
/// @param deadLetters how many messages have become dead letters, for each reason; a reason without
///   dead letters has the value 0
/// @param rejected how many messages full mailboxes have rejected
/// @param lateReplies how many replies were dropped, because the asker had stopped waiting or
///   already had a reply, or because the request was sent without an ask
/// @param crashes how often the code of an actor has thrown an exception
/// @param restarts how often an actor has restarted
/// @param started how many actors have started
/// @param live how many actors have not ended
/// @param ending how many actors are in the last phases of their end: their waiting messages become
///   dead letters, and the actors that monitor them or are linked to them get a signal
/// @param waiting how many messages wait in mailboxes, for each type of actors. Empty unless the
///   system has [metrics][dev.talma.SystemSettings#withMetrics]. The type of a named actor is the
///   name of its [ActorType][dev.talma.ActorType]. The type of another actor is the name of the
///   class that contains its code
public record Counters(
    long handled,
    Map<DeadLetter.Reason, Long> deadLetters,
    long rejected,
    long lateReplies,
    long crashes,
    long restarts,
    long started,
    long live,
    long ending,
    Map<String, Long> waiting) {

  /// Copies the maps.
  public Counters {
    deadLetters = Map.copyOf(deadLetters);
    waiting = Map.copyOf(waiting);
  }

  /// {@return the number of all dead letters}
  public long deadLettersTotal() {
    return deadLetters.values().stream().mapToLong(Long::longValue).sum();
  }

  /// {@return the number of dead letters with one reason}
  ///
  /// @param reason the reason
  public long deadLetters(DeadLetter.Reason reason) {
    return deadLetters.getOrDefault(reason, 0L);
  }
}
