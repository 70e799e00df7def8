package dev.talma.cluster.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskTimeoutException;
import dev.talma.ExitReason;
import dev.talma.MailboxFullException;
import dev.talma.Overflow;
import dev.talma.Request;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests messages that wait until this node follows a view.
class HeldMessagesTest {
  private static final Duration LONG = Duration.ofSeconds(50);
  private static final int ROOM = 4;

  record Next() implements Request<Next, Integer> {}

  private static List<CompletableFuture<Integer>> ask(ActorRef<Next> actor, int count) {
    List<CompletableFuture<Integer>> asked = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      asked.add(actor.askAsync(new Next(), LONG));
    }
    return asked;
  }

  private static Actor<Next> counter(CountDownLatch open) {
    return (mailbox, ctx) -> {
      open.await();
      int count = 0;
      for (Next next : mailbox) {
        ctx.reply(next, count++);
      }
    };
  }

  @Test
  void messagesThatHaveWaitedComeFirstAndInOrder() throws Exception {
    ActorType<Next> type =
        ActorType.of("counter", Next.class, () -> counter(new CountDownLatch(0)));
    try (var node = new OneNode(type)) {
      var early = ask(node.actor(type, "it"), 100);
      node.form();
      var late = ask(node.actor(type, "it"), 100);
      for (int i = 0; i < 100; i++) {
        assertEquals(i, early.get(i).get(20, TimeUnit.SECONDS));
        assertEquals(100 + i, late.get(i).get(20, TimeUnit.SECONDS));
      }
    }
  }

  @Test
  void timeoutSaysThatNodeHasNoCluster() {
    ActorType<Next> type =
        ActorType.of("counter", Next.class, () -> counter(new CountDownLatch(0)));
    try (var node = new OneNode(type)) {
      ActorRef<Next> actor = node.actor(type, "it");
      var thrown =
          assertThrows(
              AskTimeoutException.class, () -> actor.ask(new Next(), Duration.ofMillis(20)));
      assertTrue(thrown.getMessage().contains("has not joined a cluster"), thrown.getMessage());
    }
  }

  @Test
  @Tag("C-11")
  void mailboxThatBlocksTakesAllMessagesThatHaveWaited() throws Exception {
    CountDownLatch open = new CountDownLatch(1);
    ActorType<Next> type =
        ActorType.of("counter", Next.class, () -> counter(open).bounded(ROOM, Overflow.BLOCK));
    try (var node = new OneNode(type)) {
      ActorRef<Next> actor = node.actor(type, "it");
      var asked = ask(actor, ROOM + 3);
      node.form();
      Await.until("all are in the mailbox", () -> actor.waiting() == ROOM + 3);
      open.countDown();
      for (int i = 0; i < ROOM + 3; i++) {
        assertEquals(i, asked.get(i).get(20, TimeUnit.SECONDS));
      }
    } finally {
      open.countDown();
    }
  }

  @Test
  @Tag("C-11")
  void mailboxThatRejectsRefusesMessagesThatHaveWaited() throws Exception {
    CountDownLatch open = new CountDownLatch(1);
    ActorType<Next> type =
        ActorType.of("counter", Next.class, () -> counter(open).bounded(ROOM, Overflow.REJECT));
    try (var node = new OneNode(type)) {
      var asked = ask(node.actor(type, "it"), ROOM + 3);
      node.form();
      for (var refused : asked.subList(ROOM, ROOM + 3)) {
        var thrown =
            assertThrows(ExecutionException.class, () -> refused.get(20, TimeUnit.SECONDS));
        assertInstanceOf(MailboxFullException.class, thrown.getCause());
      }
      open.countDown();
      for (int i = 0; i < ROOM; i++) {
        assertEquals(i, asked.get(i).get(20, TimeUnit.SECONDS));
      }
    } finally {
      open.countDown();
    }
  }

  @Test
  void monitorThatHasWaitedStartsActorOnce() throws Exception {
    AtomicInteger starts = new AtomicInteger();
    Queue<ExitReason> heard = new ConcurrentLinkedQueue<>();
    ActorType<Next> type =
        ActorType.of(
            "counter",
            Next.class,
            () -> {
              starts.incrementAndGet();
              return counter(new CountDownLatch(0));
            });
    try (var node = new OneNode(type)) {
      ActorRef<Next> actor = node.actor(type, "it");
      assertTrue(News.watcher(node, heard).ask(new News.Watch(actor), LONG));
      assertEquals(0, starts.get(), "the actor may still run on another node");
      node.form();
      Await.until("the actor has started", LONG, () -> starts.get() == 1);
      assertEquals(0, actor.ask(new Next(), LONG));
      actor.stop(ExitReason.shutdown("enough"));
      Await.until("the monitor reports the end", LONG, () -> !heard.isEmpty());
      assertEquals(List.of(ExitReason.shutdown("enough")), List.copyOf(heard));
      assertEquals(1, starts.get());
    }
  }
}
