package dev.talma.cluster.internal.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.internal.membership.TestNodes.TestNode;
import dev.talma.cluster.internal.transport.Session;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MembershipTest {
  private final MemoryFabric fabric = new MemoryFabric();
  private final TestNodes nodes = new TestNodes(fabric::open);

  @AfterEach
  void close() {
    nodes.close();
    fabric.close();
  }

  /// The seeds of b do not name c, and the seeds of c do not name b.
  @Test
  @Tag("C-25")
  void membersConnectAlthoughTheirSeedsDoNotNameThem() {
    TestNode a = nodes.start("a", 1);
    TestNode b = nodes.start("b", 2, 1);
    TestNode c = nodes.start("c", 3, 1);
    nodes.agree(a, b, c);
    nodes.awaitTogether(a, b, c);
  }

  @Test
  @Tag("C-25")
  void seedsMayStartLater() {
    TestNode a = nodes.start("a", 1, 2, 3);
    TestNode b = nodes.start("b", 2, 3);
    TestNode c = nodes.start("c", 3);
    nodes.awaitTogether(a, b, c);
  }

  @Test
  void publishedValuesReachAllNodes() {
    TestNode a = nodes.start("a", 1);
    TestNode b = nodes.start("b", 2, 1);
    TestNode c = nodes.start("c", 3, 1);
    nodes.agree(a, b, c);
    nodes.awaitTogether(a, b, c);
    for (int i = 0; i < 100; i++) {
      c.membership.publish("n", Integer.toString(i));
    }
    c.membership.publish("gone", "x");
    c.membership.unpublish("gone");
    Map<String, String> last = Map.of("name", "c", "n", "99");
    for (TestNode each : new TestNode[] {a, b, c}) {
      nodes.await("published", () -> each.membership.values(c.id()).equals(last));
    }
    long updates = a.events.stream().filter(event -> event.startsWith("c had")).count();
    assertTrue(updates < 20, "together: " + updates);
    assertThrows(
        IllegalArgumentException.class, () -> c.membership.publish("big", "x".repeat(4096)));
    assertEquals(last, c.membership.values(c.id()));
  }

  @Test
  void crashedMemberIsNotReachedAndForgottenWhenItIsRemoved() {
    TestNode a = nodes.start("a", 1);
    TestNode b = nodes.start("b", 2, 1);
    nodes.awaitTogether(a, b);
    a.follow(1, a, b);
    fabric.crash(b.network);
    nodes.await("lost", () -> a.events.getLast().equals("b is lost"));
    assertFalse(a.membership.reaches(b.id()));
    a.follow(2, a);
    nodes.await("forgotten", () -> a.membership.values(b.id()).isEmpty());
  }

  /// A member that was removed by mistake connects again, because it still follows the old view.
  @Test
  @Tag("C-23")
  void livingNodeComesBackAfterItsRemoval() {
    TestNode a = nodes.start("a", 1);
    TestNode b = nodes.start("b", 2, 1);
    nodes.awaitTogether(a, b);
    a.follow(1, a, b);
    b.follow(1, a, b);
    a.follow(2, a);
    Session last = a.network.session(b.id()).orElseThrow();
    last.close("b is no member");
    nodes.await(
        "b connects again",
        () -> a.network.session(b.id()).filter(session -> session != last).isPresent());
    nodes.awaitTogether(a, b);
  }

  @Test
  @Tag("C-24")
  @Tag("long")
  void anotherNodeForwardsConnectionIfDirectOneFails() {
    TestNode a = nodes.start("a", 1);
    TestNode b = nodes.start("b", 2, 1);
    TestNode c = nodes.start("c", 3, 1);
    nodes.agree(a, b, c);
    nodes.awaitTogether(a, b, c);
    fabric.cut(a.network, b.network);
    nodes.await("lost", () -> !a.membership.reaches(b.id()) && !b.membership.reaches(a.id()));
    nodes.await("relayed", () -> a.network.session(b.id()).filter(Session::isRelayed).isPresent());
    nodes.awaitTogether(a, b, c);
    nodes.await("the listener has the event", () -> a.events.contains("b is reached"));
    assertFalse(a.events.contains("c is lost"), a::toString);
  }

  @Test
  @Tag("C-24")
  @Tag("long")
  void forwardingWaitsForNoTimeoutOfTheNetwork() {
    TestNode a = nodes.start("a", 1);
    TestNode b = nodes.start("b", 2, 1);
    TestNode c = nodes.start("c", 3, 1);
    nodes.agree(a, b, c);
    nodes.awaitTogether(a, b, c);
    fabric.drop(a.network, b.network);
    nodes.await("relayed", () -> a.network.session(b.id()).filter(Session::isRelayed).isPresent());
    nodes.awaitTogether(a, b, c);
  }
}
