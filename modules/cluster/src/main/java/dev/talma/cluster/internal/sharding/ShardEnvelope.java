package dev.talma.cluster.internal.sharding;

import dev.talma.ActorRef;
import dev.talma.SystemClosedException;
import dev.talma.cluster.ClusterUnavailableException;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.link.NodeLog;
import dev.talma.cluster.internal.link.PeerLink;
import dev.talma.cluster.internal.link.StartFailure;
import dev.talma.cluster.internal.remoting.OutboundEncoder;
import dev.talma.observation.DeadLetter;
import dev.talma.remote.AskFailure;
import dev.talma.remote.PendingReply;
import dev.talma.remote.RoutableEnvelope;

/// A message or a signal for a named actor, or the state of a named actor. No method blocks.
public sealed interface ShardEnvelope {
  /// {@return the route to the actor}
  NamedRoute to();

  /// {@return whether this envelope starts the actor if the actor does not run}
  boolean starts();

  /// {@return whether this is a request whose asker has stopped waiting}
  default boolean isAbandoned() {
    return false;
  }

  /// Delivers this envelope to its actor, which runs on this node. A state is dropped, because the
  /// actor has started without it. {@return false if the actor has ended meanwhile}
  boolean deliver(EnvelopeDispatcher dispatcher, ActorRef<?> here);

  /// Called if the actor has ended before it could get this envelope.
  void ended(EnvelopeDispatcher dispatcher, ActorRef<?> former);

  /// Encodes this envelope for another node. This method calls code of the program. {@return a task
  /// that sends the envelope, without blocking}
  ///
  /// @param moved whether the envelope is sent together with the actor
  Runnable prepare(EnvelopeDispatcher dispatcher, PeerLink link, boolean moved);

  /// Called if this node is closed while the envelope still waits here.
  void closed(EnvelopeDispatcher dispatcher, ActorRef<?> ref, String why);

  /// Called if no node can run the actor now.
  void refuse(EnvelopeDispatcher dispatcher, ActorRef<?> ref, String why);

  /// Called if the actor could not be started.
  void notStarted(EnvelopeDispatcher dispatcher, ActorRef<?> ref, StartFailure failure);

  /// A message or a signal.
  ///
  /// @param source the node of the sender
  /// @param weight the bytes with which it counts for the [WaitingMessageLimit]; 0 if it does not count
  record OfMessage(NamedRoute to, RoutableEnvelope envelope, NodeId source, int weight)
      implements ShardEnvelope {
    public OfMessage(NamedRoute to, RoutableEnvelope envelope, NodeId source) {
      this(to, envelope, source, 0);
    }

    @Override
    public boolean isAbandoned() {
      return OutboundEncoder.isAbandoned(envelope);
    }

    @Override
    public boolean starts() {
      return starts(envelope.kind());
    }

    static boolean starts(RoutableEnvelope.Kind kind) {
      return kind.isMessage() || kind == RoutableEnvelope.Kind.LINK;
    }

    @Override
    public boolean deliver(EnvelopeDispatcher dispatcher, ActorRef<?> here) {
      return dispatcher.deliver(envelope, here, source);
    }

    @Override
    public void ended(EnvelopeDispatcher dispatcher, ActorRef<?> former) {
      EnvelopeDispatcher.ended(envelope, former);
    }

    @Override
    public Runnable prepare(EnvelopeDispatcher dispatcher, PeerLink link, boolean moved) {
      return dispatcher.forward(this, link, moved);
    }

    @Override
    public void notStarted(EnvelopeDispatcher dispatcher, ActorRef<?> ref, StartFailure failure) {
      if (failure.isFromClosedSystem()
          && dispatcher.gateway().isClosing()
          && isAskedElsewhere(envelope)) {
        // The actor has not failed, so the asker may repeat the request for the next owner.
        envelope.reportUndeliverable(
            ref,
            DeadLetter.Reason.NODE_LOST,
            new AskFailure.NotSent(ref, "the node is closing, and could not start the actor"));
      } else {
        envelope.reportUndeliverable(ref, failure.reason(), failure.told());
      }
    }

    @Override
    public void refuse(EnvelopeDispatcher dispatcher, ActorRef<?> ref, String why) {
      EnvelopeDispatcher.refuse(envelope, ref, new ClusterUnavailableException(why));
    }

    @Override
    public void closed(EnvelopeDispatcher dispatcher, ActorRef<?> ref, String why) {
      if (isAskedElsewhere(envelope)) { // the asker notices that this node is lost
        envelope.reportDeadLetter(ref, DeadLetter.Reason.NODE_LOST);
      } else {
        EnvelopeDispatcher.refuse(envelope, ref, new SystemClosedException(why));
      }
    }

    /// Returns whether an asker on another node waits for the reply.
    static boolean isAskedElsewhere(RoutableEnvelope envelope) {
      return envelope.ask().flatMap(PendingReply::origin).isPresent();
    }
  }

  /// The state of a named actor that moves.
  record OfState(NamedRoute to, Object value) implements ShardEnvelope {
    @Override
    public boolean starts() {
      return true;
    }

    @Override
    public boolean deliver(EnvelopeDispatcher dispatcher, ActorRef<?> here) {
      dispatcher.traffic().conflict();
      NodeLog.conflict(here);
      return true;
    }

    @Override
    public void ended(EnvelopeDispatcher dispatcher, ActorRef<?> former) {
      throw new AssertionError("a state is never too late");
    }

    @Override
    public Runnable prepare(EnvelopeDispatcher dispatcher, PeerLink link, boolean moved) {
      return dispatcher
          .encoder()
          .state(link, to.target(), value, to.type().stateType().orElse(Object.class), moved);
    }

    @Override
    public void notStarted(EnvelopeDispatcher dispatcher, ActorRef<?> ref, StartFailure failure) {
      dispatcher.traffic().lost();
      NodeLog.stateLostWithItsActor(ref, failure);
    }

    @Override
    public void refuse(EnvelopeDispatcher dispatcher, ActorRef<?> ref, String why) {
      dispatcher.encoder().stateLost(ref, why);
    }

    @Override
    public void closed(EnvelopeDispatcher dispatcher, ActorRef<?> ref, String why) {
      dispatcher.encoder().stateLost(ref, why);
    }
  }
}
