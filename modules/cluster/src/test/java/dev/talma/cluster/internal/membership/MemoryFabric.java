package dev.talma.cluster.internal.membership;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.transport.Network;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.cluster.internal.transport.SessionListener;
import dev.talma.cluster.internal.transport.StubSession;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// A network in memory. A test can cut connections, and crash nodes. One thread runs all nodes, so
/// the fields need no lock.
final class MemoryFabric implements AutoCloseable {
  /// A session is closed if its peer is silent for this time, as with real heartbeats.
  static final Duration SILENCE = Duration.ofMillis(600);

  private final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(
          1, Thread.ofPlatform().daemon().name("memory-fabric").factory());
  private final Map<Address, Node> nodes = new HashMap<>();
  private final Set<Set<Address>> cuts = new HashSet<>();
  private final Queue<Sent> sent = new ConcurrentLinkedQueue<>();
  private Predicate<Sent> isLost = _ -> false;
  private boolean hasTimeouts = true;

  MemoryFabric() {
    thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    thread.setRejectedExecutionHandler((task, executor) -> {});
  }

  Network open(NodeId self, Address address, SessionListener listener) {
    Node node = new Node(self, address, listener);
    run(() -> nodes.put(address, node));
    return node;
  }

  /// Cuts the connection between two nodes.
  void cut(Network one, Network other) {
    run(() -> {
      cuts.add(Set.of(one.address(), other.address()));
      thread.schedule(
          () -> silent((Node) one, (Node) other), SILENCE.toMillis(), TimeUnit.MILLISECONDS);
    });
  }

  /// As [#cut], but no heartbeat notices it, and attempts to connect never end.
  void drop(Network one, Network other) {
    run(() -> {
      cuts.add(Set.of(one.address(), other.address()));
      hasTimeouts = false;
    });
  }

  private void silent(Node one, Node other) {
    MemoryConnection connection = one.connections.get(other.self);
    if (connection != null && connection.isCut()) {
      connection.end("silent");
    }
  }

  /// Lets a new process take the address of a node, while the sessions of the node stay open.
  void vacate(Network network) {
    run(() -> nodes.remove(network.address()));
  }

  /// Lets the address of a node accept connections again, after [#vacate].
  void occupy(Network network) {
    run(() -> nodes.put(network.address(), (Node) network));
  }

  /// From now on, loses the frames for which a condition is true, although the sessions stay open.
  void lose(Predicate<Sent> condition) {
    run(() -> isLost = condition);
  }

  /// {@return how many frames were sent so far for which a condition is true}
  long count(Predicate<Sent> condition) {
    return sent.stream().filter(condition).count();
  }

  /// A frame that a node has sent.
  record Sent(NodeId from, NodeId to, MemberFrame frame) {
    boolean isBetween(NodeId one, NodeId other) {
      return involves(one) && involves(other);
    }

    boolean involves(NodeId node) {
      return from.equals(node) || to.equals(node);
    }

    boolean is(MemberFrame.ProbePhase phase) {
      return frame instanceof MemberFrame.Probe probe && probe.phase() == phase;
    }
  }

  static MemberFrame decode(byte[] bytes) {
    try {
      return MemberFrameCodec.read(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void heal() {
    run(cuts::clear);
  }

  /// Simulates the end of a process: the sessions of the node are reset, and its address accepts no
  /// connections.
  void crash(Network network) {
    run(() -> ((Node) network).end("reset by peer"));
  }

  private void run(Runnable task) {
    CompletableFuture.runAsync(task, thread).join();
  }

  private boolean isCut(Node one, Node other) {
    return cuts.contains(Set.of(one.address, other.address));
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }

  private final class Node implements Network {
    final NodeId self;
    final Address address;
    final SessionListener listener;
    final Map<NodeId, MemoryConnection> connections = new ConcurrentHashMap<>();
    boolean ended;

    Node(NodeId self, Address address, SessionListener listener) {
      this.self = self;
      this.address = address;
      this.listener = listener;
    }

    void tell(Runnable what) {
      if (!ended) {
        what.run();
      }
    }

    void end(String why) {
      ended = true;
      nodes.remove(address, this);
      List.copyOf(connections.values()).forEach(p -> p.end(why));
    }

    @Override
    public NodeId self() {
      return self;
    }

    @Override
    public Address address() {
      return address;
    }

    @Override
    public Optional<Session> session(NodeId peer) {
      return Optional.ofNullable(connections.get(peer)).map(p -> p.endOf(this));
    }

    @Override
    public CompletableFuture<Session> connectDirectly(Address to) {
      return connect(to);
    }

    @Override
    public CompletableFuture<Session> connect(Address to, Address relay) {
      CompletableFuture<Session> result = new CompletableFuture<>();
      thread.execute(() -> connect(to, Optional.ofNullable(nodes.get(relay)), result));
      return result;
    }

    @Override
    public CompletableFuture<Session> connect(Address to) {
      CompletableFuture<Session> result = new CompletableFuture<>();
      thread.execute(() -> connect(to, Optional.empty(), result));
      return result;
    }

    private void connect(Address to, Optional<Node> relay, CompletableFuture<Session> result) {
      Node other = nodes.get(to);
      if (ended || other == null || other == this) {
        result.completeExceptionally(new ConnectException("Connection refused: " + to));
      } else if (new MemoryConnection(this, other, relay).isCut()) {
        if (hasTimeouts) {
          thread.schedule(
              () -> result.completeExceptionally(new IOException("Timed out: " + to)),
              SILENCE.toMillis(),
              TimeUnit.MILLISECONDS);
        }
      } else {
        MemoryConnection connection = connections.get(other.self);
        if (connection == null) {
          MemoryConnection fresh = new MemoryConnection(this, other, relay);
          connections.put(other.self, fresh);
          other.connections.put(self, fresh);
          tell(() -> listener.onOpened(fresh.left));
          other.tell(() -> other.listener.onOpened(fresh.right));
          connection = fresh;
        }
        result.complete(connection.endOf(this));
      }
    }

    @Override
    public long waiting() {
      return 0;
    }

    @Override
    public void cutOff() {
      crash(this);
    }

    @Override
    public void close() {
      MemoryFabric.this.run(() -> end("closed"));
    }
  }

  private final class MemoryConnection {
    final Node one;
    final Node two;
    final Optional<Node> relay;
    final End left;
    final End right;
    volatile boolean ended;

    MemoryConnection(Node one, Node two, Optional<Node> relay) {
      this.one = one;
      this.two = two;
      this.relay = relay;
      this.left = new End(this, one, two);
      this.right = new End(this, two, one);
    }

    boolean isCut() {
      return relay.map(by -> isCut(one, by) || isCut(by, two)).orElseGet(() -> isCut(one, two));
    }

    private boolean isCut(Node from, Node to) {
      return MemoryFabric.this.isCut(from, to);
    }

    End endOf(Node node) {
      return node == one ? left : right;
    }

    void end(String why) {
      if (!ended) {
        ended = true;
        one.connections.remove(two.self, this);
        two.connections.remove(one.self, this);
        one.tell(() -> one.listener.onClosed(left, why));
        two.tell(() -> two.listener.onClosed(right, why));
      }
    }
  }

  private final class End extends StubSession {
    private final MemoryConnection connection;
    private final Node here;
    private final Node there;

    End(MemoryConnection connection, Node here, Node there) {
      this.connection = connection;
      this.here = here;
      this.there = there;
    }

    @Override
    public NodeId peer() {
      return there.self;
    }

    @Override
    public Address address() {
      return there.address;
    }

    @Override
    public Offer offer(TrafficClass trafficClass, Frame frame) {
      if (connection.ended) {
        return Offer.CLOSED;
      }
      thread.execute(() -> {
        Sent next = new Sent(here.self, there.self, decode(frame.bytes()));
        sent.add(next);
        if (!connection.ended && !connection.isCut() && !isLost.test(next)) {
          there.tell(() ->
              there.listener.onFrame(
                  connection.endOf(there), trafficClass, Unpooled.wrappedBuffer(frame.bytes())));
        }
      });
      return Offer.ACCEPTED;
    }

    @Override
    public void check(Duration patience) {
      thread.execute(() -> {
        if (connection.isCut() && !hasTimeouts) {
          connection.end("no answer");
        }
      });
    }

    @Override
    public boolean isRelayed() {
      return connection.relay.isPresent();
    }

    @Override
    public boolean isOpen() {
      return !connection.ended;
    }

    @Override
    public void close(String why) {
      thread.execute(() -> connection.end(why));
    }
  }
}
