package dev.talma.cluster.internal.remoting;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.link.NodeMessage;
import dev.talma.cluster.internal.link.PeerLinks;
import dev.talma.cluster.internal.link.RemoteTarget;
import dev.talma.remote.EndListener;
import dev.talma.remote.Gateway;
import dev.talma.remote.Handle;
import dev.talma.remote.RoomClaim;
import dev.talma.remote.RoutableEnvelope;
import dev.talma.remote.Route;
import dev.talma.remote.WeakTable;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/// Knows the actors that are not named, and whose references were sent between nodes: actors of
/// this node that other nodes can reach, and actors of other nodes that this node can reach.
public final class ExportedActors {
  private final NodeId self;
  private final Gateway gateway;
  private final PeerLinks links;
  private final OutboundEncoder encoder;
  private final ConcurrentMap<Long, Exported> exported = new ConcurrentHashMap<>();
  private final WeakTable<Key, Handle<?>> known = new WeakTable<>();

  private record Key(NodeId node, long number) {}

  public ExportedActors(NodeId self, Gateway gateway, PeerLinks links, OutboundEncoder encoder) {
    this.self = self;
    this.gateway = gateway;
    this.links = links;
    this.encoder = encoder;
  }

  // --- actors of this node

  /// An actor of this node whose reference was sent to other nodes.
  private final class Exported implements EndListener {
    final ActorRef<?> ref;
    final RemoteTarget.Single target;

    /// The classes of the messages that other nodes may send. If the reference was in a field of
    /// type `ActorRef<M>`, messages of type `M` are allowed.
    final Set<Class<?>> protocols = ConcurrentHashMap.newKeySet(1);

    /// The nodes that watch the actor. A node is added only while the actor is in the table.
    final Set<NodeId> watchers = ConcurrentHashMap.newKeySet(1);

    Exported(ActorRef<?> ref, RemoteTarget.Single target) {
      this.ref = ref;
      this.target = target;
    }

    @Override
    public void onEnded(ExitReason reason) {
      exported.remove(target.number());
      watchers.forEach(node -> encoder.tell(node, new NodeMessage.Ended(target, reason)));
    }

    @Override
    public void onMoved() { // only named actors depart, and NamedWatches watches those
      exported.remove(target.number());
    }
  }

  /// Lets other nodes reach an actor of this node, until it ends. {@return the number and the path
  /// of the actor, which messages to other nodes contain}
  ///
  /// @param protocol the class of the messages that other nodes may send to the actor, in addition
  ///   to the messages that were allowed before; Object if it is not known
  public RemoteTarget.Single export(ActorRef<?> ref, Class<?> protocol) {
    long number = gateway.number(ref);
    Exported there = exported.get(number);
    if (there == null) {
      Exported made = new Exported(ref, new RemoteTarget.Single(number, ref.path()));
      there = exported.putIfAbsent(number, made);
      if (there == null) {
        there = made;
        Runnable _ = gateway.watch(ref, made);
      }
    }
    there.protocols.add(protocol == Object.class ? gateway.protocol(ref) : protocol);
    return there.target;
  }

  /// {@return the actor of this node with a number; empty if it has ended, or if its reference was
  /// never sent to another node}
  public Optional<ActorRef<?>> find(RemoteTarget.Single target) {
    return Optional.ofNullable(exported.get(target.number())).map(there -> there.ref);
  }

  /// See [Gateway#declaredProtocols].
  public Set<Class<?>> declaredProtocols(ActorRef<?> ref) {
    return gateway.declaredProtocols(ref);
  }

  /// {@return whether other nodes may send a message to an actor of this node} If the reference was
  /// sent as an `ActorRef<M>`, the message must be an `M`. If other nodes know the actor only as
  /// the sender of a message, its [declared protocol][Gateway#protocol] decides.
  public boolean takes(RemoteTarget.Single target, Object message) {
    Exported there = exported.get(target.number());
    if (there == null) {
      return true;
    }
    for (Class<?> each : there.protocols) {
      if (each.isInstance(message)) {
        return true;
      }
    }
    return false;
  }

  /// Called when another node begins to watch an actor of this node.
  public void begin(RemoteTarget.Single target, NodeId watcher) {
    @Nullable Exported there =
        exported.computeIfPresent(
            target.number(),
            (_, present) -> {
              present.watchers.add(watcher);
              return present;
            });
    if (there == null) {
      encoder.tell(watcher, new NodeMessage.Ended(target, ExitReason.noProcess()));
    }
  }

  /// Called when another node ends its watch.
  public void end(RemoteTarget.Single target, NodeId watcher) {
    Exported there = exported.get(target.number());
    if (there != null) {
      there.watchers.remove(watcher);
    }
  }

  // --- actors of other nodes

  /// {@return the reference to an actor of any node}
  public ActorRef<?> ref(NodeId node, RemoteTarget.Single target) {
    if (node.equals(self)) {
      return find(target).orElseGet(() -> ended(target));
    }
    return known
        .get(
            new Key(node, target.number()),
            _ -> gateway.ref(target.path(), new UnnamedActorRoute(this, node, target)))
        .ref();
  }

  /// {@return a reference to an ended actor of this node}
  public ActorRef<?> ended(RemoteTarget.Single target) {
    Handle<Object> handle = gateway.ref(target.path(), new UnnamedActorRoute(this, self, target));
    handle.end(ExitReason.noProcess());
    return handle.ref();
  }

  /// The route to an actor of another node. The actor is not a named actor.
  public record UnnamedActorRoute(
      ExportedActors exportedActors, NodeId node, RemoteTarget.Single target) implements Route {
    @Override
    public void carry(RoutableEnvelope envelope) {
      ActorRef<?> ref = exportedActors.ref(node, target);
      exportedActors
          .links
          .find(node)
          .ifPresentOrElse(
              link -> exportedActors.encoder.send(link, envelope, ref, target),
              () ->
                  EnvelopeFrame.unreachable(
                      envelope, ref, "there is no connection with " + node.name()));
    }

    @Override
    public RoomClaim newRoomClaim(boolean queues) {
      return exportedActors
          .links
          .find(node)
          .map(link -> link.newRoomClaim(target, queues))
          .orElse(RoomClaim.UNLIMITED);
    }

    @Override
    public void watch(boolean starts) {
      if (!exportedActors.encoder.tell(node, new NodeMessage.Watch(target, false))) {
        exportedActors
            .handle(node, target)
            .ifPresent(handle -> handle.tell(ExitReason.noConnection()));
      }
    }

    @Override
    public void unwatch() {
      exportedActors.encoder.tell(node, new NodeMessage.Unwatch(target, false));
    }

    @Override
    public String toString() {
      return node.name() + ":";
    }
  }

  /// Called when an actor of another node has ended.
  public void ended(NodeId node, RemoteTarget.Single target, ExitReason reason) {
    handle(node, target).ifPresent(handle -> handle.end(reason));
  }

  private Optional<Handle<?>> handle(NodeId node, RemoteTarget.Single target) {
    return Optional.ofNullable(known.find(new Key(node, target.number())));
  }

  /// Called when the connection with a node is lost.
  public void lost(NodeId node) {
    exported.values().forEach(each -> each.watchers.remove(node));
    for (Handle<?> handle : known.values()) {
      if (gateway.route(handle.ref()).orElseThrow() instanceof UnnamedActorRoute(_, NodeId at, _)
          && at.equals(node)) {
        handle.tell(ExitReason.noConnection());
      }
    }
  }
}
