package dev.talma.otp;

import dev.talma.ActorRef;

/// An event in a server, as a [trace][Sys#trace(ActorRef, java.util.function.Consumer)] or a
/// [log][Sys#log(ActorRef)] reports it.
public sealed interface ServerEvent {

  /// {@return the server}
  ActorRef<?> server();

  /// The server is going to handle a message.
  ///
  /// @param server the server
  /// @param kind the callback that gets the message
  /// @param message the message. For the timeout of a [GenServer], the value is the word `timeout`.
  ///   For an event of a [GenStateMachine] that is not a message, the value is the [Event]
  record Received(ActorRef<?> server, Kind kind, Object message) implements ServerEvent {}

  /// A callback has returned a reply. Replies that a server sends with a [dev.talma.ReplyTo] are
  /// not reported.
  ///
  /// @param server the server
  /// @param value the reply
  record Replied(ActorRef<?> server, Object value) implements ServerEvent {}

  /// A callback has returned another state.
  ///
  /// @param server the server
  /// @param state the new state
  record NewState(ActorRef<?> server, Object state) implements ServerEvent {}

  /// The callback of a [GenServer] that gets a message. In a [GenStateMachine], `handleEvent` gets
  /// all messages.
  enum Kind {
    /// `handleCall`.
    CALL,
    /// `handleCast`.
    CAST,
    /// `handleInfo`.
    INFO,
    /// `handleContinue`.
    CONTINUE,
    /// `handleTimeout`.
    TIMEOUT,
    /// `handleSignal`.
    SIGNAL,
    /// `handleTaskEnd`.
    TASK_END,
    /// An [Event.Internal] of a state machine.
    INTERNAL,
    /// An [Event.Enter] of a state machine.
    ENTER
  }
}
