package dev.talma.cluster.internal.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.AgreementMessage;
import dev.talma.cluster.internal.agreement.ClusterIdentity;
import dev.talma.cluster.internal.agreement.TableCommand;
import dev.talma.cluster.internal.agreement.Views;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.message.RaftMessage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests the Raft nodes of the voters `a` and `b`, whose third voter `c` is gone.
class RaftReplicaTest {
  private static final long INCREMENT = Duration.ofMillis(50).toNanos();
  private static final NodeId A = Views.id("a");
  private static final NodeId B = Views.id("b");
  private static final ClusterIdentity IDENTITY = new ClusterIdentity(1, A);
  private static final List<VoterId> VOTER_IDS =
      Stream.of(A, B, Views.id("c")).map(VoterId::first).toList();

  private final Queue<AgreementMessage.Raft> network = new ArrayDeque<>();
  private final Map<NodeId, RaftReplica> replicas = new LinkedHashMap<>();
  private long now;

  RaftReplicaTest() {
    for (VoterId voterId : VOTER_IDS.subList(0, 2)) {
      Random random = new Random(replicas.size());
      replicas.put(
          voterId.node(),
          new RaftReplica(
              voterId, IDENTITY, VOTER_IDS, Views.SETTINGS, random, (_, it) -> network.add(it), 0));
    }
  }

  private void pass(int increments, boolean delivers) {
    for (int i = 0; i < increments; i++) {
      now += INCREMENT;
      replicas.values().forEach(replica -> replica.run(now));
      while (!network.isEmpty()) {
        RaftFormat.Packet packet = RaftFormat.read(IDENTITY, network.remove().bytes());
        RaftReplica to = replicas.get(packet.to().node());
        if (delivers && to != null) {
          to.received(packet.message());
          to.run(now);
        }
      }
    }
  }

  @Test
  void voterWithLongestLogWinsAlthoughAnotherVoterHasHigherTerm() {
    pass(10, true);
    RaftReplica longest = replicas.get(A);
    var _ = longest.write(new TableCommand.Renew(A, 1, 0, Views.report()));
    pass(40, false);
    assertFalse(longest.leads());
    RaftMessage lastWords =
        new DefaultRaftModelFactory()
            .createVoteRequestBuilder()
            .setGroupId(IDENTITY)
            .setSender(VOTER_IDS.getLast())
            .setTerm(9)
            .build();
    replicas.get(B).received(lastWords);
    pass(100, true);
    assertTrue(longest.leads());
    assertEquals(Set.of(A), replicas.get(B).table().rows().keySet());
  }

  @Test
  void voterThatHasMissedTheLogGetsSnapshot() {
    pass(10, true);
    VoterId late = VOTER_IDS.getLast();
    for (int beat = 1; beat <= 200; beat++) {
      var _ = replicas.get(A).write(new TableCommand.Renew(A, beat, 0, Views.report()));
      pass(beat % 20 == 0 ? 1 : 0, true);
    }
    RaftReplica third =
        new RaftReplica(
            late,
            IDENTITY,
            VOTER_IDS,
            Views.SETTINGS,
            new Random(2),
            (_, it) -> network.add(it),
            now);
    replicas.put(late.node(), third);
    pass(40, true);
    assertEquals(200, third.table().rows().get(A).beat());
    assertEquals(replicas.get(A).table(), third.table());
    var report = third.raft().getReport();
    third.run(now);
    assertEquals(1, report.join().getResult().getLog().getInstallSnapshotCount());
  }
}
