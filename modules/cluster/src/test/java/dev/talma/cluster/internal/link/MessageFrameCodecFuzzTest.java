package dev.talma.cluster.internal.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.cluster.ClusterUnavailableException;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.ClusterIdentity;
import dev.talma.cluster.internal.placement.PlacementMessage;
import dev.talma.codec.format.types.ByteInput;
import dev.talma.codec.format.types.MalformedException;
import dev.talma.codec.format.wire.SerializableTypeRegistry;
import dev.talma.remote.AskFailure;
import dev.talma.remote.RoutableEnvelope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Reads valid and broken frames of all kinds. A broken frame may only cause a
/// [MalformedException].
class MessageFrameCodecFuzzTest {
  private static final int ROUNDS = Integer.getInteger("talma.fuzz", 50_000);
  private static final NodeId SELF = new NodeId("node-1", "a");
  private static final NodeId PEER = new NodeId("node-2", "b");
  private static final NodeId THIRD = new NodeId("node-3", "c");

  sealed interface Shop {
    record Buy(String item, int count, List<Double> prices) implements Shop {}

    record Stock(Optional<String> item) implements Shop, Request<Shop, Map<String, Integer>> {}

    record Watch(ActorRef<Shop> who, Duration every) implements Shop {}
  }

  private final ActorSystem system = ActorSystem.create("fuzz");
  private final ActorRef<Shop> actor = system.spawn("it", Actor.handler(() -> (_, _) -> {}));
  private final PeerLink link = link();

  @AfterEach
  void close() {
    system.close();
  }

  private PeerLink link() {
    SerializableTypeRegistry schema =
        SerializableTypeRegistry.of(List.of(Shop.class, Detour.class));
    return new PeerLink(
        new FakeSession(PEER).newPipe(),
        schema.peer(schema.table(), "node-2"),
        new OneActor(),
        new SystemMessageTypes(List.of()),
        new InboundFlowControl(Long.MAX_VALUE, new AtomicInteger(), _ -> {}));
  }

  @Test
  void validFramesComeBackEqual() {
    for (RemoteEnvelope remoteEnvelope : remoteEnvelopes()) {
      byte[] frame = MessageFrameCodec.envelope(link, remoteEnvelope, THIRD, true, SELF);
      var read =
          (MessageFrameCodec.Arrival.OfEnvelope) MessageFrameCodec.read(link, ByteInput.of(frame));
      assertEquals(remoteEnvelope.kind(), read.remoteEnvelope().kind());
      assertEquals(remoteEnvelope.message(), read.remoteEnvelope().message());
      assertEquals(remoteEnvelope.from(), read.remoteEnvelope().from());
      assertEquals(remoteEnvelope.askId().isPresent(), read.remoteEnvelope().askId().isPresent());
      if (remoteEnvelope.target() instanceof RemoteTarget.Named) {
        assertEquals(THIRD, read.source());
        assertTrue(read.moved());
      }
    }
  }

  @Test
  @Timeout(value = 10, unit = TimeUnit.MINUTES) // -Dtalma.fuzz can make this test long
  @Tag("C-28")
  @Tag("long")
  void brokenFramesAreRefused() {
    long seed = Long.getLong("talma.seed", System.nanoTime());
    Random random = new Random(seed);
    List<byte[]> corpus = corpus();
    int refused = 0;
    for (int i = 0; i < ROUNDS; i++) {
      byte[] frame = mutated(corpus.get(random.nextInt(corpus.size())), random);
      try {
        MessageFrameCodec.Arrival arrival = MessageFrameCodec.read(link, ByteInput.of(frame));
        if (arrival instanceof MessageFrameCodec.Arrival.OfAnswer(_, ByteInput in)) {
          Object _ = link.codec().readReply(Shop.Stock.class, in, link.refCodec());
        } else if (arrival instanceof MessageFrameCodec.Arrival.OfReusedId(_, _, ByteInput in)) {
          Object _ = link.codec().readReply(Shop.Stock.class, in, link.refCodec());
        }
      } catch (MalformedException e) {
        refused++;
      } catch (Throwable e) {
        fail("seed " + seed + ", round " + i + ": " + Arrays.toString(frame), e);
      }
    }
    assertTrue(refused > ROUNDS / 10, "only " + refused + " of " + ROUNDS + " frames were refused");
  }

  private static byte[] mutated(byte[] frame, Random random) {
    byte[] bytes = Arrays.copyOf(frame, Math.max(1, frame.length + random.nextInt(5) - 2));
    for (int n = random.nextInt(4); n >= 0; n--) {
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
    }
    return random.nextInt(8) == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length + 1)) : bytes;
  }

  private List<byte[]> corpus() {
    List<byte[]> corpus = new ArrayList<>();
    for (RemoteEnvelope remoteEnvelope : remoteEnvelopes()) {
      corpus.add(MessageFrameCodec.envelope(link, remoteEnvelope, SELF, false, SELF));
      corpus.add(MessageFrameCodec.envelope(link, remoteEnvelope, THIRD, true, SELF));
    }
    Object state = new Shop.Stock(Optional.of("x"));
    corpus.add(MessageFrameCodec.state(link, new RemoteTarget.Named("shop", "a"), state, true));
    corpus.add(
        MessageFrameCodec.state(
            link, new RemoteTarget.Named("shop", "a"), state, Shop.class, true));
    var wanted = new Detour.Wanted("shop", "a", Optional.of(Set.of("/till:1")));
    corpus.add(
        MessageFrameCodec.nodeMessage(
            link, new NodeMessage.OfDetour(new Detour.Fetch(7, List.of(wanted)))));
    nodeMessages()
        .forEach(nodeMessage -> corpus.add(MessageFrameCodec.nodeMessage(link, nodeMessage)));
    return corpus;
  }

  private List<RemoteEnvelope> remoteEnvelopes() {
    List<RemoteEnvelope> remoteEnvelopes = new ArrayList<>();
    List<RemoteTarget> targets =
        List.of(new RemoteTarget.Named("shop", "a"), new RemoteTarget.Single(7, "/x"));
    for (RemoteTarget target : targets) {
      for (Object message :
          List.of(
              new Shop.Buy("apples", 3, List.of(1.5, 2.5)),
              new Shop.Stock(Optional.of("pears")),
              new Shop.Watch(actor, Duration.ofSeconds(2)))) {
        for (NodeId asker : List.of(SELF, THIRD)) {
          remoteEnvelopes.add(
              new RemoteEnvelope(
                  RoutableEnvelope.Kind.MESSAGE,
                  target,
                  Optional.of(actor),
                  message,
                  Optional.of(RemoteAskId.of(asker, 1_234_567, 5_000_000_000L)),
                  Optional.empty(),
                  Map.of(
                      "traceparent", "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01")));
        }
      }
      for (RoutableEnvelope.Kind kind :
          List.of(
              RoutableEnvelope.Kind.STOP,
              RoutableEnvelope.Kind.KILL,
              RoutableEnvelope.Kind.LINK,
              RoutableEnvelope.Kind.UNLINK,
              RoutableEnvelope.Kind.EXIT)) {
        remoteEnvelopes.add(
            new RemoteEnvelope(
                kind,
                target,
                Optional.of(actor),
                "",
                Optional.empty(),
                Optional.of(ExitReason.crashed(new IllegalStateException("why"))),
                Map.of()));
      }
    }
    return remoteEnvelopes;
  }

  private static List<NodeMessage> nodeMessages() {
    RemoteTarget named = new RemoteTarget.Named("shop", "a");
    ExitReason crashed = ExitReason.crashed(new IllegalStateException("why"));
    return List.of(
        new NodeMessage.Watch(named, true),
        new NodeMessage.Unwatch(new RemoteTarget.Single(3, "/x"), false),
        new NodeMessage.Ended(named, crashed),
        new NodeMessage.Answer(77, Shop.Stock.class, Map.of("apples", 3)),
        new NodeMessage.ReusedId(84, "why", Shop.Stock.class, Map.of("apples", 3)),
        new NodeMessage.Failure(78, new AskFailure.Stopped("it", crashed)),
        new NodeMessage.Failure(79, new AskFailure.NodeLost("it", "gone")),
        new NodeMessage.Failure(83, new AskFailure.NotSent("it", "no way")),
        new NodeMessage.Failure(80, new AskFailure.Refused(new ClusterUnavailableException("few"))),
        new NodeMessage.Failure(81, new AskFailure.Failed(new IllegalStateException("why"))),
        new NodeMessage.AskMoved(82, THIRD),
        new NodeMessage.Placement(new PlacementMessage.Follows(new ClusterIdentity(5, THIRD), 4)),
        new NodeMessage.Placement(new PlacementMessage.Sent(9, 1, Set.of(1L, -1L, 77L))),
        new NodeMessage.Placement(new PlacementMessage.Received(9, 1)),
        new NodeMessage.Placement(new PlacementMessage.Released(9, 1)));
  }

  /// An address book that contains only one actor. All references lead to this actor.
  private final class OneActor implements RefResolver {
    @Override
    public NodeId self() {
      return SELF;
    }

    @Override
    public Place of(ActorRef<?> ref, Class<?> protocol) {
      return new Place.At(THIRD, new RemoteTarget.Single(7, "/it"));
    }

    @Override
    public ActorRef<?> named(RemoteTarget.Named target, Optional<String> role) {
      return actor;
    }

    @Override
    public ActorRef<?> unnamed(NodeId node, RemoteTarget.Single target) {
      return actor;
    }
  }
}
