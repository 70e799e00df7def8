package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.SystemClosedException;
import dev.talma.observation.ActorSnapshot;
import dev.talma.testkit.Await;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests asks that are pending when the node of the asker or the node of the actor closes.
@Tag("gate")
class ClosingTest {
  private static final Duration LONG = Duration.ofMinutes(5);

  private static String closed(CompletableFuture<?> asked) {
    var thrown = assertThrows(ExecutionException.class, () -> asked.get(20, TimeUnit.SECONDS));
    return closed(assertInstanceOf(AskException.class, thrown.getCause()));
  }

  private static String closed(AskException failure) {
    assertInstanceOf(SystemClosedException.class, failure.getCause());
    return String.valueOf(failure.getMessage());
  }

  @Test
  @Tag("C-33")
  void openAskFailsWhenNodeOfAskerCloses() {
    try (var cluster = DevelopmentCluster.start(2, Chat.ROOM)) {
      Cluster asks = cluster.node(0);
      String name = "room-0";
      for (int i = 1; !cluster.node(1).id().equals(owner(asks, name)); i++) {
        name = "room-" + i;
      }
      ActorRef<Chat> room = asks.actor(Chat.ROOM, name);
      CompletableFuture<String> asked = room.askAsync(new Chat.Later(LONG), LONG);
      assertEquals("node-2", room.ask(new Chat.Host(), LONG));
      asks.close();
      String why = closed(asked);
      assertTrue(why.startsWith("The node node-1 is closed"), why);
    }
  }

  private static NodeId owner(Cluster node, String name) {
    return node.owner(Chat.ROOM, name).orElseThrow().id();
  }

  @Test
  @Tag("C-33")
  void askThatWaitsForSeedsFailsWhenItsNodeCloses() throws Exception {
    try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Cluster node =
          Cluster.join(s ->
              s.withNode("waits")
                  .withSeeds("127.0.0.1:" + silent.getLocalPort())
                  .withMinMembers(2)
                  .withTypes(Chat.ROOM));
      CompletableFuture<String> asked = node.actor(Chat.ROOM, "it").askAsync(new Chat.Host(), LONG);
      node.close();
      assertEquals("The node waits is closed", closed(asked));
    }
  }

  @Test
  @Tag("C-33")
  @Tag("C-26")
  @Tag("long")
  void askThroughRefusedNodeFailsWithReason() {
    try (var first = Cluster.join(s -> s.withNode("same").withTypes(Chat.ROOM));
        var second =
            Cluster.join(s ->
                s.withNode("same").withSeeds(first.address().toString()).withTypes(Chat.ROOM))) {
      ActorRef<Chat> room = second.actor(Chat.ROOM, "it");
      String why = closed(assertThrows(AskException.class, () -> room.ask(new Chat.Host(), LONG)));
      assertTrue(why.startsWith("The node same cannot be a member"), why);
    }
  }

  @Test
  @Tag("C-33")
  void leavingNodeAnswersWaitingAsksIfNoOtherNodeCanRunActor() throws Exception {
    CountDownLatch entered = new CountDownLatch(1);
    CountDownLatch open = new CountDownLatch(1);
    Actor<Chat> busy =
        (mailbox, ctx) -> {
          for (var msg : mailbox) {
            entered.countDown();
            open.await();
            ctx.reply((Chat.Host) msg, "done");
          }
        };
    ActorType<Chat> type = ActorType.of("busy", Chat.class, () -> busy).withRole("back");
    try (var cluster =
        DevelopmentCluster.start(
            2, s -> s.withTypes(type).withRoles(s.node().equals("node-2") ? "back" : "front"))) {
      Cluster leaver = cluster.node(1);
      ActorRef<Chat> ref = cluster.actor(type, "it");
      CompletableFuture<String> first = ref.askAsync(new Chat.Host(), LONG);
      assertTrue(entered.await(20, TimeUnit.SECONDS));
      CompletableFuture<String> second = ref.askAsync(new Chat.Host(), LONG);
      Thread leaving = Thread.ofVirtual().start(leaver::close);
      Await.until("the actor has to stop", () -> isStopping(leaver));
      open.countDown();
      assertEquals("done", first.get(20, TimeUnit.SECONDS));
      assertEquals("done", second.get(20, TimeUnit.SECONDS));
      leaving.join();
    } finally {
      open.countDown();
    }
  }

  private static boolean isStopping(Cluster node) {
    return node.snapshot().children().stream()
        .anyMatch(each -> each.state() == ActorSnapshot.State.STOPPING);
  }

  @Test
  @Tag("C-39")
  void nodeThatHasLeftIsRemovedBeforeItsLeaseEnds() throws Exception {
    Duration lease = Duration.ofSeconds(16);
    Timing timing = Timing.local().withLease(lease);
    try (Cluster first = Cluster.join(s -> s.withNode("first").withTiming(timing))) {
      for (int i = 0; i < 3; i++) {
        try (Cluster leaver =
            Cluster.join(s ->
                s.withNode("leaver").withTiming(timing).withSeeds(first.address().toString()))) {
          assertTrue(leaver.awaitMembers(2, LONG));
        }
        Await.until("the node is removed", lease.dividedBy(2), () -> first.members().size() == 1);
      }
    }
  }
}
