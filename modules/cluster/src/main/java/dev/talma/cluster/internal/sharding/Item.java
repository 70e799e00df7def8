package dev.talma.cluster.internal.sharding;

import dev.talma.ActorRef;
import dev.talma.SystemClosedException;
import dev.talma.cluster.ClusterUnavailableException;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.link.Link;
import dev.talma.cluster.internal.link.NodeLog;
import dev.talma.cluster.internal.link.StartFailure;
import dev.talma.observation.DeadLetter;
import dev.talma.remote.AskFailure;
import dev.talma.remote.Parcel;
import dev.talma.remote.PendingReply;

/// A message or a signal for a named actor, or the state of a named actor. No method blocks.
public sealed interface Item {
  /// {@return the route to the actor}
  NamedRoute to();

  /// {@return whether this item starts the actor if the actor does not run}
  boolean starts();

  /// Delivers this item to its actor, which runs on this node. A state is dropped, because the
  /// actor has started without it. {@return false if the actor has ended meanwhile}
  boolean deliver(Desk desk, ActorRef<?> here);

  /// Called if the actor has ended before it could get this item.
  void ended(Desk desk, ActorRef<?> former);

  /// Encodes this item for another node. This method calls code of the program. {@return a task
  /// that sends the item, without blocking}
  ///
  /// @param moved whether the item is sent together with the actor
  Runnable prepare(Desk desk, Link link, boolean moved);

  /// Called if this node is closed while the item still waits here.
  void closed(Desk desk, ActorRef<?> ref, String why);

  /// Called if no node can run the actor now.
  void refuse(Desk desk, ActorRef<?> ref, String why);

  /// Called if the actor could not be started.
  void notStarted(Desk desk, ActorRef<?> ref, StartFailure failure);

  /// A message or a signal.
  ///
  /// @param source the node of the sender
  record OfParcel(NamedRoute to, Parcel parcel, NodeId source) implements Item {
    @Override
    public boolean starts() {
      return starts(parcel.kind());
    }

    static boolean starts(Parcel.Kind kind) {
      return kind.isMessage() || kind == Parcel.Kind.LINK;
    }

    @Override
    public boolean deliver(Desk desk, ActorRef<?> here) {
      return desk.deliver(parcel, here, source);
    }

    @Override
    public void ended(Desk desk, ActorRef<?> former) {
      Desk.ended(parcel, former);
    }

    @Override
    public Runnable prepare(Desk desk, Link link, boolean moved) {
      return desk.forward(this, link, moved);
    }

    @Override
    public void notStarted(Desk desk, ActorRef<?> ref, StartFailure failure) {
      if (failure.isFromClosedSystem() && desk.gateway().isClosing() && isAskedElsewhere(parcel)) {
        // The actor has not failed, so the asker may repeat the request for the next owner.
        parcel.undeliverable(
            ref,
            DeadLetter.Reason.NODE_LOST,
            new AskFailure.NotSent(ref, "the node is closing, and could not start the actor"));
      } else {
        parcel.undeliverable(ref, failure.reason(), failure.told());
      }
    }

    @Override
    public void refuse(Desk desk, ActorRef<?> ref, String why) {
      Desk.refuse(parcel, ref, new ClusterUnavailableException(why));
    }

    @Override
    public void closed(Desk desk, ActorRef<?> ref, String why) {
      if (isAskedElsewhere(parcel)) { // the asker notices that this node is lost
        parcel.deadLetter(ref, DeadLetter.Reason.NODE_LOST);
      } else {
        Desk.refuse(parcel, ref, new SystemClosedException(why));
      }
    }

    /// Returns whether an asker on another node waits for the reply.
    static boolean isAskedElsewhere(Parcel parcel) {
      return parcel.ask().flatMap(PendingReply::origin).isPresent();
    }
  }

  /// The state of a named actor that moves.
  record OfState(NamedRoute to, Object value) implements Item {
    @Override
    public boolean starts() {
      return true;
    }

    @Override
    public boolean deliver(Desk desk, ActorRef<?> here) {
      desk.traffic().conflict();
      NodeLog.conflict(here);
      return true;
    }

    @Override
    public void ended(Desk desk, ActorRef<?> former) {
      throw new AssertionError("a state is never too late");
    }

    @Override
    public Runnable prepare(Desk desk, Link link, boolean moved) {
      return desk.outgoing()
          .state(link, to.target(), value, to.type().stateType().orElse(Object.class), moved);
    }

    @Override
    public void notStarted(Desk desk, ActorRef<?> ref, StartFailure failure) {
      desk.traffic().lost();
      NodeLog.stateLostWithItsActor(ref, failure);
    }

    @Override
    public void refuse(Desk desk, ActorRef<?> ref, String why) {
      desk.outgoing().stateLost(ref, why);
    }

    @Override
    public void closed(Desk desk, ActorRef<?> ref, String why) {
      desk.outgoing().stateLost(ref, why);
    }
  }
}
