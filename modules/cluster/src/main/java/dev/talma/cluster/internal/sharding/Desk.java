package dev.talma.cluster.internal.sharding;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.TalmaException;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.link.Letter;
import dev.talma.cluster.internal.link.Link;
import dev.talma.cluster.internal.link.SystemMessages;
import dev.talma.cluster.internal.link.Target;
import dev.talma.cluster.internal.link.Ticket;
import dev.talma.cluster.internal.link.Traffic;
import dev.talma.cluster.internal.remoting.Outgoing;
import dev.talma.cluster.internal.remoting.Reply;
import dev.talma.observation.DeadLetter;
import dev.talma.remote.AskFailure;
import dev.talma.remote.Gateway;
import dev.talma.remote.Parcel;
import java.util.Optional;

/// Delivers, forwards or refuses a message or signal when the node of the receiver is known. No
/// method blocks.
public final class Desk {
  private final Gateway gateway;
  private final Outgoing outgoing;
  private final Traffic traffic;
  private final NamedLinks namedLinks = new NamedLinks();

  public Desk(Gateway gateway, Outgoing outgoing, Traffic traffic) {
    this.gateway = gateway;
    this.outgoing = outgoing;
    this.traffic = traffic;
  }

  Gateway gateway() {
    return gateway;
  }

  public Outgoing outgoing() {
    return outgoing;
  }

  public Traffic traffic() {
    return traffic;
  }

  NamedLinks namedLinks() {
    return namedLinks;
  }

  /// {@return a letter from another node, as a parcel for an actor of this node}
  public Parcel parcel(Letter letter) {
    boolean isSystem = letter.kind() == Parcel.Kind.SYSTEM_MESSAGE;
    if (!letter.kind().isMessage()) {
      return gateway.signal(letter.kind(), letter.from(), letter.reason());
    }
    if (letter.ticket().isEmpty()) {
      return gateway.message(
          letter.message(), letter.from(), isSystem, letter.trace(), letter.taken());
    }
    Ticket ticket = letter.ticket().get();
    return gateway.request(
        letter.message(),
        letter.from(),
        isSystem,
        letter.trace(),
        letter.taken(),
        ticket.nanosLeft(),
        new Reply(ticket, SystemMessages.answeredAs(letter.message()), outgoing));
  }

  /// Delivers a parcel to an actor of this node. {@return false if the actor has ended}
  ///
  /// @param source the node of the sender
  public boolean deliver(Parcel parcel, ActorRef<?> here, NodeId source) {
    if (parcel.kind().isMessage()) {
      return gateway.deliver(here, parcel);
    }
    Optional<ActorRef<?>> from = parcel.from();
    boolean isLink = parcel.kind() == Parcel.Kind.LINK;
    from.flatMap(this::named)
        .ifPresent(
            target -> {
              if (isLink) {
                namedLinks.begin(here, target, source);
              } else {
                namedLinks.end(here, target);
              }
            });
    boolean delivered = gateway.deliver(here, parcel);
    if (isLink && !outgoing.reaches(source)) {
      // The node of the sender was lost before its request for a link arrived. If links arrived
      // earlier, their actors know of the loss already. So only this actor still needs a report of
      // the loss.
      exit(here, from.orElseThrow());
    }
    return delivered;
  }

  /// Ends the link of an actor of this node, because the connection with the other actor is lost.
  void exit(ActorRef<?> here, ActorRef<?> other) {
    boolean _ =
        gateway.deliver(
            here,
            gateway.signal(
                Parcel.Kind.EXIT, Optional.of(other), Optional.of(ExitReason.noConnection())));
  }

  private Optional<Target.Named> named(ActorRef<?> ref) {
    return gateway
        .route(ref)
        .filter(NamedRoute.class::isInstance)
        .map(route -> ((NamedRoute) route).target());
  }

  /// Called if the receiver has ended on this node.
  public static void ended(Parcel parcel, ActorRef<?> former) {
    parcel.undeliverable(
        former,
        DeadLetter.Reason.NO_PROCESS,
        new AskFailure.NoProcess(former, former.exitReason().orElse(ExitReason.noProcess())));
  }

  static void refuse(Parcel parcel, ActorRef<?> ref, TalmaException why) {
    parcel.undeliverable(ref, DeadLetter.Reason.NODE_LOST, new AskFailure.Refused(why));
  }

  /// Encodes a parcel for another node. {@return a task that sends it}
  Runnable forward(Item.OfParcel item, Link link, boolean moved) {
    Parcel parcel = item.parcel();
    NamedRoute to = item.to();
    try {
      Outgoing.Draft draft =
          outgoing.write(link, parcel, to.ref(), to.target(), item.source(), true, moved);
      parcel.taken();
      return () -> {
        if (item.source().equals(outgoing.self())) {
          namedLinks.sends(parcel, to.target(), link.peer());
        }
        outgoing.sendSurely(draft);
      };
    } catch (TalmaException notSendable) {
      return () -> refuse(parcel, to.ref(), notSendable);
    }
  }
}
