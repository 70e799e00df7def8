package dev.talma.cluster.internal.membership;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.SuspicionReason;
import dev.talma.cluster.internal.membership.TestNodes.TestNode;
import dev.talma.cluster.internal.transport.NettyNetwork;
import dev.talma.cluster.internal.transport.Network;
import dev.talma.cluster.internal.transport.NetworkSettings;
import dev.talma.cluster.internal.transport.SessionListener;
import dev.talma.postgres.FreePort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests the membership with real sockets. [MembershipTest] uses a network in memory.
class LoopbackTest {
  private final TestNodes nodes = new TestNodes(LoopbackTest::open);

  private static Network open(NodeId self, Address address, SessionListener listener) {
    try {
      return NettyNetwork.start(
          NetworkSettings.of(address, "test"), self, _ -> new byte[0], listener);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  @Test
  void manyMembersConnect() {
    List<TestNode> all = new ArrayList<>();
    all.add(nodes.start("n0", 0));
    for (int i = 1; i < 12; i++) {
      all.add(nodes.start("n" + i, 0, List.of(all.getFirst().network.address())));
    }
    nodes.agree(all.toArray(TestNode[]::new));
    nodes.awaitTogether(all.toArray(TestNode[]::new));
  }

  @Test
  void memberWhosePortRefusesIsSuspectedUntilItIsRemoved() throws IOException {
    TestNode a = nodes.start("a", 0);
    TestNode b = nodes.start("b", FreePort.find());
    nodes.agree(a, b);
    nodes.awaitTogether(a, b);
    nodes.awaitHandled(a);
    b.network.close();
    nodes.awaitSuspicions(a, Map.of(b.id(), SuspicionReason.REFUSED));
    a.follow(2, a);
    nodes.awaitSuspicions(a, Map.of());
  }

  @Test
  void seedsMayBeHostNames() {
    TestNode a = nodes.start("a", 0);
    Address seed = new Address("localhost", a.network.address().port());
    TestNode b = nodes.start("b", 0, List.of(new Address("no-such-host.invalid", 1), seed));
    nodes.awaitTogether(a, b);
  }
}
