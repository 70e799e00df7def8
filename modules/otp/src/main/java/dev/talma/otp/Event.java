package dev.talma.otp;

import dev.talma.ActorRef;
import dev.talma.Request;
import dev.talma.TaskResult;

/// An event that a [GenStateMachine] handles.
///
/// @param <M> the type of the messages
public sealed interface Event<M> {

  /// A request whose sender wants a reply.
  ///
  /// @param request the request
  /// @param <M> the type of the messages
  record Call<M>(Request<M, ?> request) implements Event<M> {}

  /// A message from [Server#cast].
  ///
  /// @param message the message
  /// @param <M> the type of the messages
  record Cast<M>(M message) implements Event<M> {}

  /// Any other message: from a plain send, a timer, a monitor or an
  /// [adapter][dev.talma.Context#adapt].
  ///
  /// @param message the message
  /// @param <M> the type of the messages
  @SuppressWarnings("AvoidCommonTypeNames") // the name in OTP
  record Info<M>(M message) implements Event<M> {}

  /// A message of the machine to itself, from [GenStateMachine#nextEvent(Object)].
  ///
  /// @param message the message
  /// @param <M> the type of the messages
  record Internal<M>(M message) implements Event<M> {}

  /// The timeout from [GenStateMachine#stateTimeout(java.time.Duration)] has expired.
  ///
  /// @param content the content from the call that set the timeout; if the call gave no content,
  ///   the duration of the timeout
  /// @param <M> the type of the messages
  record StateTimeout<M>(Object content) implements Event<M> {}

  /// The timeout from [GenStateMachine#eventTimeout(java.time.Duration)] has expired.
  ///
  /// @param content the content from the call that set the timeout; if the call gave no content,
  ///   the duration of the timeout
  /// @param <M> the type of the messages
  record EventTimeout<M>(Object content) implements Event<M> {}

  /// The timeout from [GenStateMachine#timeout(Object, java.time.Duration)] has expired.
  ///
  /// @param name the name of the timeout
  /// @param content the content from the call that set the timeout; if the call gave no content,
  ///   the duration of the timeout
  /// @param <M> the type of the messages
  record Timeout<M>(Object name, Object content) implements Event<M> {}

  /// An actor that this machine monitors has ended. If the machine traps exits, it also gets this
  /// event for linked actors. If the machine has passed a function to `monitor`, it gets the
  /// message from this function as an [Info] instead.
  ///
  /// @param signal says which actor has ended, and why
  /// @param <M> the type of the messages
  record Signal<M>(dev.talma.Signal signal) implements Event<M> {}

  /// A task from [Server#startTask(java.util.concurrent.Callable)] has ended.
  ///
  /// @param task the reference that `startTask` returned
  /// @param result the value or the failure of the task
  /// @param <M> the type of the messages
  record TaskEnd<M>(ActorRef<?> task, TaskResult<?> result) implements Event<M> {}

  /// The machine has entered a state. Only machines whose [GenStateMachine#stateEnter()] returns
  /// true get this event.
  ///
  /// @param oldState the state that the machine has left; if the machine starts or repeats a state,
  ///   this is the state that it enters
  /// @param <M> the type of the messages
  record Enter<M>(Object oldState) implements Event<M> {}
}
