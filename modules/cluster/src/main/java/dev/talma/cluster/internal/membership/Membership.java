package dev.talma.cluster.internal.membership;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.Timing;
import dev.talma.cluster.internal.agreement.AgreedMember;
import dev.talma.cluster.internal.agreement.Founders;
import dev.talma.cluster.internal.agreement.Suspicion;
import dev.talma.cluster.internal.agreement.View;
import dev.talma.cluster.internal.transport.ControlFrame;
import dev.talma.cluster.internal.transport.Network;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.cluster.internal.transport.Session.Lane;
import dev.talma.cluster.internal.transport.SessionListener;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the other nodes, keeps a session with each of them, and spreads the small values that
/// nodes publish. This class does not decide which nodes are members: [#follow(View)] tells it the
/// members.
///
/// A node first connects to its seeds. The seeds tell it the agreed view, which contains the
/// addresses of all members.
///
/// *Threading*: every thread may call the public methods. The thread of [Loop] does the work.
public final class Membership implements SessionListener, AutoCloseable {
  /// The greatest size of all published keys and values of a node together, in bytes of UTF-8.
  private static final int MAX_BYTES = 4096;

  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.cluster");

  /// The first byte of each frame with the values that a node has published.
  private static final byte KIND = 1;

  private static final Duration TOGETHER = Duration.ofMillis(20);
  private static final Published NOTHING = new Published(0, Map.of());

  private final NodeId self;
  private final List<Address> seeds;
  private final Listener listener;
  private final Loop loop;
  private final Map<NodeId, Session> sessions = new ConcurrentHashMap<>();
  private final Map<NodeId, Published> published = new ConcurrentHashMap<>();
  private final Suspicions suspicions = new Suspicions();
  private final Mesh mesh;
  private final Rejoin rejoin;

  private @Nullable View view;
  private boolean publishing;
  private volatile Map<String, String> own = Map.of();
  private volatile @Nullable Network network;

  /// Gets changes of other nodes and of this node, one after the other. The methods must not block.
  public interface Listener {
    /// Called when this node has lost its connection with another node, or has a connection again.
    ///
    /// @param node the other node
    /// @param now whether this node reaches the other node now
    void reached(NodeId node, boolean now);

    /// Called when the published values of a node have changed.
    ///
    /// @param node the node
    /// @param before the former values
    void published(NodeId node, Map<String, String> before);
  }

  /// Creates a membership that is not started yet.
  ///
  /// @param self the identity of this node
  /// @param seeds the addresses at which this node looks for other nodes; a host name is resolved
  ///   again at each try, and the node tries all IP addresses of the host
  /// @param timing the intervals and timeouts
  /// @param listener gets the changes
  public Membership(NodeId self, List<Address> seeds, Timing timing, Listener listener) {
    this.self = self;
    this.seeds = List.copyOf(seeds);
    this.listener = listener;
    published.put(self, NOTHING);
    loop = new Loop(self.name());
    mesh = new Mesh(loop, this::network, sessions, timing.lease(), listener, suspicions);
    rejoin = new Rejoin(loop, this::network, timing.rejoinInterval());
  }

  private Network network() {
    return Objects.requireNonNull(network, "the membership has not been started yet");
  }

  /// Sets the listener for suspicions. Call this method before [#start].
  ///
  /// @param suspected gets all members that this node suspects, at each change; it must not block
  public void onSuspicions(Consumer<Map<NodeId, Suspicion>> suspected) {
    suspicions.listen(suspected);
  }

  /// Begins to look for other nodes. Called once.
  ///
  /// @param started the network; this object must have got all events of the network from the
  ///   beginning
  public void start(Network started) {
    network = started;
    loop.execute(() -> rejoin.seeds(seeds));
  }

  /// {@return the nodes that can create a cluster, according to the seeds}
  public Founders founders() {
    return rejoin.founders();
  }

  /// {@return the reason if this node can neither join nor create a cluster, because too many seeds
  /// use other versions of the protocol; empty otherwise}
  public Optional<String> refusal() {
    return rejoin.refusal();
  }

  /// {@return false if this node has lost its connection with the given node}
  ///
  /// @param node the other node
  public boolean reaches(NodeId node) {
    return mesh.reaches(node);
  }

  /// {@return the values that a node has published, as far as this node knows}
  ///
  /// @param node the node
  public Map<String, String> values(NodeId node) {
    return published.getOrDefault(node, NOTHING).values();
  }

  /// Called when the nodes have agreed on a new view. From then on, this node keeps a session with
  /// each member, and forgets the nodes that are no longer members.
  ///
  /// @param next the new view
  public void follow(View next) {
    loop.execute(
        () -> {
          List<AgreedMember> former = view == null ? List.of() : view.members();
          view = next;
          for (AgreedMember each : former) {
            if (!next.contains(each.id()) && !each.id().equals(self)) {
              mesh.remove(each.id());
              forget(each.id());
            }
          }
          next.members().stream()
              .filter(each -> !each.id().equals(self))
              .forEach(each -> mesh.add(each.id(), each.address()));
        });
  }

  /// Forgets the values of a node that is no member, and has no session with this node.
  private void forget(NodeId node) {
    if (!sessions.containsKey(node) && (view == null || !view.contains(node))) {
      published.remove(node);
    }
  }

  // --- published values

  /// Sends a small value to all nodes. If the value of a key changes several times quickly, nodes
  /// may see only the last of these values.
  ///
  /// @param key the name of the value
  /// @param value replaces the former value of this name
  /// @throws IllegalArgumentException if all values together have more than 4096 bytes
  public void publish(String key, String value) {
    Objects.requireNonNull(key, "key");
    Objects.requireNonNull(value, "value");
    change(values -> values.put(key, value));
  }

  /// Removes a published value.
  ///
  /// @param key the name of the value
  public void unpublish(String key) {
    Objects.requireNonNull(key, "key");
    change(values -> values.remove(key));
  }

  private synchronized void change(Consumer<Map<String, String>> change) {
    Map<String, String> next = new HashMap<>(own);
    change.accept(next);
    int size =
        next.entrySet().stream().mapToInt(e -> bytes(e.getKey()) + bytes(e.getValue())).sum();
    if (size > MAX_BYTES) {
      throw new IllegalArgumentException(
          "The published values of this node would have "
              + size
              + " bytes with this, but all keys and values together may have "
              + MAX_BYTES
              + ": it is for small values such as a version or a zone. Nothing was changed");
    }
    own = Map.copyOf(next);
    loop.execute(
        () -> {
          if (!publishing) {
            publishing = true;
            var _ = loop.after(TOGETHER, this::publishNow);
          }
        });
  }

  private static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  private void publishNow() {
    publishing = false;
    Published now = new Published(published.getOrDefault(self, NOTHING).version() + 1, own);
    learn(self, now);
    sessions.values().forEach(this::sendValues);
  }

  private void learn(NodeId node, Published next) {
    Published before = published.get(node);
    if (before == null || next.version() > before.version()) {
      published.put(node, next);
      Map<String, String> former = before == null ? Map.of() : before.values();
      if (!next.values().equals(former)) {
        listener.published(node, former);
      }
    }
  }

  private void sendValues(Session session) {
    Published now = published.getOrDefault(self, NOTHING);
    if (now.version() > 0
        && session.offer(Lane.CONTROL, ControlFrame.of(KIND, now.encode())) == Session.Offer.FULL) {
      var _ = loop.after(TOGETHER, () -> sendValues(session));
    }
  }

  // --- the events of the network

  @Override
  public void opened(Session session) {
    sessions.put(session.peer(), session);
    loop.execute(
        () -> {
          Network started = network;
          if (started != null && session.address().equals(started.address())) {
            LOG.error(
                "{} says that other nodes reach it at {}, but this is the address of this node,"
                    + " {}. Use withAdvertised(host, port) to give each node the address at which"
                    + " other nodes reach it",
                session.peer(),
                session.address(),
                self);
            session.close("has the address of " + self);
            return;
          }
          mesh.changed(session.peer());
          sendValues(session);
        });
  }

  @Override
  public void closed(Session session, String why) {
    sessions.remove(session.peer(), session);
    loop.execute(
        () -> {
          mesh.changed(session.peer());
          forget(session.peer());
        });
  }

  @Override
  public void received(Session session, Lane lane, ByteBuf frame) {
    if (lane != Lane.CONTROL) {
      return;
    }
    byte[] bytes = ByteBufUtil.getBytes(frame);
    loop.execute(
        () -> {
          try {
            if (bytes.length == 0 || bytes[0] != KIND) {
              throw new IOException("it is of no known kind");
            }
            learn(session.peer(), Published.decode(ByteBuffer.wrap(bytes, 1, bytes.length - 1)));
          } catch (IOException e) {
            LOG.warn("A control frame from {} is dropped: {}", session.peer(), e.getMessage());
          }
        });
  }

  /// Ends the membership.
  @Override
  public void close() {
    loop.end();
  }
}
