package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the waits for members when a third node joins before the move to the second one has ended.
/// Some names then go to the second node first, and from there to the third one.
class QueuedMovesTest {
  private static final Duration AGES = Duration.ofMinutes(1);
  private static final List<String> NAMES = IntStream.range(0, 100).mapToObj(i -> "n" + i).toList();

  /// The actor replies at once, and then stays busy until the test opens the gate.
  record Hold() implements Request<Hold, Done> {}

  private final CountDownLatch gate = new CountDownLatch(1);
  private final ActorType<Hold> type =
      ActorType.of(
          "holder",
          Hold.class,
          () ->
              (mailbox, ctx) -> {
                for (var hold : mailbox) {
                  ctx.reply(hold);
                  gate.await();
                }
              });

  @Test
  @Tag("C-1")
  void namesStayWhereTheyAreAfterAdd() throws Exception {
    try (var cluster = DevelopmentCluster.start(1, type)) {
      holdUpMoveToSecondNode(cluster);
      Cluster first = cluster.node(0);
      CompletableFuture<List<String>> afterAdd =
          CompletableFuture.supplyAsync(() -> owners(cluster.add()));
      awaitThirdMember(first);
      gate.countDown();
      assertEquals(finalOwners(first), afterAdd.get(1, TimeUnit.MINUTES));
    }
  }

  @Test
  @Tag("C-1")
  void namesStayWhereTheyAreAfterAwaitMembers() throws Exception {
    try (var cluster = DevelopmentCluster.start(1, type)) {
      holdUpMoveToSecondNode(cluster);
      Cluster first = cluster.node(0);
      CompletableFuture<Cluster> added = CompletableFuture.supplyAsync(cluster::add);
      awaitThirdMember(first);
      gate.countDown();
      assertTrue(first.awaitMembers(3, AGES));
      List<String> afterWait = owners(first);
      assertEquals(finalOwners(added.get(1, TimeUnit.MINUTES)), afterWait);
    }
  }

  @Test
  @Tag("C-1")
  @Tag("long")
  void busyActorDoesNotFailWaitsForMembers() throws Exception {
    try (var cluster = DevelopmentCluster.start(1, type)) {
      holdUpMoveToSecondNode(cluster);
      Cluster third = cluster.add();
      assertTrue(third.awaitMembers(3, Duration.ofMillis(100)));
      List<String> whileBusy = owners(third);
      gate.countDown();
      assertNotEquals(finalOwners(third), whileBusy);
    }
  }

  private void holdUpMoveToSecondNode(DevelopmentCluster cluster) {
    NAMES.forEach(name -> cluster.actor(type, name).ask(new Hold(), AGES));
    assertFalse(cluster.add().view().orElseThrow().moves().isEmpty());
  }

  private static void awaitThirdMember(Cluster node) {
    Await.until("the third node is a member", () -> node.shares().size() == 3);
  }

  private List<String> finalOwners(Cluster node) {
    Await.until("the moves have ended", () -> node.view().orElseThrow().moves().isEmpty());
    return owners(node);
  }

  private List<String> owners(Cluster node) {
    return NAMES.stream().map(name -> node.owner(type, name).orElseThrow().name()).toList();
  }
}
