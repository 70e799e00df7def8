package dev.talma.cluster.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.NodeLostException;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.SystemSettings;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.Outbound;
import dev.talma.cluster.internal.link.FakeSession;
import dev.talma.cluster.internal.link.InboundFlowControl;
import dev.talma.cluster.internal.link.MessageFrameCodec;
import dev.talma.cluster.internal.link.Nowhere;
import dev.talma.cluster.internal.link.PeerLink;
import dev.talma.cluster.internal.link.PeerLinks;
import dev.talma.cluster.internal.link.RemoteAskId;
import dev.talma.cluster.internal.link.RemoteTarget;
import dev.talma.cluster.internal.link.SystemMessageTypes;
import dev.talma.cluster.internal.link.TrafficCounters;
import dev.talma.cluster.internal.remoting.FrameSender;
import dev.talma.cluster.internal.remoting.OutboundEncoder;
import dev.talma.cluster.internal.remoting.PendingRemoteAsks;
import dev.talma.cluster.internal.remoting.RemoteReplySender;
import dev.talma.cluster.internal.transport.Session.Offer;
import dev.talma.codec.format.types.ByteInput;
import dev.talma.codec.format.wire.SerializableTypeRegistry;
import dev.talma.observation.DeadLetter;
import dev.talma.remote.Gateway;
import dev.talma.remote.PendingReply;
import dev.talma.remote.RoutableEnvelope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests an ask that was forwarded to several actors, some of them on other nodes. The ask must
/// fail when no actor can reply any more, and not before.
class SharedAskTest {
  private static final NodeId SELF = new NodeId("node-1", "a");
  private static final NodeId PEER = new NodeId("node-2", "b");
  private static final NodeId ASKER = new NodeId("node-3", "c");

  sealed interface Quiz {
    record Question() implements Quiz, Request<Quiz, String> {}
  }

  private final Gateway gateway = Gateway.open("shared", SystemSettings.defaults(), Alone::new);
  private final TrafficCounters traffic = new TrafficCounters();
  private final PeerLinks links = new PeerLinks();
  private final PendingRemoteAsks pendingAsks = new PendingRemoteAsks();
  private final OutboundEncoder encoder =
      new OutboundEncoder(
          SELF,
          links,
          pendingAsks,
          new FrameSender(Outbound.defaults(), traffic),
          traffic,
          _ -> false);
  private final FakeSession session = new FakeSession(PEER);
  private final PeerLink link = link(session);
  private final BlockingQueue<ReplyTo<String>> rights = new LinkedBlockingQueue<>();

  /// The messages that were sent to the other node.
  private final List<RoutableEnvelope> envelopes = new ArrayList<>();

  private PeerLink link(FakeSession over) {
    SerializableTypeRegistry schema = SerializableTypeRegistry.of(List.of(Quiz.class));
    return new PeerLink(
        over.newPipe(),
        schema.peer(schema.table(), "x"),
        new Nowhere(SELF),
        new SystemMessageTypes(List.of()),
        new InboundFlowControl(Long.MAX_VALUE, new AtomicInteger(), _ -> {}));
  }

  @AfterEach
  void close() {
    gateway.local().close();
  }

  /// {@return a reference to an actor of the other node}
  private ActorRef<Quiz> far(boolean atOnce) {
    RemoteTarget target = new RemoteTarget.Single(7, "/far");
    return gateway
        .<Quiz>ref(
            "/far",
            new Carrier(envelope -> {
              if (atOnce) {
                encoder.send(link, envelope, far(true), target);
              }
              envelopes.add(envelope);
            }))
        .ref();
  }

  /// {@return an actor that defers its reply}
  private ActorRef<Quiz> near() {
    Actor<Quiz> keeper =
        Actor.handler(() ->
            (message, ctx) -> {
              if (message instanceof Quiz.Question question) {
                rights.add(ctx.deferReply(question));
              }
            });
    return gateway.local().spawn(keeper);
  }

  private ActorRef<Quiz> forwarder(List<ActorRef<Quiz>> targets) {
    Actor<Quiz> forwarder =
        Actor.handler(
            () -> (message, ctx) -> targets.forEach(target -> ctx.forward(message, target)));
    return gateway.local().spawn(forwarder);
  }

  private long lostLetters() {
    return gateway.local().counters().deadLetters().get(DeadLetter.Reason.NODE_LOST);
  }

  private ReplyTo<String> right() throws InterruptedException {
    ReplyTo<String> right = rights.poll(20, TimeUnit.SECONDS);
    assertTrue(right != null, "the actor got no request");
    return right;
  }

  @Test
  @Tag("C-13")
  void frameLostBeforeConnectionDoesNotFailSharedAsk() throws Exception {
    CompletableFuture<String> answer =
        forwarder(List.of(far(true), near())).askAsync(new Quiz.Question(), Duration.ofSeconds(50));
    ReplyTo<String> right = right();
    session.lose();
    pendingAsks.lost(PEER, "it is gone");
    assertEquals(0, pendingAsks.size());
    assertTrue(right.isOpen(), "one lost receiver has failed the ask");
    right.reply("here");
    assertEquals("here", answer.get(20, TimeUnit.SECONDS));
    assertEquals(1, lostLetters());
  }

  @Test
  @Tag("C-13")
  void frameLostAfterConnectionDoesNotFailSharedAsk() throws Exception {
    CompletableFuture<String> answer =
        forwarder(List.of(far(true), near())).askAsync(new Quiz.Question(), Duration.ofSeconds(50));
    ReplyTo<String> right = right();
    pendingAsks.lost(PEER, "it is gone");
    session.lose();
    assertTrue(right.isOpen(), "one lost receiver has failed the ask");
    right.reply("here");
    assertEquals("here", answer.get(20, TimeUnit.SECONDS));
    assertEquals(1, lostLetters());
  }

  @Test
  @Tag("C-13")
  void askFailsWhenAllItsReceiversAreLost() {
    CompletableFuture<String> answer =
        forwarder(List.of(far(true), far(true)))
            .askAsync(new Quiz.Question(), Duration.ofSeconds(50));
    gateway.local().spawn(Actor.<Quiz>handler(() -> (_, _) -> {}));
    awaitParcels(2);
    session.lose();
    pendingAsks.lost(PEER, "it is gone");
    var thrown = assertThrows(ExecutionException.class, () -> answer.get(20, TimeUnit.SECONDS));
    assertInstanceOf(NodeLostException.class, thrown.getCause());
  }

  private void awaitParcels(int count) {
    long end = System.nanoTime() + Duration.ofSeconds(20).toNanos();
    while (session.taken().size() < count) {
      assertTrue(System.nanoTime() - end < 0, "they do not come");
      Thread.onSpinWait();
    }
  }

  // --- an asker on a third node

  private final BlockingQueue<Object> outcomes = new LinkedBlockingQueue<>();

  private RemoteReplySender fromAfar() {
    return new RemoteReplySender(
        RemoteAskId.of(ASKER, 4711, 50_000_000_000L), Quiz.Question.class, encoder);
  }

  /// Sends a request from the third node to an actor. The actor forwards the request to the
  /// targets, and then ends.
  private void forwarded(List<ActorRef<Quiz>> targets, PendingReply.Outcome origin)
      throws Exception {
    ActorRef<Quiz> forwarder = forwarder(targets);
    RoutableEnvelope request =
        gateway.request(
            new Quiz.Question(),
            Optional.empty(),
            false,
            Map.of(),
            () -> {},
            50_000_000_000L,
            origin);
    assertTrue(gateway.deliver(forwarder, request));
    forwarder.stop();
    assertTrue(forwarder.awaitTermination(Duration.ofSeconds(20)));
  }

  /// {@return the ticket that the other node gets}
  private RemoteAskId handedOver(RoutableEnvelope envelope) {
    int before = session.taken().size();
    RemoteTarget target = new RemoteTarget.Named("quiz", "a");
    assertEquals(
        Offer.ACCEPTED,
        encoder.offer(encoder.write(link, envelope, far(true), target, ASKER, true, false)));
    byte[] bytes = session.taken().get(before).bytes();
    var arrival =
        (MessageFrameCodec.Arrival.OfEnvelope) MessageFrameCodec.read(link, ByteInput.of(bytes));
    return arrival.remoteEnvelope().askId().orElseThrow();
  }

  @Test
  void ticketMovesWithAskForwardedToOneActor() throws Exception {
    forwarded(List.of(far(false)), fromAfar());
    RemoteAskId askId = handedOver(envelopes.getFirst());
    assertEquals(ASKER, askId.asker());
    assertEquals(0, pendingAsks.size());
  }

  @Test
  @Tag("C-14")
  void ticketStaysWhenAskIsForwardedToSeveralActors() throws Exception {
    PendingReply.Outcome origin =
        new PendingReply.Outcome() {
          @Override
          public void onReply(Object value) {
            outcomes.add(value);
          }

          @Override
          public void onFailure(dev.talma.remote.AskFailure failure) {
            outcomes.add(failure);
          }
        };
    forwarded(List.of(far(false), far(false)), fromAfar());
    RemoteAskId first = handedOver(envelopes.getFirst());
    // the asker is on the node that wrote the frame, and in this test that node is PEER
    assertEquals(PEER, first.asker());

    assertFalse(envelopes.getLast().ask().orElseThrow().isSole());
    assertEquals(1, pendingAsks.size());

    envelopes.clear();
    forwarded(List.of(far(false), near()), origin);
    ReplyTo<String> right = right();
    RemoteAskId _ = handedOver(envelopes.getFirst());
    session.answer(Offer.CLOSED);
    pendingAsks.lost(PEER, "it is gone");
    assertTrue(outcomes.isEmpty(), "the local receiver can still reply");
    right.reply("here");
    assertEquals("here", outcomes.poll(20, TimeUnit.SECONDS));
  }
}
