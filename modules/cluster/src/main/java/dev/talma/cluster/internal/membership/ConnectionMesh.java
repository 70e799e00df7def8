package dev.talma.cluster.internal.membership;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.SuspicionReason;
import dev.talma.cluster.internal.transport.Network;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.cluster.internal.transport.TlsRejectedException;
import dev.talma.spi.PlainText;
import java.net.ConnectException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a session with every other member. If a session ends, this class opens a new one. If the
/// two nodes cannot connect for half the length of a lease, this class asks one connected node
/// after the other to forward their connection. Meanwhile, this class still tries to connect
/// directly.
///
/// *Threading*: only the thread of [MembershipEventLoop] calls the methods, except [#reaches].
final class ConnectionMesh {
  /// How long a session may be missing before the other node counts as unreachable. If the
  /// connection is refused, the other node counts as unreachable at once.
  private static final Duration GRACE = Duration.ofMillis(200);

  /// A new member needs a session with each other member. Of the two nodes, the node with the lower
  /// name opens the session at once. The other node tries only after this time, so that there are
  /// not two attempts for each session.
  private static final Duration HEAD_START = Duration.ofSeconds(1);

  /// The pause after the first failed attempt. It is short, because a killed process may close its
  /// sessions before its port. Then the first attempt is reset, and only the second one is refused.
  private static final Duration FIRST_WAIT = Duration.ofMillis(3);

  /// The first attempt may fail only because a cold JVM is slow. So a second attempt comes before any
  /// request for a relay, unless the first one has had this much time.
  private static final Duration SLOW_HANDSHAKE = Duration.ofSeconds(6);

  private static final int WAIT_FACTOR = 4;
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

  /// The pause between two attempts to replace a relayed session by a direct session.
  private static final Duration RELAYED_WAIT = Duration.ofSeconds(5);

  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.cluster");

  private final MembershipEventLoop loop;
  private final Supplier<Network> network;
  private final Map<NodeId, Session> sessions;
  private final long patience;
  private final Membership.Listener listener;
  private final LocalSuspicions suspicions;
  private final Map<NodeId, Link> links = new HashMap<>();
  private final Set<NodeId> lost = ConcurrentHashMap.newKeySet();

  /// @param sessions the open sessions
  ConnectionMesh(
      MembershipEventLoop loop,
      Supplier<Network> network,
      Map<NodeId, Session> sessions,
      Duration lease,
      Membership.Listener listener,
      LocalSuspicions suspicions) {
    this.loop = loop;
    this.network = network;
    this.sessions = sessions;
    this.patience = lease.toNanos() / 2;
    this.listener = listener;
    this.suspicions = suspicions;
  }

  private static final class Link {
    final NodeId id;
    final Address address;
    boolean connecting;

    /// Whether a failure of TLS has been logged since the last direct session.
    boolean hasLoggedTls;

    Duration wait = FIRST_WAIT;

    /// When the last session ended.
    long downSince;

    /// Until when the end of the session shows that only the direct way is cut.
    long seemsCutUntil = System.nanoTime();

    /// Whether the present session is relayed. If there is no session now, whether the last session
    /// was relayed.
    boolean relayed;

    /// Whether the last session was direct. Only then a refused connection shows that the member
    /// has failed. Otherwise, a firewall may have refused all connections from the beginning.
    boolean wasDirect;

    /// Whether this node is asking other nodes to forward a connection.
    boolean asking;

    /// How many nodes were asked to forward a connection.
    int asked;

    /// The next task for this link. If there is no session, the task reports the other node as
    /// unreachable after [#GRACE]. If the session is relayed, the task tries to connect directly.
    Future<?> next = CompletableFuture.completedFuture(null);

    Link(NodeId id, Address address) {
      this.id = id;
      this.address = address;
    }
  }

  /// {@return false if this node has lost its session with the given node} Every thread may call
  /// this method.
  boolean reaches(NodeId id) {
    return !lost.contains(id);
  }

  /// @param isUnknown whether the other node does not know this node, and so does not connect
  void add(NodeId id, Address address, boolean isUnknown) {
    if (links.containsKey(id)) {
      return;
    }
    Link link = new Link(id, address);
    links.put(id, link);
    if (isUp(link)) {
      up(link);
    } else {
      down(link);
      if (isUnknown || network.get().self().name().compareTo(id.name()) < 0) {
        connect(link);
      } else {
        var _ = loop.after(HEAD_START, () -> connect(link));
      }
    }
  }

  void remove(NodeId id) {
    Link link = links.remove(id);
    if (link != null) {
      var _ = link.next.cancel(false);
      found(id);
    }
  }

  /// Called when a session with a node has opened or ended.
  void changed(NodeId id) {
    Link link = links.get(id);
    if (link != null && isUp(link)) {
      up(link);
    } else if (link != null) {
      down(link);
      connect(link);
      if (link.relayed) { // this node knows already that direct connections fail
        ask(link);
      } else if (link.wasDirect) {
        askLater(link);
      }
    }
  }

  /// Called when a member has answered a probe only through another member. So the member is alive,
  /// and its session may be cut.
  ///
  /// @param answer how long an answer on the session may take
  void answeredIndirectly(NodeId id, Duration answer) {
    Link link = links.get(id);
    Session session = sessions.get(id);
    if (link != null && session != null) {
      link.seemsCutUntil = System.nanoTime() + 2 * answer.toNanos();
      session.check(answer);
    }
  }

  /// An attempt to connect fails only after seconds if a firewall drops its packets.
  private void askLater(Link link) {
    long since = link.downSince;
    var _ =
        loop.after(
            link.seemsCutUntil - since > 0 ? GRACE : Duration.ofNanos(patience),
            () -> {
              if (link.downSince == since) {
                ask(link);
              }
            });
  }

  private void down(Link link) {
    link.downSince = System.nanoTime();
    var _ = link.next.cancel(false);
    link.next = loop.after(GRACE, () -> lost(link));
  }

  private boolean isUp(Link link) {
    Session session = sessions.get(link.id);
    return session != null && session.isOpen();
  }

  private boolean isMissing(Link link) {
    return links.get(link.id) == link && !isUp(link);
  }

  private void up(Link link) {
    var _ = link.next.cancel(false);
    link.wait = FIRST_WAIT;
    Session session = sessions.get(link.id);
    boolean relayed = session != null && session.isRelayed();
    if (relayed) {
      link.next = loop.after(MembershipEventLoop.about(RELAYED_WAIT), () -> connectDirectly(link));
    }
    if (relayed && !link.relayed) {
      LOG.warn(
          "{} and {} cannot connect directly, so another member forwards their connection. Look for"
              + " a firewall rule between the two nodes",
          network.get().self(),
          link.id);
    } else if (link.relayed && !relayed) {
      LOG.info("{} and {} are connected directly again", network.get().self(), link.id);
    }
    link.relayed = relayed;
    link.wasDirect = !relayed;
    link.hasLoggedTls &= relayed;
    found(link.id);
  }

  private void connectDirectly(Link link) {
    if (links.get(link.id) == link && isUp(link)) {
      then(network.get().connectDirectly(link.address), (_, _) -> changed(link.id));
    }
  }

  private void connect(Link link) {
    if (!link.connecting && isMissing(link)) {
      link.connecting = true;
      then(
          network.get().connect(link.address), (session, failure) -> tried(link, session, failure));
    }
  }

  /// @param next gets the session, or the reason why the attempt has failed
  private void then(
      CompletableFuture<Session> attempt, BiConsumer<@Nullable Session, @Nullable Throwable> next) {
    var _ =
        attempt.whenComplete((session, failure) -> {
          Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
          loop.execute(() -> next.accept(session, cause));
        });
  }

  private void tried(Link link, @Nullable Session session, @Nullable Throwable failure) {
    link.connecting = false;
    if (isMissing(link)) {
      // If the node has restarted, the session is with its new process, which has another id.
      boolean replaced = session != null && !session.peer().equals(link.id);
      if (link.wasDirect && (replaced || failure instanceof ConnectException)) {
        suspicions.suspect(link.id, SuspicionReason.REFUSED);
      }
      if (session == null || replaced) {
        lost(link);
      }
      if (failure instanceof TlsRejectedException && !link.hasLoggedTls) {
        link.hasLoggedTls = true;
        LOG.warn(
            "The member {} cannot be reached because of TLS or its secret. {}",
            PlainText.of(link.id.toString()),
            PlainText.of(String.valueOf(failure.getMessage())));
      }
      long waited = System.nanoTime() - link.downSince;
      boolean hadItsChance = !link.wait.equals(FIRST_WAIT) || waited > SLOW_HANDSHAKE.toNanos();
      if (hadItsChance && waited > patience) {
        ask(link);
      }
      var _ = loop.after(MembershipEventLoop.about(link.wait), () -> connect(link));
      Duration longer = link.wait.multipliedBy(WAIT_FACTOR);
      link.wait = longer.compareTo(LONGEST_WAIT) < 0 ? longer : LONGEST_WAIT;
    }
  }

  /// Begins to ask other nodes to forward the connection.
  private void ask(Link link) {
    if (!link.asking) {
      link.asking = true;
      askNext(link);
    }
  }

  private void askNext(Link link) {
    List<Session> others =
        sessions.values().stream().filter(each -> each.isOpen() && !each.isRelayed()).toList();
    link.asking = isMissing(link) && !others.isEmpty();
    if (link.asking) {
      Address relay = others.get(link.asked++ % others.size()).address();
      then(
          network.get().connect(link.address, relay),
          (_, _) -> {
            var _ = loop.after(MembershipEventLoop.about(LONGEST_WAIT), () -> askNext(link));
          });
    }
  }

  private void lost(Link link) {
    if (isMissing(link) && lost.add(link.id)) {
      var _ = link.next.cancel(false);
      listener.reached(link.id, false);
    }
  }

  private void found(NodeId id) {
    suspicions.clear(id);
    if (lost.remove(id)) {
      listener.reached(id, true);
    }
  }
}
