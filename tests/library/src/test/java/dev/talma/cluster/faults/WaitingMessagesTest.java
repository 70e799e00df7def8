package dev.talma.cluster.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.MailboxFullException;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.cluster.NotSendableException;
import dev.talma.cluster.Outbound;
import dev.talma.cluster.Timing;
import dev.talma.testkit.Await;
import java.io.Closeable;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests messages that wait on a node: until the nodes agree on the owner node of an actor, until a
/// connection is open, or until a busy actor can take them.
@Tag("long")
class WaitingMessagesTest {
  private static final String MEGABYTE = "x".repeat(1_000_000);

  private static final Outbound SMALL =
      Outbound.defaults().withBytes(16L << 20).withPatience(Duration.ofSeconds(1));

  /// The greatest permitted use of memory, in MB. With [#SMALL], waiting messages may take only 16
  /// MB, but other objects need memory, too.
  private static final long LIMIT = 100;

  private static final Duration LONG = Duration.ofSeconds(30);

  record Items(List<String> all) implements Request<Items, Integer> {}

  /// An actor type whose actors run on the first node, and reply with the number of items that they
  /// have got.
  private static final ActorType<Items> SUM =
      ActorType.of(
              "sum",
              Items.class,
              () ->
                  (mailbox, ctx) -> {
                    int sum = 0;
                    for (Items items : mailbox) {
                      sum += items.all().size();
                      ctx.reply(items, sum);
                    }
                  })
          .withConstantInitialState()
          .withRole("first");

  private static ProxiedNodes justJoined() {
    var nodes = new ProxiedNodes(s -> s.withTypes(SUM));
    Cluster _ = nodes.join("first", s -> s.withRoles("first"));
    Cluster _ = nodes.join("second", UnaryOperator.identity());
    return nodes;
  }

  /// `send` serializes the message before it returns, even if the node has only just joined. If the
  /// sender changes a list in the message later, the change has no effect.
  @Test
  void laterChangesOfAMessageHaveNoEffect() {
    try (var nodes = justJoined()) {
      ActorRef<Items> sum = nodes.node("second").actor(SUM, "it");
      for (int i = 0; i < 100; i++) {
        List<String> list = new ArrayList<>(List.of("x"));
        sum.send(new Items(list));
        list.clear();
      }
      assertEquals(100, sum.ask(new Items(List.of())));
    }
  }

  /// `send` refuses a message with an element of the wrong class, even if the node has only just
  /// joined.
  @Test
  @SuppressWarnings("unchecked") // on purpose
  void sendThrowsWhenMessageCannotBeSerialized() {
    try (var nodes = justJoined()) {
      ActorRef<Items> sum = nodes.node("second").actor(SUM, "it");
      assertThrows(
          NotSendableException.class,
          () -> sum.send(new Items((List<String>) (List<?>) List.of("x", 1))));
    }
  }

  /// If the node has only just joined, and then sends 200 messages of 3 MB, all messages arrive.
  /// The sender waits while the queue is full.
  @Test
  @Timeout(120)
  void largeMessagesArriveAfterJoining() {
    try (var nodes = justJoined()) {
      ActorRef<Items> sum = nodes.node("second").actor(SUM, "it");
      Items items = new Items(Collections.nCopies(3000, "x".repeat(1000)));
      for (int i = 0; i < 200; i++) {
        sum.send(items);
      }
      assertEquals(600_000, sum.ask(new Items(List.of()), Duration.ofSeconds(60)));
    }
  }

  record Text(String text) implements Request<Text, String> {}

  /// While two busy actors move, many messages wait for the first actor, but the second actor can
  /// still accept an ask.
  @Test
  void busyActorLeavesRoomForMessagesToOthers() throws Exception {
    var free = new CountDownLatch(1);
    ActorType<Text> busy =
        ActorType.of(
                "busy",
                Text.class,
                () ->
                    (mailbox, ctx) -> {
                      for (Text text : mailbox) {
                        free.await();
                        ctx.reply(text, text.text());
                      }
                    })
            .withConstantInitialState();
    try (var cluster =
            DevelopmentCluster.start(
                2, s -> s.withTypes(busy).withOutbound(Outbound.defaults().withFrames(1000)));
        Closeable _ = free::countDown) {
      Cluster node = cluster.node(0);
      List<String> names =
          IntStream.range(0, 500)
              .mapToObj(i -> "n" + i)
              .filter(name -> owner(node, busy, name).equals("node-2"))
              .toList();
      names.forEach(name -> node.actor(busy, name).send(new Text("")));
      Cluster third = cluster.add();
      List<String> moving =
          names.stream().filter(name -> owner(third, busy, name).equals("node-3")).toList();
      for (int i = 0; i < 10_000; i++) {
        node.actor(busy, moving.getFirst()).send(new Text(""));
      }
      CompletableFuture<String> reply =
          node.actor(busy, moving.getLast()).askAsync(new Text("done"), Duration.ofSeconds(20));
      free.countDown();
      assertEquals("done", reply.join());
    }
  }

  private static String owner(Cluster node, ActorType<?> type, String name) {
    return node.owner(type, name).orElseThrow().name();
  }

  /// The messages that another node has sent to a busy actor take a limited amount of memory. If
  /// the limit is reached, the sender waits or gets an exception.
  @Test
  void messagesThatWaitForABusyActorTakeLittleMemory() throws Exception {
    var free = new CountDownLatch(1);
    ActorType<Text> busy =
        ActorType.of("busy", Text.class, () -> (mailbox, ctx) -> free.await())
            .withConstantInitialState()
            .withRole("busy");
    try (var nodes = new ProxiedNodes(s -> s.withTypes(busy).withOutbound(SMALL));
        Closeable _ = free::countDown) {
      Cluster _ = nodes.join("busy", s -> s.withRoles("busy"));
      nodes.start("sender");
      long before = megabytesInUse();
      for (int i = 0; i < 400; i++) {
        try {
          nodes.node("sender").actor(busy, "it").send(new Text(MEGABYTE));
        } catch (MailboxFullException e) {
          break;
        }
      }
      assertLittleMemorySince(before);
    }
  }

  @Test
  @Tag("C-15")
  void repliesThatWaitForASlowLinkTakeLittleMemory() throws Exception {
    int actors = 400;
    var asked = new CountDownLatch(actors);
    var replied = new CountDownLatch(actors);
    ActorType<Text> library =
        ActorType.of(
                "library",
                Text.class,
                () ->
                    (mailbox, ctx) -> {
                      for (Text text : mailbox) {
                        asked.countDown();
                        asked.await();
                        ctx.reply(text, MEGABYTE);
                        replied.countDown();
                      }
                    })
            .withConstantInitialState()
            .withRole("library");
    try (var nodes =
        new ProxiedNodes(s -> s.withTypes(library).withOutbound(SMALL).withTiming(Timing.wan()))) {
      Cluster _ = nodes.join("library", s -> s.withRoles("library"));
      nodes.start("reader");
      long before = megabytesInUse();
      for (int i = 1; i < actors; i++) {
        var _ = nodes.node("reader").actor(library, "n" + i).askAsync(new Text(""), LONG);
      }
      Await.until("all but one are asked", () -> asked.getCount() == 1);
      nodes.link("library", "reader").stall(Duration.ofSeconds(10));
      var _ = nodes.node("library").actor(library, "n0").askAsync(new Text(""), LONG);
      boolean done = false;
      for (int i = 0; i < 20 && !done; i++) {
        done = replied.await(200, TimeUnit.MILLISECONDS);
        assertLittleMemorySince(before);
      }
    }
  }

  private static void assertLittleMemorySince(long before) {
    long used = megabytesInUse() - before;
    assertTrue(used < LIMIT, "The messages take " + used + " MB");
  }

  private static long megabytesInUse() {
    var memory = ManagementFactory.getMemoryMXBean();
    memory.gc();
    return memory.getHeapMemoryUsage().getUsed() / 1_000_000;
  }
}
