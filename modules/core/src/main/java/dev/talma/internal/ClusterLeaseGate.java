package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.SendInterruptedException;
import dev.talma.internal.dispatch.Dispatcher;
import dev.talma.internal.work.CommitHooks;
import dev.talma.remote.AskFailure;
import dev.talma.remote.Extension;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Lets named actors send messages, requests and replies only while their node has a lease: the
/// permission of the cluster to run named actors.
///
/// A node can lose its lease without noticing it, because its process or its machine was paused.
/// Meanwhile, another node may have started the same named actors. So a named actor checks the
/// lease whenever it sends a message, a request or a reply. If the lease has ended, the actor
/// waits. If the node gets its lease back, the actor continues. If the other nodes have removed the
/// node, the actor is killed.
///
/// The replies of an actor with a [HandoffStateCheck] also wait for that check.
public final class ClusterLeaseGate implements EffectGate {
  private static final long PAUSE_NANOS = 5_000_000;

  private final Extension node;
  private volatile boolean isPaused;

  /// The reference to the name of the named actor.
  final ActorRef<?> name;

  /// @param node the node that has or does not have a lease
  /// @param name the reference to the name of the named actor. The children of the actor need the
  ///   same lease
  ClusterLeaseGate(Extension node, ActorRef<?> name) {
    this.node = node;
    this.name = name;
  }

  @Override
  public void send(
      ActorCell<?> self,
      @Nullable ActorRef<?> sender,
      AbstractActorRef<?> target,
      Object message,
      boolean isSystem) {
    await(self);
    HandoffStateCheck.beforeSend(self, target);
    target.deliver(Envelope.sent(target, message, sender, self, isSystem));
  }

  @Override
  public boolean trySend(ActorCell<?> self, AbstractActorRef<?> target, Object message) {
    HandoffStateCheck.beforeSend(self, target);
    return isOpen(self) && target.offer(Envelope.sent(target, message, self, self, false));
  }

  @Override
  public void request(
      ActorCell<?> self, AbstractActorRef<?> target, AskEnvelope request, boolean isAdmitted) {
    if (!isAdmitted) {
      await(self);
    }
    HandoffStateCheck.beforeSend(self, target);
    target.deliver(request);
  }

  @Override
  public boolean awaitOpen(ActorCell<?> self, @Nullable PendingAsk ask) {
    if (ask != null) {
      HandoffStateCheck.beforeWait(self);
    }
    while (!isOpen(self)) {
      if (Thread.currentThread().isInterrupted() || (ask != null && ask.nanosLeft() <= 0)) {
        return false;
      }
      Dispatcher.prepareToBlock();
      LockSupport.parkNanos(self, PAUSE_NANOS);
    }
    return true;
  }

  @Override
  public void reply(ActorCell<?> self, PendingAsk ask, Object value) {
    await(self);
    if (!HandoffStateCheck.holds(self, ask, value)) {
      ask.answer(value);
    }
  }

  @Override
  public void replyLater(ActorCell<?> self, PendingAsk ask, Object value) {
    if (HandoffStateCheck.holds(self, ask, value)) {
      return;
    }
    if (node.hasLease() && !self.isKilled()) {
      ask.answer(value);
    } else {
      ask.fail(new AskFailure.NodeLost(self, "the lease of the node has ended"));
    }
  }

  @Override
  public void stop(ActorCell<?> self, AbstractActorRef<?> target, ExitReason reason) {
    target.stopAtOnce(reason); // shows nothing of the actor's state, so it needs no lease
  }

  @Override
  public void replyForOther(ActorCell<?> other, PendingAsk ask, Object value) {
    ask.answerFrom(other, value);
  }

  @Override
  public CommitHooks durable() {
    return CommitHooks.NONE;
  }

  @Override
  public ClusterLeaseGate lease() {
    return this;
  }

  /// Whether an actor may send messages and requests now.
  static boolean isOpenFor(ActorCell<?> actor) {
    ClusterLeaseGate lease = actor.gate == null ? null : actor.gate.lease();
    return lease == null || lease.node.hasLease();
  }

  /// Pauses the named actor, and each of its descendants before its next message.
  ///
  /// @return true when the lease is back; false when the pause is over without it
  boolean pause(ActorCell<?> self, BooleanSupplier isOver) {
    isPaused = true;
    try {
      while (!isOpen(self)) {
        if (isOver.getAsBoolean()) {
          return false;
        }
        rest(self);
      }
      return true;
    } finally {
      isPaused = false;
    }
  }

  /// Called before an actor takes a message. Waits while its named ancestor is in [#pause].
  static void awaitResume(ActorCell<?> actor) {
    while (actor.gate instanceof ClusterLeaseGate lease && lease.isPaused && !lease.isOpen(actor)) {
      rest(actor);
    }
  }

  private static void rest(ActorCell<?> actor) {
    Dispatcher.prepareToBlock();
    LockSupport.parkNanos(actor, 20 * PAUSE_NANOS);
  }

  void await(ActorCell<?> self) {
    if (!awaitOpen(self, null)) {
      throw new SendInterruptedException(
          "The thread was interrupted while "
              + self
              + " waited for the lease of its node; nothing was sent");
    }
  }

  private boolean isOpen(ActorCell<?> self) {
    boolean valid = node.hasLease();
    // After its removal, a node can join again with a new lease. Its former actors were killed
    // before the new lease began. So check first the lease, and then whether this actor was killed.
    self.requireNotKilled();
    return valid;
  }
}
