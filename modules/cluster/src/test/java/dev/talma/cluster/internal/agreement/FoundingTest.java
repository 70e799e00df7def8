package dev.talma.cluster.internal.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests how a node creates a cluster whose only voter is a witness.
class FoundingTest {
  private static final NodeId SELF = new NodeId("node", "1");
  private static final NodeId WITNESS = new NodeId("witness", "");
  private static final Duration LEASE = Duration.ofSeconds(5);
  private static final long STEP = Duration.ofMillis(100).toNanos();

  private final Voter witness = new Voter(WITNESS, LEASE.toNanos());
  private final Queue<Message> answers = new ArrayDeque<>();
  private long now;

  private final class ToWitness implements Agreement.Port {
    @Override
    public void send(NodeId to, Message message) {
      if (to.equals(WITNESS)) {
        answers.addAll(witness.decide(SELF, message, now));
      }
    }

    @Override
    public void follow(View view) {}

    @Override
    public void renewed(long until) {}

    @Override
    public long wallClock() {
      return now / 1_000_000;
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {Message.Promise.class, Message.Accepted.class})
  void nodeFoundsClusterAlthoughFirstAnswersAreLost(Class<?> lost) {
    var agreement =
        new Agreement(
            SELF,
            Report.of(new Address("127.0.0.1", 1), 1, Set.of(), Map.of()),
            new Voting(LEASE, Duration.ZERO, 8, Optional.of(WITNESS), true),
            new Random(1),
            new ToWitness(),
            now);
    agreement.found(Founders.alone());
    for (int i = 0; i < 100; i++) {
      now += STEP;
      agreement.tick(now);
      if (i < 20) {
        answers.removeIf(lost::isInstance);
      }
      while (!answers.isEmpty()) {
        agreement.received(WITNESS, answers.remove(), now);
      }
    }
    View view = agreement.view().orElseThrow();
    assertEquals(List.of(SELF), view.members().stream().map(AgreedMember::id).toList());
    assertTrue(view.number() > 0);
  }
}
