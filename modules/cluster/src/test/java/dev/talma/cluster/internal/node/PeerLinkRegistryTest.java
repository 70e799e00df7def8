package dev.talma.cluster.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.cluster.internal.agreement.FoundingNodes;
import dev.talma.cluster.internal.agreement.View;
import dev.talma.cluster.internal.agreement.Views;
import dev.talma.cluster.internal.coordination.AgreementDriver;
import dev.talma.cluster.internal.coordination.MembershipBackend;
import dev.talma.cluster.internal.link.FakeSession;
import dev.talma.cluster.internal.link.InboundFlowControl;
import dev.talma.cluster.internal.link.MessageFrameCodec;
import dev.talma.cluster.internal.link.Nowhere;
import dev.talma.cluster.internal.link.PeerLink;
import dev.talma.cluster.internal.link.PeerTypeCatalog;
import dev.talma.cluster.internal.link.RemoteEnvelope;
import dev.talma.cluster.internal.link.RemoteTarget;
import dev.talma.cluster.internal.link.SystemMessageTypes;
import dev.talma.cluster.internal.link.TypeCompatibilityCheck;
import dev.talma.cluster.internal.transport.NetworkSettings.Room;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.cluster.internal.transport.SessionListener;
import dev.talma.codec.format.wire.SerializableTypeRegistry;
import dev.talma.remote.RoutableEnvelope;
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
class PeerLinkRegistryTest {
  record Note(int number) {}

  private final SerializableTypeRegistry schema = SerializableTypeRegistry.of(List.of(Note.class));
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

  private final AgreementDriver views =
      new AgreementDriver(
          OneNode.peer(),
          new MembershipBackend(Views.SETTINGS, Optional.empty()),
          () -> new FoundingNodes(0, false, Set.of()),
          null,
          new AgreementDriver.Listener() {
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
    public byte[] handshakeData() {
      return new PeerTypeCatalog(List.of(), schema.table()).bytes();
    }
  }

  private ByteBuf note(PeerLink link, int number) {
    RemoteTarget target = node.exportedActors().export(actor, Note.class);
    RemoteEnvelope remoteEnvelope =
        new RemoteEnvelope(
            RoutableEnvelope.Kind.MESSAGE,
            target,
            Optional.empty(),
            new Note(number),
            Optional.empty(),
            Optional.empty(),
            Map.of());
    return Unpooled.wrappedBuffer(
        MessageFrameCodec.envelope(link, remoteEnvelope, OneNode.peer(), false, OneNode.peer()));
  }

  @Test
  @Tag("C-47")
  void messagesOfRemovedNodeAreNotHeard() throws Exception {
    CountDownLatch isSent = new CountDownLatch(1);
    CountDownLatch isOver = new CountDownLatch(2);
    PeerLinkRegistry linkRegistry =
        new PeerLinkRegistry(
            schema,
            new Room(100, 100_000),
            new TypeCompatibilityCheck(
                OneNode.peer(), Map.of(), new PeerTypeCatalog(List.of(), schema.table()), _ -> {}),
            (channel, codec) ->
                new PeerLink(
                    channel,
                    codec,
                    new Nowhere(OneNode.peer()),
                    new SystemMessageTypes(List.of()),
                    new InboundFlowControl(Long.MAX_VALUE, new AtomicInteger(), _ -> {})),
            node.inbound(),
            new NoMembership(),
            views,
            new PeerLinkRegistry.Events() {
              @Override
              public void onLinkOpened(PeerLink link) {
                isOver.countDown();
              }

              @Override
              public void onPeerLost(PeerLink link) {
                try {
                  assertTrue(isSent.await(50, TimeUnit.SECONDS));
                } catch (InterruptedException e) {
                  throw new AssertionError(e);
                }
              }
            });
    PeerLink link = node.connect(new FakeSession(OneNode.peer()), Note.class);
    Session session = new Greeted();
    linkRegistry.onOpened(session);
    linkRegistry.onFrame(session, Session.TrafficClass.MESSAGES, note(link, 1));
    assertTrue(firstIsHeard.await(50, TimeUnit.SECONDS));
    linkRegistry.onPeerLost(OneNode.peer(), "it was removed");
    linkRegistry.onFrame(session, Session.TrafficClass.MESSAGES, note(link, 2));
    linkRegistry.onOpened(new Greeted());
    isSent.countDown();
    assertTrue(isOver.await(50, TimeUnit.SECONDS));
    actor.stop();
    assertTrue(actor.awaitTermination(Duration.ofSeconds(50)));
    assertEquals(List.of(1), List.copyOf(heard));
  }

  private static final class NoMembership implements SessionListener {
    @Override
    public void onOpened(Session session) {}

    @Override
    public void onFrame(Session session, Session.TrafficClass trafficClass, ByteBuf frame) {}

    @Override
    public void onClosed(Session session, String why) {}
  }
}
