package dev.talma.cluster.internal.agreement;

import static dev.talma.cluster.internal.agreement.Views.SETTINGS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.transport.ProtocolVersions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests a member and a client on one table in memory, with simulated time.
class StoreAgreementTest {
  private static final NodeId MEMBER = Views.id("member");
  private static final NodeId CLIENT = Views.id("client");

  private final Queue<Runnable> answers = new ArrayDeque<>();
  private final Map<NodeId, StoreAgreement> nodes = new LinkedHashMap<>();
  private final List<AgreementMessage> sent = new ArrayList<>();
  private MembershipTable table =
      new MembershipTable(View.founding(new ClusterIdentity(1, MEMBER), List.of(), 8), Map.of());
  private long now;

  private final class Quiet implements Agreement.Port {
    @Override
    public void send(NodeId to, AgreementMessage message) {
      sent.add(message);
    }

    @Override
    public void onViewChanged(View view) {}

    @Override
    public void onLeaseExpiryChanged(long time) {}

    @Override
    public void onFatalError(String why) {
      fail(why);
    }

    @Override
    public void onForeignPeer(NodeId peer) {}

    @Override
    public void disconnect(NodeId peer) {}

    @Override
    public boolean hasReached(NodeId peer, Address address) {
      return true;
    }

    @Override
    public void onFoundingWithoutVoters(List<String> absent) {}

    @Override
    public void onWaitingForVoters(List<String> absent) {}

    @Override
    public FoundingNodes founders() {
      return FoundingNodes.alone();
    }

    @Override
    public long wallClock() {
      return 1;
    }
  }

  private StoreAgreement start(NodeId id, int weight) {
    NodeReport report =
        NodeReport.of(
            new NodeCapabilities(
                ProtocolVersions.KNOWN,
                Views.ADDRESS,
                weight,
                Set.of(),
                Map.of(),
                SETTINGS.lease()));
    StoreAgreement.Calls calls =
        commands ->
            answers.add(() -> {
              commands.forEach(command -> table = table.after(command));
              nodes.get(id).onCallSucceeded(table, now);
            });
    nodes.put(id, new StoreAgreement(id, report, SETTINGS, calls, new Quiet(), now));
    return nodes.get(id);
  }

  private void pass(int leases) {
    for (long end = now + leases * SETTINGS.lease().toNanos();
        now < end;
        now += SETTINGS.period()) {
      nodes.values().forEach(node -> node.onTick(now));
      while (!answers.isEmpty()) {
        answers.remove().run();
      }
    }
  }

  @Test
  @Tag("C-59")
  void clientThatReachesOnlyDatabaseIsRemovedUntilItReachesMemberAgain() {
    StoreAgreement member = start(MEMBER, 1);
    StoreAgreement client = start(CLIENT, 0);
    for (int round = 0; round < 2; round++) {
      member.onConnected(CLIENT, true, now);
      client.onConnected(MEMBER, true, now);
      pass(3);
      assertTrue(table.view().contains(CLIENT));
      member.onDisconnected(CLIENT, now);
      client.onDisconnected(MEMBER, now);
      pass(3);
      assertFalse(table.view().contains(CLIENT));
    }
  }

  @Test
  void leftoverNodeOfStoppedClusterWithSeedsIsRefusedAndEndsNoMember() {
    StoreAgreement member = start(MEMBER, 1);
    pass(1);
    NodeId old = Views.id("old");
    var known = Optional.of(new FoundingStatus.Known(new ClusterIdentity(0, old), 7));
    var foundingStatus =
        new FoundingStatus(
            new FoundingStatus.Voter(old, Optional.empty()),
            FoundingStatus.State.ADRIFT,
            known,
            true,
            List.of(),
            List.of());
    member.onMessage(old, new AgreementMessage.Hello(0, foundingStatus), now);
    assertEquals(List.of(new AgreementMessage.OtherEngine()), sent);
  }
}
