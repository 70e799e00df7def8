package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Context;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests replies that arrive as messages, between two nodes.
class RepliesAcrossNodesTest extends TwoNodes {
  private static final Duration LONG = Duration.ofSeconds(50);

  private final BlockingQueue<Object> heard = new LinkedBlockingQueue<>();

  private Object next() throws InterruptedException {
    return heard.poll(20, TimeUnit.SECONDS);
  }

  /// {@return an actor that runs code at its start, and records its messages}
  private Actor<Object> listener(Consumer<Context<Object>> start) {
    return (mailbox, ctx) -> {
      start.accept(ctx);
      for (Object message : mailbox) {
        heard.add(message);
      }
    };
  }

  private static void ask(Context<Object> ctx, ActorRef<Chat> room, Chat.Later request) {
    ctx.ask(room, request, LONG, reply -> reply, failure -> failure.getClass().getSimpleName());
  }

  @Test
  @Tag("C-12")
  void theReplyToASentRequestComesFromTheOtherNode() throws Exception {
    ActorRef<Object> replies = here().spawn(listener(_ -> {}));
    remoteRoom().send(new Chat.Host(), replies);
    assertEquals("node-2", next());
    remoteRoom().send(new Chat.Later(Duration.ofMillis(1)), replies);
    assertEquals("later", next());
  }

  @Test
  @Tag("C-12")
  void theReplyToASentRequestGoesToTheOtherNode() throws Exception {
    ActorRef<Chat> room = remoteRoom();
    room.send(new Chat.Join(as(there().spawn(listener(_ -> {})))));
    ActorRef<Chat.Heard> replies = room.ask(new Chat.Members()).getFirst();
    localRoom().send(new Chat.Quote("quoted"), replies);
    assertEquals(new Chat.Heard.Line("quoted"), next());
  }

  @SuppressWarnings("unchecked") // the listener accepts all messages
  private static <T> ActorRef<T> as(ActorRef<?> listener) {
    return (ActorRef<T>) listener;
  }

  @Test
  @Tag("C-12")
  void aSentRequestHasNoDeadlineThereEither() throws Exception {
    remoteRoom().send(new Chat.TimeLeft(), here().spawn(listener(_ -> {})));
    assertEquals(Optional.empty(), next());
  }

  @Test
  @Tag("C-12")
  void theOutcomeOfAnAskBecomesAMessage() throws Exception {
    ActorRef<Chat> room = remoteRoom();
    here().spawn(listener(ctx -> ctx.ask(room, new Chat.Host(), reply -> reply)));
    assertEquals("node-2", next());
    here()
        .spawn(
            listener(ctx ->
                ctx.ask(
                    room,
                    new Chat.Ignore(),
                    reply -> reply,
                    failure -> failure.getClass().getSimpleName())));
    assertEquals("NotAnsweredException", next());
  }

  @Test
  @Tag("C-12")
  void anAdapterTakesMessagesFromTheOtherNode() throws Exception {
    ActorRef<Chat> room = remoteRoom();
    here()
        .spawn(
            listener(ctx ->
                room.send(new Chat.Join(ctx.adapt(Chat.Heard.class, line -> "adapted " + line)))));
    Object heardLine = null;
    for (int i = 0; heardLine == null && i < 200; i++) { // until the adapter has joined the room
      room.send(new Chat.Say("hello"));
      heardLine = heard.poll(100, TimeUnit.MILLISECONDS);
    }
    assertEquals("adapted Line[text=hello]", heardLine);
  }

  @Test
  @Tag("C-12")
  void theLossOfTheNodeIsToldToTheAskerOnly() throws Exception {
    try (var three = DevelopmentCluster.start(3, Chat.ROOM)) {
      Cluster near = three.node(0);
      Cluster doomed = three.node(2);
      String name = "room-0";
      for (int i = 1; !near.owner(Chat.ROOM, name).orElseThrow().id().equals(doomed.id()); i++) {
        name = "room-" + i;
      }
      ActorRef<Chat> room = near.actor(Chat.ROOM, name);
      Chat.Later never = new Chat.Later(LONG);
      room.send(never, near.spawn(listener(_ -> {})));
      near.spawn(
          listener(ctx -> {
            ask(ctx, room, never);
            // The reply to this ask shows that the first request has arrived.
            ctx.ask(room, new Chat.Host(), reply -> reply);
          }));
      assertEquals("node-3", next());
      three.crash(doomed);
      assertEquals("NodeLostException", next());
      three.awaitMembers();
      assertNull(heard.poll());
    }
  }
}
