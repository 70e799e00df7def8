package dev.talma.cluster.internal.transport;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.plumbing.ChangeSignal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Contains the sessions of this node, at most one for each other node.
///
/// Two nodes can connect to each other at the same time. So one of them is the *leader*: it decides
/// which connection becomes the session. The leader is the node with the lower [NodeId].
///
/// - The leader refuses a new connection while it has a session. It sends a ping over the session,
///   so that a dead session ends soon. But a direct connection replaces a relayed session.
/// - The other node accepts every proposal of the leader, and closes its old session.
final class SessionRegistry {
  private final ChangeSignal changed = new ChangeSignal();
  private static final Comparator<NodeId> ORDER =
      Comparator.comparing(NodeId::name).thenComparing(NodeId::incarnation);

  private final NodeId self;
  private final Map<NodeId, TcpSession> sessions = new HashMap<>();

  /// For each peer, a future that completes when the end of all its former sessions has been
  /// reported. A new session with the peer waits for this future. So the [SessionListener] never
  /// sees two sessions with one peer at the same time.
  private final Map<NodeId, CompletableFuture<Void>> former = new ConcurrentHashMap<>();

  private boolean closing;

  SessionRegistry(NodeId self) {
    this.self = self;
  }

  /// {@return whether this node is the leader of the two nodes}
  boolean leads(NodeId peer) {
    return ORDER.compare(self, peer) < 0;
  }

  synchronized Optional<TcpSession> find(NodeId peer) {
    return Optional.ofNullable(sessions.get(peer));
  }

  synchronized Optional<TcpSession> find(Address address) {
    return sessions.values().stream().filter(each -> each.address().equals(address)).findAny();
  }

  synchronized List<TcpSession> all() {
    return new ArrayList<>(sessions.values());
  }

  /// Waits for a session with a node. {@return the session; empty if no session opens in time}
  Optional<TcpSession> await(NodeId peer, long nanos) throws InterruptedException {
    boolean _ = changed.await(() -> endsWaitFor(peer), nanos);
    return find(peer);
  }

  private synchronized boolean endsWaitFor(NodeId peer) {
    return closing || sessions.containsKey(peer);
  }

  /// Adds a new session, unless this node does not need it. Closes the old session with the same
  /// peer. {@return a future that completes when the new session may begin; empty if this node does
  /// not need the session, or is closing}
  synchronized Optional<CompletableFuture<Void>> enter(TcpSession session) {
    NodeId peer = session.peer();
    @Nullable TcpSession old = sessions.get(peer);
    boolean isBetter = old == null || (old.isRelayed() && !session.isRelayed());
    if (closing || (leads(peer) && !isBetter)) {
      if (old != null) {
        old.probe();
      }
      return Optional.empty();
    }
    for (TcpSession each : sessions.values()) {
      if (each.address().equals(session.address()) && each != old) {
        each.probe(); // another node has this address now, so this session may be dead
      }
    }
    sessions.put(peer, session);
    changed.signalAll();
    CompletableFuture<Void> before =
        former.getOrDefault(peer, CompletableFuture.completedFuture(null));
    CompletableFuture<Void> all = CompletableFuture.allOf(before, session.whenEnded());
    former.put(peer, all);
    var _ = all.thenRun(() -> former.remove(peer, all));
    if (old != null) {
      old.giveUp("a newer connection of the peer has replaced it");
    }
    return Optional.of(before);
  }

  /// Removes a session that has ended.
  synchronized void forget(TcpSession session) {
    sessions.remove(session.peer(), session);
  }

  /// Refuses new sessions from now on. {@return the present sessions}
  synchronized List<TcpSession> close() {
    closing = true;
    changed.signalAll();
    return all();
  }

  synchronized boolean isClosing() {
    return closing;
  }
}
