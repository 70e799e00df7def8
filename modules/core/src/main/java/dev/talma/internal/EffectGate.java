package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.internal.work.CommitHooks;
import org.jspecify.annotations.Nullable;

/// Decides whether and when a message, a reply or a stop signal leaves an actor.
///
/// | actor | gate | an effect leaves |
/// |---|---|---|
/// | plain | none | at once |
/// | named actor of a cluster, or its child | [ClusterLeaseGate] | while the node has its lease |
/// | durable | [DurableEffectGate] | when the effect's unit of work is stored |
///
/// *Threading*: `self` is the actor that has this gate. Only that actor calls a method, unless its
/// comment says otherwise.
public interface EffectGate {
  /// Sends a message that needs no reply.
  ///
  /// @param sender the sender as the target sees it
  void send(
      ActorCell<?> self,
      @Nullable ActorRef<?> sender,
      AbstractActorRef<?> target,
      Object message,
      boolean isSystem);

  /// As [#send], but never waits. {@return false if the message is not sent}
  boolean trySend(ActorCell<?> self, AbstractActorRef<?> target, Object message);

  /// Sends a request, or forwards one.
  ///
  /// @param isAdmitted whether [#awaitOpen] has let this request pass, because its asker blocks
  void request(
      ActorCell<?> self, AbstractActorRef<?> target, AskEnvelope request, boolean isAdmitted);

  /// Waits until an effect may leave at once.
  ///
  /// @param ask its timeout ends the wait; null if there is no timeout
  /// @return false if the timeout is over or the thread is interrupted
  /// @throws dev.talma.ActorStoppingException if no effect may leave any more
  boolean awaitOpen(ActorCell<?> self, @Nullable PendingAsk ask);

  /// Prepares the wait for the end of an actor, if the unit of work can stay open meanwhile.
  ///
  /// @return false if the caller has to end that unit, because an ask would be rejected. For example, a
  ///   task may have taken the credit for a debit that the handler has saved
  default boolean holdsOutputs(ActorRuntime<?> self, AbstractActorRef<?> awaited) {
    return false;
  }

  /// Replies to a request that the actor is handling.
  void reply(ActorCell<?> self, PendingAsk ask, Object value);

  /// As [#reply], but never waits, and any thread may call this.
  void replyLater(ActorCell<?> self, PendingAsk ask, Object value);

  /// Sends a stop signal.
  void stop(ActorCell<?> self, AbstractActorRef<?> target, ExitReason reason);

  /// Passes on a reply that another actor has deferred. The gate of that actor checks its lease.
  void replyForOther(ActorCell<?> other, PendingAsk ask, Object value);

  /// Whether this is the gate of a durable actor. Any thread may call this.
  default boolean isDurable() {
    return false;
  }

  /// {@return what an actor in memory gets for a message of this gate's actor} Only that actor calls this.
  default Object sharedCopy(Object message) {
    return message;
  }

  /// {@return the object that has to know of the actor's units of work} Any thread may call this.
  CommitHooks durable();

  /// {@return the gate for the actor's children; null without a cluster} Any thread may call this.
  @Nullable ClusterLeaseGate lease();
}
