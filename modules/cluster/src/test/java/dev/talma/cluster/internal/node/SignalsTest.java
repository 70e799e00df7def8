package dev.talma.cluster.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.MailboxFullException;
import dev.talma.Request;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.Outbound;
import dev.talma.cluster.Outbound.WhenFull;
import dev.talma.cluster.internal.link.FakeSession;
import dev.talma.cluster.internal.link.MessageFrameCodec;
import dev.talma.cluster.internal.link.NodeMessage;
import dev.talma.cluster.internal.link.PeerLink;
import dev.talma.cluster.internal.link.RemoteEnvelope;
import dev.talma.cluster.internal.link.RemoteTarget;
import dev.talma.cluster.internal.placement.PlacementMessage;
import dev.talma.codec.format.types.ByteInput;
import dev.talma.remote.RoutableEnvelope;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests signals between nodes when the connection is full, or when the other node is lost.
class SignalsTest {
  private static final Duration LONG = Duration.ofSeconds(20);
  private static final NodeId PEER = OneNode.peer();
  private static final NodeId LOST = new NodeId("node-3", "c");
  private static final RemoteTarget.Single FAR = new RemoteTarget.Single(7, "/far");

  sealed interface Job {
    record Link(ActorRef<?> whom) implements Job, Request<Job, Boolean> {}
  }

  private final FakeSession session = new FakeSession(PEER);
  private OneNode node = new OneNode();
  private PeerLink link = node.connect(session, Job.class);

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void notesThatOnlyKeepNodesInStepDoNotCountAsLost() {
    link.channel().close("the other node has left").report();
    assertTrue(
        node.encoder().tell(PEER, new NodeMessage.Placement(new PlacementMessage.Received(1, 1))));
    assertTrue(node.encoder().tell(PEER, new NodeMessage.Unwatch(FAR, false)));
    assertEquals(0, node.dispatcher().traffic().counters().lost());
    assertTrue(node.encoder().tell(PEER, new NodeMessage.Ended(FAR, ExitReason.noProcess())));
    assertEquals(1, node.dispatcher().traffic().counters().lost());
  }

  private void open(WhenFull whenFull) {
    close();
    node = new OneNode(Outbound.defaults().withWhenFull(whenFull));
    link = node.connect(session, Job.class);
  }

  private ActorRef<Job> spawn() {
    Actor<Job> linker =
        (mailbox, ctx) -> {
          for (var msg : mailbox) {
            switch (msg) {
              case Job.Link it -> {
                ctx.link(it.whom());
                ctx.reply(it, true);
              }
            }
          }
        };
    return node.gateway().local().spawn(linker);
  }

  private ActorRef<?> far() {
    return node.exportedActors().ref(PEER, FAR);
  }

  /// {@return the envelope in a frame for the other node}
  private RemoteEnvelope next(int index) {
    Await.until("a frame is sent", () -> session.taken().size() > index);
    byte[] bytes = session.taken().get(index).bytes();
    return ((MessageFrameCodec.Arrival.OfEnvelope)
            MessageFrameCodec.read(link, ByteInput.of(bytes)))
        .remoteEnvelope();
  }

  private RoutableEnvelope parcel(RoutableEnvelope.Kind kind, ActorRef<?> from) {
    return node.gateway().signal(kind, Optional.of(from), Optional.empty());
  }

  @ParameterizedTest
  @EnumSource
  @Tag("C-15")
  void exitOfLinkedActorIsSentEvenOverFullConnection(WhenFull whenFull) {
    open(whenFull);
    ActorRef<Job> here = spawn();
    assertTrue(here.ask(new Job.Link(far()), LONG));
    assertEquals(RoutableEnvelope.Kind.LINK, next(0).kind());
    session.beNarrow();
    here.stop(ExitReason.shutdown("enough"));
    RemoteEnvelope told = next(1);
    assertEquals(RoutableEnvelope.Kind.EXIT, told.kind());
    assertEquals(ExitReason.shutdown("enough"), told.reason().orElseThrow());
  }

  @Test
  @Tag("C-15")
  void stopAndKillOverFullConnectionFailOrAreStillSent() {
    open(WhenFull.FAIL);
    session.beNarrow();
    assertThrows(MailboxFullException.class, () -> far().stop());
    assertThrows(MailboxFullException.class, () -> far().kill());
    open(WhenFull.DROP);
    far().stop();
    far().kill();
    assertEquals(RoutableEnvelope.Kind.STOP, next(0).kind());
    assertEquals(RoutableEnvelope.Kind.KILL, next(1).kind());
  }

  @Test
  @Tag("C-16")
  void linkFromActorOfLostNodeEndsAtOnce() throws Exception {
    ActorRef<Job> here = spawn();
    ActorRef<?> from = node.exportedActors().ref(LOST, FAR);
    assertTrue(node.dispatcher().deliver(parcel(RoutableEnvelope.Kind.LINK, from), here, LOST));
    assertTrue(here.awaitTermination(LONG));
    assertEquals(ExitReason.noConnection(), here.exitReason().orElseThrow());
  }

  @Test
  @Tag("C-16")
  void linkFromNamedActorEndsWithConnectionToItsNode() throws Exception {
    ActorRef<Job> here = spawn();
    ActorRef<?> from = node.actors().handle(new RemoteTarget.Named("job", "a")).ref();
    assertTrue(node.dispatcher().deliver(parcel(RoutableEnvelope.Kind.LINK, from), here, PEER));
    node.disconnect(); // by now, the name of the linked actor may belong to another node
    assertTrue(here.awaitTermination(LONG));
    assertEquals(ExitReason.noConnection(), here.exitReason().orElseThrow());
  }

  @Test
  @Tag("C-16")
  void linkFromActorOfConnectedNodeStays() {
    ActorRef<Job> here = spawn();
    assertTrue(node.dispatcher().deliver(parcel(RoutableEnvelope.Kind.LINK, far()), here, PEER));
    assertTrue(here.ask(new Job.Link(far()), LONG));
    assertTrue(here.isAlive());
  }
}
