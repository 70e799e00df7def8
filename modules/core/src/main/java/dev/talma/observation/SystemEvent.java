package dev.talma.observation;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import java.time.Duration;
import java.util.List;

/// An event in an actor system, such as the start or the crash of an actor. To get events, use
/// [ActorSystem.onEvent][dev.talma.ActorSystem#onEvent(Class, java.util.function.Consumer)].
public sealed interface SystemEvent {

  /// An actor has started.
  ///
  /// @param ref the actor
  record Started(ActorRef<?> ref) implements SystemEvent {}

  /// An actor has crashed. The next event of this actor says whether it restarts or has ended.
  ///
  /// @param ref the actor
  /// @param messageType the class of the message that the actor was handling, or `none`
  /// @param cause the exception
  /// @param history the messages that led to this message, the first message first: each actor has
  ///   sent the next message while it was handling its own. Contains about the last ten messages.
  ///   Empty unless the system [records histories][dev.talma.ActorSystem#recordHistory()]
  record Crashed(ActorRef<?> ref, String messageType, Throwable cause, List<HandledMessage> history)
      implements SystemEvent {}

  /// An actor will restart after a crash.
  ///
  /// @param ref the actor
  /// @param delay the wait before the restart
  record Restarting(ActorRef<?> ref, Duration delay) implements SystemEvent {}

  /// An actor has ended.
  ///
  /// @param ref the actor
  /// @param reason the exit reason
  record Stopped(ActorRef<?> ref, ExitReason reason) implements SystemEvent {}

  /// Some actors waited for each other's replies, so none of them could reply. The last ask has
  /// failed with an [AskDeadlockException][dev.talma.AskDeadlockException].
  ///
  /// @param actors the actors as strings. Each actor had asked the next one; the first and the last
  ///   actor are the same
  record Deadlocked(List<String> actors) implements SystemEvent {}

  /// A message has become a dead letter.
  ///
  /// @param letter the message and the reason
  record DeadLettered(DeadLetter letter) implements SystemEvent {}
}
