package dev.talma.cluster.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.ExitReason;
import dev.talma.cluster.internal.link.FakeSession;
import dev.talma.cluster.internal.link.MessageFrameCodec;
import dev.talma.cluster.internal.link.NodeMessage;
import dev.talma.cluster.internal.link.PeerLink;
import dev.talma.cluster.internal.link.RemoteEnvelope;
import dev.talma.codec.format.types.ByteInput;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests what happens while two members are not connected yet, or not connected for a while.
class LateLinkTest {
  private static final Duration LONG = Duration.ofSeconds(20);

  private final ActorType<String> type =
      ActorType.of("type", String.class, () -> Actor.handler(() -> (_, _) -> {}));
  private final OneNode node = new OneNode(type);
  private final FakeSession session = new FakeSession(OneNode.peer());

  @AfterEach
  void close() {
    node.close();
  }

  private void awaitSent(PeerLink link, Predicate<MessageFrameCodec.Arrival> isSent) {
    Await.until(
        "the frame is sent",
        () ->
            session.taken().stream()
                .map(frame -> MessageFrameCodec.read(link, ByteInput.of(frame.bytes())))
                .anyMatch(isSent));
  }

  @Test
  @Tag("C-19")
  void monitorWaitsUntilNodesAreConnected() {
    BlockingQueue<ExitReason> heard = new LinkedBlockingQueue<>();
    node.formBoth();
    ActorRef<News> watcher = News.watcher(node, heard);
    assertTrue(watcher.ask(new News.Watch(node.ofPeer(type).ref()), LONG));
    PeerLink link = node.meet(session, String.class);
    awaitSent(
        link, each -> each instanceof MessageFrameCodec.Arrival.OfNodeMessage(NodeMessage.Watch _));
    assertTrue(watcher.ask(new News.Flush(), LONG));
    assertEquals(List.of(), List.copyOf(heard));
  }

  @Test
  @Tag("C-25")
  void messageWaitsUntilNodesAreConnected() {
    ActorRef<?> ref;
    try (var other = new OneNode(type)) {
      other.formBoth();
      ref = other.ofPeer(type).ref();
    }
    assertTrue(node.actor(type, ref.name()).trySend("first"));
    node.formBoth();
    PeerLink link = node.meet(session, String.class);
    awaitSent(
        link,
        each ->
            each
                    instanceof
                    MessageFrameCodec.Arrival.OfEnvelope(RemoteEnvelope remoteEnvelope, _, _)
                && remoteEnvelope.message().equals("first"));
  }

  @Test
  void endOfLinkedActorDoesNotWaitForConnection() throws Exception {
    node.formBoth();
    PeerLink link = node.connect(session, String.class);
    ActorRef<?> far = node.ofPeer(type).ref();
    ActorRef<String> here =
        node.gateway()
            .local()
            .spawn((mailbox, ctx) -> {
              ctx.link(far);
              for (var _ : mailbox) {}
            });
    Await.until("the link is sent", () -> !session.taken().isEmpty());
    link.channel().onSessionEnded(session, List.of());
    here.stop();
    assertTrue(here.awaitTermination(LONG));
  }
}
