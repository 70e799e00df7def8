package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.ActorStoppingException;
import dev.talma.ActorType;
import dev.talma.ExitReason;
import dev.talma.durable.ActorId;
import dev.talma.internal.durable.DurableActor;
import dev.talma.internal.stored.Outputs;
import dev.talma.internal.stored.StepWaits;
import dev.talma.internal.work.Work;
import dev.talma.spi.Cast;
import dev.talma.spi.Poll;
import org.jspecify.annotations.Nullable;

/// Keeps the effects of a durable actor until their step is stored. The store fences that commit,
/// so only a blocking ask needs the lease of the node, too.
public record DurableGate(DurableActor steps, @Nullable LeaseGate lease) implements EffectGate {
  /// {@return the durable part of an actor; null if there is no actor, or if it is not durable}
  public static @Nullable DurableActor of(@Nullable ActorCell<?> cell) {
    return cell != null && cell.gate instanceof DurableGate gate ? gate.steps : null;
  }

  /// If the target is a named actor, the store keeps the message until the target has handled it.
  /// Of the system messages, only a [Cast] is stored.
  @Override
  public void send(
      ActorCell<?> self,
      @Nullable ActorRef<?> sender,
      AbstractActorRef<?> target,
      Object message,
      boolean isSystem) {
    ActorId to = !isSystem || message instanceof Cast ? target.id() : null;
    ActorType<?> type = to == null ? null : self.system.typedActors().type(to.type());
    if (to != null && type != null) {
      var courier = new StoredSend(self, sender, to, target, Instruments.current(self.system));
      Object carried = isSystem ? ((Cast) message).carried() : message;
      if (steps
          .outputs()
          .send(to, type, carried, isSystem, courier, steps.data().state.canChangeInPlace())) {
        return;
      }
    } else if (to != null && target instanceof NamedRef<?> && target.system == self.system) {
      throw self.system.typedActors().unknownType(to);
    }
    steps
        .outputs()
        .buffer(
            target.id(),
            new Outputs.Sent(target, Envelope.sent(self.system, message, sender, self, isSystem)));
  }

  @Override
  public boolean trySend(ActorCell<?> self, AbstractActorRef<?> target, Object message) {
    send(self, self, target, message, false);
    return true;
  }

  @Override
  public void request(
      ActorCell<?> self, AbstractActorRef<?> target, AskEnvelope request, boolean isAdmitted) {
    ActorId to = target.id();
    var output = new Outputs.Sent(target, request);
    if (!isAdmitted && !(request.isSystem() && request.message instanceof Poll)) {
      steps.outputs().buffer(to, output);
    } else if (to == null || !steps.outputs().sendBehind(to, output)) {
      target.deliver(request);
    }
  }

  @Override
  public boolean awaitOpen(ActorCell<?> self, @Nullable PendingAsk ask) {
    return awaitOwned(self, steps, ask) && (lease == null || lease.awaitOpen(self, ask));
  }

  /// Ends the present step, waits until it is stored, and makes certain that the actor still owns
  /// its state. The result and the exception are those of [#awaitOpen].
  static boolean awaitOwned(ActorCell<?> self, DurableActor steps, @Nullable PendingAsk ask) {
    if (self instanceof ActorRuntime<?> runtime) {
      CaughtCrashes.requireNoRestart(runtime);
    }
    steps.endStep();
    steps.committer().checkOwner();
    if (!StepWaits.awaitSettled(self, ask)) {
      return false;
    }
    if (!steps.requireStored()) {
      throw new ActorStoppingException(
          "Another actor with the type and name of " + steps.id() + " has loaded its state");
    }
    return true;
  }

  @Override
  public void reply(ActorCell<?> self, PendingAsk ask, Object value) {
    Object reply = steps.detached(ask.request, value);
    Work.Request withId = ask.storedFor;
    if (withId != null) {
      steps.data().requests.reply(withId, reply);
    }
    steps.outputs().buffer(null, new Outputs.Reply(null, ask, reply));
    ask.isReplyHeld = true;
  }

  /// The reply may depend on changes that are not stored yet, so another thread passes it to the
  /// actor.
  @Override
  public void replyLater(ActorCell<?> self, PendingAsk ask, Object value) {
    if (Runner.currentCell() == self) {
      reply(self, ask, value);
    } else if (self.isAlive() && !endsSubscription(ask)) {
      self.deliver(new SystemSignal.LateReply(ask, value));
    } else {
      ask.answer(value);
    }
  }

  /// The hub of a stream learns only what the actor has stored, so its reply needs no commit. In the
  /// mailbox of an actor that ends, that reply would be lost, and with it the report of a gap.
  private static boolean endsSubscription(PendingAsk ask) {
    ActorCell<?> caller = Runner.currentCell();
    return caller != null && Conveyors.isHub(caller) && ask.storedFor == null;
  }

  @Override
  public void stop(ActorCell<?> self, AbstractActorRef<?> target, ExitReason reason) {
    // an actor stops itself whatever becomes of its messages to itself
    steps.outputs().buffer(target == self ? null : target.id(), new Outputs.Stop(target, reason));
  }

  @Override
  public void replyForOther(ActorCell<?> other, PendingAsk ask, Object value) {
    steps.outputs().buffer(null, new Outputs.Reply(other, ask, steps.detached(ask.request, value)));
  }
}
