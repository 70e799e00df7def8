package dev.talma.cluster.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.cluster.internal.agreement.Founders;
import dev.talma.cluster.internal.agreement.View;
import dev.talma.cluster.internal.agreement.Views;
import dev.talma.cluster.internal.coordination.AgreedViews;
import dev.talma.cluster.internal.coordination.Engine;
import dev.talma.cluster.internal.link.FakeSession;
import dev.talma.cluster.internal.link.Greeting;
import dev.talma.cluster.internal.link.Intake;
import dev.talma.cluster.internal.link.Letter;
import dev.talma.cluster.internal.link.Link;
import dev.talma.cluster.internal.link.Note;
import dev.talma.cluster.internal.link.Nowhere;
import dev.talma.cluster.internal.link.SystemMessages;
import dev.talma.cluster.internal.link.Target;
import dev.talma.cluster.internal.link.TypeMisfits;
import dev.talma.cluster.internal.link.Wire;
import dev.talma.cluster.internal.transport.NetworkSettings.Room;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.cluster.internal.transport.SessionListener;
import dev.talma.codec.format.wire.Schema;
import dev.talma.remote.Parcel;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests that a node ignores the messages of another node after the removal of that other node.
@Timeout(60)
class SessionsTest {
  record Note(int number) {}

  private final Schema schema = Schema.of(List.of(Note.class));
  private final OneNode node = new OneNode();
  private final Queue<Integer> heard = new ConcurrentLinkedQueue<>();
  private final CountDownLatch firstIsHeard = new CountDownLatch(1);

  private final ActorRef<Note> actor =
      node.gateway()
          .local()
          .spawn(
              Actor.of(
                  Note.class,
                  (mailbox, ctx) -> {
                    for (Note note : mailbox) {
                      heard.add(note.number);
                      firstIsHeard.countDown();
                    }
                  }));

  private final AgreedViews views =
      new AgreedViews(
          OneNode.peer(),
          new Engine(Views.RULES, Optional.empty()),
          () -> new Founders(0, false, Set.of()),
          null,
          new AgreedViews.Listener() {
            @Override
            public void follow(Optional<View> former, View next) {}

            @Override
            public void lease(boolean valid) {}

            @Override
            public void refused(String why) {}
          });

  @AfterEach
  void close() {
    views.close();
    node.close();
  }

  /// A session with a valid greeting.
  private final class Greeted extends FakeSession {
    Greeted() {
      super(OneNode.peer());
    }

    @Override
    public int version() {
      return 3; // the first version with nulls
    }

    @Override
    public byte[] greeting() {
      return new Greeting(List.of(), schema.table()).bytes();
    }
  }

  private ByteBuf note(Link link, int number) {
    Target target = node.processes().export(actor, Note.class);
    Letter letter =
        new Letter(
            Parcel.Kind.MESSAGE,
            target,
            Optional.empty(),
            new Note(number),
            Optional.empty(),
            Optional.empty(),
            Map.of());
    return Unpooled.wrappedBuffer(Wire.letter(link, letter, OneNode.peer(), false, OneNode.peer()));
  }

  @Test
  @Tag("C-47")
  void messagesOfRemovedNodeAreNotHeard() throws Exception {
    CountDownLatch isSent = new CountDownLatch(1);
    CountDownLatch isOver = new CountDownLatch(2);
    Sessions sessions =
        new Sessions(
            schema,
            new Room(100, 100_000),
            new TypeMisfits(
                OneNode.peer(), Map.of(), new Greeting(List.of(), schema.table()), _ -> {}),
            (pipe, codec) ->
                new Link(
                    pipe,
                    codec,
                    new Nowhere(OneNode.peer()),
                    new SystemMessages(List.of()),
                    new Intake(Long.MAX_VALUE, new AtomicInteger(), _ -> {})),
            node.incoming(),
            new NoMembership(),
            views,
            new Sessions.Events() {
              @Override
              public void opened(Link link) {
                isOver.countDown();
              }

              @Override
              public void lost(Link link) {
                try {
                  assertTrue(isSent.await(50, TimeUnit.SECONDS));
                } catch (InterruptedException e) {
                  throw new AssertionError(e);
                }
              }
            });
    Link link = node.connect(new FakeSession(OneNode.peer()), Note.class);
    Session session = new Greeted();
    sessions.opened(session);
    sessions.received(session, Session.Lane.MESSAGES, note(link, 1));
    assertTrue(firstIsHeard.await(50, TimeUnit.SECONDS));
    sessions.lost(OneNode.peer(), "it was removed");
    sessions.received(session, Session.Lane.MESSAGES, note(link, 2));
    sessions.opened(new Greeted());
    isSent.countDown();
    assertTrue(isOver.await(50, TimeUnit.SECONDS));
    actor.stop();
    assertTrue(actor.awaitTermination(Duration.ofSeconds(50)));
    assertEquals(List.of(1), List.copyOf(heard));
  }

  private static final class NoMembership implements SessionListener {
    @Override
    public void opened(Session session) {}

    @Override
    public void received(Session session, Session.Lane lane, ByteBuf frame) {}

    @Override
    public void closed(Session session, String why) {}
  }
}
