package dev.talma.cluster.internal.membership;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.cluster.internal.agreement.SuspicionReason;
import dev.talma.cluster.internal.membership.TestNodes.TestNode;
import dev.talma.cluster.internal.transport.Session;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LocalSuspicionsTest {
  private final MemoryFabric fabric = new MemoryFabric();
  private final TestNodes nodes = new TestNodes(fabric::open);
  private final TestNode a = nodes.start("a", 1);
  private final TestNode b = nodes.start("b", 2);

  /// Only a follows the view, so only a opens sessions. The network has a session before a hears of
  /// it. The values of b come through that session, so they show that a has handled it.
  @BeforeEach
  void connect() {
    a.follow(1, a, b);
    nodes.await("connected", () -> a.knows(b));
  }

  @AfterEach
  void close() {
    nodes.close();
    fabric.close();
  }

  @Test
  void memberIsSuspectedIfAnotherProcessAnswersAtItsAddress() {
    fabric.vacate(b.network);
    TestNode _ = nodes.start("b", 2);
    fabric.crash(b.network);
    nodes.awaitSuspicions(a, Map.of(b.id(), SuspicionReason.REFUSED));
  }

  @Test
  void newSessionEndsTheSuspicion() {
    fabric.vacate(b.network);
    a.network.session(b.id()).orElseThrow().close("reset");
    nodes.awaitSuspicions(a, Map.of(b.id(), SuspicionReason.REFUSED));
    fabric.occupy(b.network);
    nodes.awaitSuspicions(a, Map.of());
  }

  @Test
  void resetOfSessionIsNoRefusal() {
    Session last = a.network.session(b.id()).orElseThrow();
    last.close("reset");
    nodes.await("again", () -> a.network.session(b.id()).filter(now -> now != last).isPresent());
    nodes.awaitHandled(a);
    assertFalse(a.hasSuspected(b, SuspicionReason.REFUSED));
  }

  @Test
  void timeoutOfConnectionIsNoRefusal() {
    fabric.cut(a.network, b.network);
    nodes.await("lost", () -> !a.membership.reaches(b.id()));
    fabric.heal();
    nodes.await("reached", () -> a.membership.reaches(b.id()));
    assertFalse(a.hasSuspected(b, SuspicionReason.REFUSED));
  }
}
