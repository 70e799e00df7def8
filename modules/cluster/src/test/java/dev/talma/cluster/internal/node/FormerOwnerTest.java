package dev.talma.cluster.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.AskTimeoutException;
import dev.talma.Context;
import dev.talma.NodeLostException;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests named actors on a node whose lease has ended. The node has not noticed this yet, for
/// example because its process stood still. Another node may already run the same actors. So no
/// message and no reply of the actors on this node may reach another actor.
@Timeout(60)
class FormerOwnerTest {
  private static final Duration LONG = Duration.ofSeconds(50);

  /// A request with the code that the actor runs.
  private record Work(BiConsumer<Work, Context<Work>> code) implements Request<Work, String> {}

  private static final ActorType<Work> TYPE = ActorType.of("worker", Work.class, _ -> worker());

  /// {@return an actor that runs the code of its messages}
  private static Actor<Work> worker() {
    return Actor.handler(() -> (message, ctx) -> message.code.accept(message, ctx));
  }

  private final OneNode node = new OneNode(TYPE);

  /// The messages that the other actors of the node have got.
  private final Queue<String> heard = new ConcurrentLinkedQueue<>();

  private final ActorRef<String> listener =
      spawn(Actor.handler(() -> (message, _) -> heard.add(message)));

  private final ActorRef<Work> colleague =
      spawn(
          Actor.handler(() ->
              (message, ctx) -> {
                heard.add("request");
                ctx.reply(message, "!");
              }));

  private int names;

  FormerOwnerTest() {
    node.form();
  }

  private <M> ActorRef<M> spawn(Actor<M> actor) {
    return node.gateway().local().spawn(actor);
  }

  @AfterEach
  void close() {
    node.lease(true);
    node.close();
  }

  private ActorRef<Work> newActor() {
    return node.actor(TYPE, "a" + names++);
  }

  private static Work request() {
    return new Work((_, _) -> {});
  }

  /// Runs code in a named actor after the lease of the node has ended. Then removes the node, which
  /// joins again at once. Checks that the request to the named actor fails, and that the other
  /// actors get no message.
  private void assertSilent(BiConsumer<Work, Context<Work>> code) throws Exception {
    CountDownLatch begun = new CountDownLatch(1);
    ActorRef<Work> actor = newActor();
    CompletableFuture<String> reply =
        actor.askAsync(
            new Work((work, ctx) -> {
              node.lease(false);
              begun.countDown();
              code.accept(work, ctx);
            }),
            LONG);
    assertTrue(begun.await(50, TimeUnit.SECONDS));
    node.remove();
    node.lease(true);
    assertFails(AskException.class, reply);
    assertNothingHeard();
  }

  /// Waits until the other actors have handled all messages that have arrived. Then checks that the
  /// named actor has sent them no message.
  private void assertNothingHeard() throws Exception {
    listener.send("last");
    assertEquals("!", colleague.ask(request(), LONG));
    Await.until("the listener has handled its messages", LONG, () -> heard.contains("last"));
    assertTrue(heard.remove("last"));
    assertTrue(heard.remove("request"));
    assertEquals("[]", heard.toString());
  }

  private static void assertFails(
      Class<? extends AskException> failure, CompletableFuture<String> reply) {
    var thrown = assertThrows(ExecutionException.class, () -> reply.get(50, TimeUnit.SECONDS));
    assertInstanceOf(failure, thrown.getCause());
  }

  @Test
  @Tag("C-45")
  void replyDoesNotLeaveRemovedNode() throws Exception {
    assertSilent((work, ctx) -> ctx.reply(work, "old"));
  }

  @Test
  @Tag("C-45")
  void messagesDoNotLeaveRemovedNode() throws Exception {
    assertSilent((_, _) -> listener.send("old"));
    assertSilent((_, _) -> listener.trySend("old"));
    assertSilent((work, ctx) -> ctx.forward(work, colleague));
    assertSilent((_, _) -> colleague.send(request(), listener));
  }

  @Test
  @Tag("C-45")
  void asksDoNotLeaveRemovedNode() throws Exception {
    assertSilent((_, _) -> colleague.ask(request()));
    assertSilent((_, _) -> colleague.askAsync(request()));
    assertSilent((_, ctx) -> ctx.ask(colleague, request(), _ -> request()));
  }

  @Test
  @Tag("C-45")
  void messagesOfChildDoNotLeaveRemovedNode() throws Exception {
    CountDownLatch removed = new CountDownLatch(1);
    BlockingQueue<ActorRef<Work>> children = new LinkedBlockingQueue<>();
    CompletableFuture<String> reply =
        newActor()
            .askAsync(
                new Work((_, ctx) -> {
                  ActorRef<Work> child = ctx.spawn(worker());
                  child.send(
                      new Work((_, _) -> {
                        children.add(child);
                        awaitCalmly(removed);
                        listener.send("old");
                      }));
                  awaitCalmly(removed);
                }),
                LONG);
    ActorRef<Work> child = children.poll(50, TimeUnit.SECONDS);
    node.lease(false);
    node.remove();
    node.lease(true);
    removed.countDown();
    assertFails(AskException.class, reply);
    assertTrue(child.awaitTermination(LONG));
    assertNothingHeard();
  }

  private static void awaitCalmly(CountDownLatch latch) {
    boolean interrupted = false;
    while (true) {
      try {
        assertTrue(latch.await(50, TimeUnit.SECONDS));
        break;
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /// In this test, the node reaches the voters again before the voters remove the node. So no other
  /// node has started the actor.
  @Test
  @Tag("C-45")
  @Tag("C-48")
  void actorGoesOnWhenLeaseIsBack() throws Exception {
    CountDownLatch begun = new CountDownLatch(1);
    CompletableFuture<String> reply =
        newActor()
            .askAsync(
                new Work((work, ctx) -> {
                  node.lease(false);
                  begun.countDown();
                  listener.send("first");
                  listener.send("second");
                  ctx.reply(work, "done");
                }),
                LONG);
    assertTrue(begun.await(50, TimeUnit.SECONDS));
    assertNothingHeard();
    assertFalse(reply.isDone());
    node.lease(true);
    assertEquals("done", reply.get(50, TimeUnit.SECONDS));
    Await.until("both messages have arrived", LONG, () -> heard.size() == 2);
    assertEquals("[first, second]", heard.toString());
  }

  @Test
  @Tag("C-45")
  void askWithoutLeaseEndsInTime() {
    String reply =
        newActor()
            .ask(
                new Work((work, ctx) -> {
                  node.lease(false);
                  assertThrows(
                      AskTimeoutException.class,
                      () -> colleague.ask(request(), Duration.ofMillis(20)));
                  node.lease(true);
                  ctx.reply(work, "in time");
                }),
                LONG);
    assertEquals("in time", reply);
  }

  /// Any thread may send a deferred reply, and this thread must not wait for the next lease. So the
  /// ask fails if the node has no lease.
  @Test
  @Tag("C-45")
  void deferredReplyWithoutLeaseFailsAsk() throws Exception {
    BlockingQueue<ReplyTo<String>> deferred = new LinkedBlockingQueue<>();
    CompletableFuture<String> reply =
        newActor().askAsync(new Work((work, ctx) -> deferred.add(ctx.deferReply(work))), LONG);
    ReplyTo<String> later = deferred.poll(50, TimeUnit.SECONDS);
    node.lease(false);
    later.reply("old");
    assertFails(NodeLostException.class, reply);
  }

  /// An actor without a name does not move to another node, so it needs no lease.
  @Test
  void actorWithoutNameNeedsNoLease() {
    node.lease(false);
    assertEquals("!", spawn(worker()).ask(new Work((work, ctx) -> ctx.reply(work, "!")), LONG));
  }

  /// In this test, the former actor still runs its code when its node is removed. The next actor of
  /// the same name must get the messages that are sent after the removal.
  @Test
  @Tag("C-45")
  void nextActorStartsAfterEndOfFormerOne() throws Exception {
    CountDownLatch removed = new CountDownLatch(1);
    CountDownLatch begun = new CountDownLatch(1);
    ActorRef<Work> actor = newActor();
    actor.send(
        new Work((_, _) -> {
          begun.countDown();
          awaitCalmly(removed);
        }));
    assertTrue(begun.await(50, TimeUnit.SECONDS));
    node.remove();
    CompletableFuture<String> reply =
        CompletableFuture.supplyAsync(
            () -> actor.ask(new Work((work, ctx) -> ctx.reply(work, "new")), LONG));
    removed.countDown();
    assertEquals("new", reply.get(50, TimeUnit.SECONDS));
  }
}
