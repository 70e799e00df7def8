package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.SystemClosedException;
import dev.talma.cluster.Counters.Counter;
import dev.talma.postgres.FreePort;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests [Cluster#isReady].
class ReadinessTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  private static Cluster node(String name, UnaryOperator<ClusterSettings> change) {
    return Cluster.join(
        s -> change.apply(s.withNode(name).withTiming(Timing.local()).withTypes(Counters.COUNTER)));
  }

  private static void assertAnswers(Cluster node) {
    assertEquals(0, node.actor(Counters.COUNTER, "new at " + node.name()).ask(new Counter.Get()));
  }

  @Test
  @Tag("C-35")
  void aNodeWithoutSeedsBecomesReadyAlone() throws Exception {
    try (Cluster node = node("alone", s -> s)) {
      assertTrue(node.awaitReady(LONG));
      assertTrue(node.isReady());
      assertAnswers(node);
    }
  }

  @Test
  @Tag("C-35")
  void aNodeIsReadyWhenThereAreEnoughMembers() throws Exception {
    try (Cluster first = node("first", s -> s.withMinMembers(2))) {
      assertEquals(1, first.members().size());
      assertFalse(first.isReady());
      assertFalse(first.awaitReady(Duration.ofMillis(1)));
      try (Cluster second =
          node("second", s -> s.withMinMembers(2).withSeeds(first.address().toString()))) {
        for (Cluster node : new Cluster[] {first, second}) {
          assertTrue(node.awaitReady(LONG));
          assertTrue(node.isReady());
          assertAnswers(node);
        }
      }
    }
  }

  @Test
  @Tag("C-35")
  void aNodeStaysReadyWhileAnotherOneJoinsAndLeaves() throws Exception {
    try (Cluster first = node("first", s -> s)) {
      assertTrue(first.awaitReady(LONG));
      AtomicBoolean over = new AtomicBoolean();
      CompletableFuture<Boolean> alwaysReady =
          CompletableFuture.supplyAsync(() -> {
            boolean ready = true;
            while (ready && !over.get()) {
              ready = first.isReady();
              Thread.yield();
            }
            return ready;
          });
      try (Cluster second = node("second", s -> s.withSeeds(first.address().toString()))) {
        assertTrue(second.awaitMembers(2, LONG));
      }
      over.set(true);
      assertTrue(alwaysReady.get(30, TimeUnit.SECONDS));
    }
  }

  @Test
  @Tag("long")
  void twoNodesWhoseSeedsNameOnlyTheOtherNodeBecomeReady() throws Exception {
    int port = FreePort.find();
    UnaryOperator<ClusterSettings> fast = s -> s.withTiming(Timing.lan());
    try (Cluster first = node("first", s -> fast.apply(s).withSeeds("127.0.0.1:" + port));
        Cluster second =
            node(
                "second",
                s ->
                    fast.apply(s)
                        .withBind("127.0.0.1", port)
                        .withSeeds(first.address().toString()))) {
      assertTrue(first.awaitMembers(2, LONG));
      assertTrue(second.awaitReady(LONG));
      assertAnswers(second);
    }
  }

  @Test
  @Tag("C-35")
  void aNodeThatIsClosedIsNotReady() {
    Cluster node = node("closed", s -> s);
    node.close();
    assertFalse(node.isReady());
    assertThrows(SystemClosedException.class, () -> node.awaitReady(LONG));
  }
}
