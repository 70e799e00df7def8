package dev.talma.cluster.internal.membership;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.Timing;
import dev.talma.cluster.internal.agreement.AgreedMember;
import dev.talma.cluster.internal.agreement.ClusterIdentity;
import dev.talma.cluster.internal.agreement.SuspicionReason;
import dev.talma.cluster.internal.agreement.Views;
import dev.talma.cluster.internal.transport.Network;
import dev.talma.cluster.internal.transport.SessionListener;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Starts nodes for tests. Each node publishes its name, so that a test can find out which other
/// nodes know this node.
final class TestNodes implements AutoCloseable {
  private final Opener opener;
  private final Timing timing;
  private final List<TestNode> all = new ArrayList<>();

  TestNodes(Opener opener) {
    this(opener, Timing.local());
  }

  TestNodes(Opener opener, Timing timing) {
    this.timing = timing;
    this.opener = opener;
  }

  /// Creates the network of a node.
  interface Opener {
    Network open(NodeId self, Address address, SessionListener listener);
  }

  /// A node that records its events.
  static final class TestNode implements Membership.Listener {
    final List<String> events = new CopyOnWriteArrayList<>();
    final List<Map<NodeId, SuspicionReason>> suspicions =
        new CopyOnWriteArrayList<>(List.of(Map.of()));
    final Membership membership;
    final Network network;

    TestNode(Opener opener, Timing timing, NodeId id, Address address, List<Address> seeds) {
      membership = new Membership(id, seeds, timing, this);
      network = opener.open(id, address, membership);
      membership.onSuspicions(suspicions::add);
      membership.start(network);
      membership.publish("name", id.name());
    }

    NodeId id() {
      return network.self();
    }

    @Override
    public void reached(NodeId node, boolean now) {
      events.add(node.name() + (now ? " is reached" : " is lost"));
    }

    @Override
    public void published(NodeId node, Map<String, String> before) {
      events.add(node.name() + " had " + before);
    }

    /// Returns whether this node has a session with the other node, and knows the values that the
    /// other node publishes.
    boolean knows(TestNode other) {
      return other.id().name().equals(membership.values(other.id()).get("name"))
          && (other == this || network.session(other.id()).isPresent())
          && membership.reaches(other.id());
    }

    /// Returns whether this node has ever suspected the other node for the given reason.
    boolean hasSuspected(TestNode other, SuspicionReason why) {
      return suspicions.stream().anyMatch(all -> all.get(other.id()) == why);
    }

    /// Follows a view with the given members.
    void follow(int number, TestNode... members) {
      List<AgreedMember> agreed =
          Stream.of(members)
              .map(each ->
                  new AgreedMember(each.id(), each.network.address(), 1, Set.of(), 1, false))
              .toList();
      membership.follow(Views.view(new ClusterIdentity(1, id()), number, agreed, List.of()));
    }

    @Override
    public String toString() {
      return id() + " after " + events;
    }
  }

  TestNode start(String name, int port, int... seeds) {
    List<Address> addresses = new ArrayList<>();
    for (int seed : seeds) {
      addresses.add(new Address("127.0.0.1", seed));
    }
    return start(name, port, addresses);
  }

  TestNode start(String name, int port, List<Address> seeds) {
    NodeId id = new NodeId(name, Integer.toString(all.size()));
    TestNode node = new TestNode(opener, timing, id, new Address("127.0.0.1", port), seeds);
    all.add(node);
    return node;
  }

  void await(String what, BooleanSupplier condition) {
    Await.until(what + ": " + all, Duration.ofSeconds(20), condition::getAsBoolean);
  }

  /// Starts nodes without seeds, and waits until they are members that know each other.
  List<TestNode> form(int count, IntUnaryOperator port) {
    TestNode[] started =
        IntStream.range(0, count)
            .mapToObj(i -> start("n" + i, port.applyAsInt(i)))
            .toArray(TestNode[]::new);
    agree(started);
    awaitTogether(started);
    return List.of(started);
  }

  /// Lets the given nodes follow a view in which they are the members.
  void agree(TestNode... members) {
    Stream.of(members).forEach(node -> node.follow(1, members));
  }

  /// Waits until all given nodes know each other.
  void awaitTogether(TestNode... nodes) {
    await(
        "all know each other",
        () -> Stream.of(nodes).allMatch(node -> Stream.of(nodes).allMatch(node::knows)));
  }

  /// Waits until a node has exactly the given suspicions.
  void awaitSuspicions(TestNode node, Map<NodeId, SuspicionReason> expected) {
    await(node.id() + " suspects " + expected, () -> node.suspicions.getLast().equals(expected));
  }

  /// Waits until a node has handled the views and sessions that it has got so far.
  void awaitHandled(TestNode node) {
    String mark = UUID.randomUUID().toString();
    node.membership.publish("mark", mark);
    await("handled", () -> mark.equals(node.membership.values(node.id()).get("mark")));
  }

  @Override
  public void close() {
    for (TestNode node : all) {
      node.membership.close();
      node.network.close();
    }
  }
}
