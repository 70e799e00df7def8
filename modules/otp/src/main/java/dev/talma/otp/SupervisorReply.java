package dev.talma.otp;

import dev.talma.ActorRef;
import dev.talma.AskInterruptedException;
import dev.talma.plumbing.ActorEnds;
import dev.talma.plumbing.SafeToString;

/// The reply of a supervisor to a call about a child. The caller turns the reply into a value or an
/// exception.
sealed interface SupervisorReply {

  /// The supervisor has carried out the call.
  record Done() implements SupervisorReply {
    static final Done INSTANCE = new Done();
  }

  /// The supervisor is stopping the child.
  record Terminating(ActorRef<?> child) implements SupervisorReply {}

  /// The supervisor has tried to start the child.
  record Tried(StartResult<?> result) implements SupervisorReply {}

  /// The reply with the spec of a child.
  record Found(ChildSpec<?> spec) implements SupervisorReply {}

  /// The supervisor refuses the call, because of the state of the child.
  record Refused(ChildException.Problem problem, String text) implements SupervisorReply {}

  /// The supervisor refuses the spec in the call, because the settings contradict each other or the
  /// settings of the supervisor.
  record Invalid(String text) implements SupervisorReply {}

  static SupervisorReply unknown(ActorRef<?> supervisor, Object child) {
    return new Refused(
        ChildException.Problem.NOT_FOUND, supervisor + " has no child " + SafeToString.of(child));
  }

  /// {@return the result of the start of a child}
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the child's spec declares M
  default <M> StartResult<M> started() {
    return switch (this) {
      case Tried(StartResult<?> result) -> (StartResult<M>) result;
      default -> throw failure();
    };
  }

  default ChildSpec<?> spec() {
    return switch (this) {
      case Found(ChildSpec<?> spec) -> spec;
      default -> throw failure();
    };
  }

  /// Waits for the end of the child, if the supervisor is stopping a child. If the caller is this
  /// child, the call does not wait: the child ends after its current message.
  default void done() {
    switch (this) {
      case Done _ -> {}
      case Terminating(ActorRef<?> child) -> awaitEnd(child);
      default -> throw failure();
    }
  }

  private static void awaitEnd(ActorRef<?> child) {
    try {
      boolean _ = ActorEnds.await(child, Start.FOREVER);
    } catch (IllegalStateException callerIsTheChild) {
      return;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AskInterruptedException(
          "The thread was interrupted while it waited for the end of " + child);
    }
  }

  private RuntimeException failure() {
    return switch (this) {
      case Refused(ChildException.Problem problem, String text) ->
          new ChildException(problem, text);
      case Invalid(String text) -> new IllegalArgumentException(text);
      case Done _, Terminating _, Tried _, Found _ ->
          new IllegalStateException("The reply of the supervisor does not fit the call: " + this);
    };
  }
}
