package dev.talma.plumbing;

import dev.talma.ActorSystem;
import dev.talma.internal.observe.DiagnosticsRecorder;
import java.util.Collection;
import java.util.Map;

/// Counts the messages that actors take, for the observer. Unlike the counters of the system, it includes
/// the messages of timers, and stashed messages. It lacks the [unreported][LiveActor#unreported()] ones.
///
/// *Threading*: any thread.
public interface MessageCounts extends AutoCloseable {
  /// The messages of further types are not counted.
  int MAX_TYPES = 500;

  /// A period counts the first so many actors that take a message. A busy actor is among them, because it
  /// takes a message early.
  int MAX_ACTORS = 4_000;

  /// {@return new counts} Each message is a little slower until they are closed.
  static MessageCounts start(ActorSystem system) {
    return DiagnosticsRecorder.countMessages(system);
  }

  /// {@return the messages of each type since the start of these counts}
  Map<String, Long> byType();

  /// {@return the messages of each actor in the current period}
  Map<LiveActor, Long> byActor();

  /// Begins the next period.
  ///
  /// @param watched these actors are counted in any case
  void beginPeriod(Collection<LiveActor> watched);

  @Override
  void close();
}
