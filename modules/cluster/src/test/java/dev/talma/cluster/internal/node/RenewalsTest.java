package dev.talma.cluster.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.ExitReason;
import dev.talma.cluster.internal.link.FakeSession;
import dev.talma.cluster.internal.link.MessageFrameCodec;
import dev.talma.cluster.internal.link.NodeMessage;
import dev.talma.cluster.internal.link.PeerLink;
import dev.talma.cluster.internal.link.RemoteTarget;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.codec.format.types.ByteInput;
import dev.talma.remote.Handle;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests a watch that is lost while this node still reports the watch to the owner node of the
/// watched actor.
class RenewalsTest {
  private static final Duration LONG = Duration.ofSeconds(20);

  private final Queue<ExitReason> heard = new ConcurrentLinkedQueue<>();

  private static void await(CountDownLatch latch) {
    try {
      assertTrue(latch.await(20, TimeUnit.SECONDS));
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void awaitBlocked(Thread thread) {
    while (thread.getState() != Thread.State.BLOCKED && thread.isAlive()) {
      Thread.onSpinWait();
    }
  }

  @Test
  @Tag("C-16")
  void watchLostWhileItIsReportedLeavesNoTrace() throws Exception {
    AtomicBoolean isSlow = new AtomicBoolean();
    CountDownLatch entered = new CountDownLatch(1);
    CountDownLatch open = new CountDownLatch(1);
    FakeSession session =
        new FakeSession(OneNode.peer()) {
          @Override
          public Offer offer(TrafficClass trafficClass, Session.Frame frame) {
            if (isSlow.get()) {
              entered.countDown();
              RenewalsTest.await(open);
            }
            return super.offer(trafficClass, frame);
          }
        };
    ActorType<String> type =
        ActorType.of("type", String.class, () -> Actor.handler(() -> (_, _) -> {}));
    try (var node = new OneNode(type)) {
      PeerLink link = node.connect(session, String.class);
      node.formBoth();
      Handle<?> handle = node.ofPeer(type);
      ActorRef<News> watcher = News.watcher(node, heard);
      isSlow.set(true);
      CompletableFuture<Boolean> watches = watcher.askAsync(new News.Watch(handle.ref()), LONG);
      await(entered);
      // this thread reports the loss of an earlier connection with the same node
      Thread loses = Thread.ofPlatform().start(() -> node.actors().watches().lost(link.peer()));
      awaitBlocked(loses);
      open.countDown();
      loses.join();
      assertTrue(watches.get());
      assertTrue(watcher.ask(new News.Flush(), LONG));
      assertEquals(List.of(ExitReason.noConnection()), List.copyOf(heard));
      assertFalse(handle.isWatched());
      List<NodeMessage> told =
          session.taken().stream()
              .map(frame -> MessageFrameCodec.read(link, ByteInput.of(frame.bytes())))
              .filter(MessageFrameCodec.Arrival.OfNodeMessage.class::isInstance)
              .map(arrival -> ((MessageFrameCodec.Arrival.OfNodeMessage) arrival).nodeMessage())
              .filter(nodeMessage ->
                  nodeMessage instanceof NodeMessage.Watch
                      || nodeMessage instanceof NodeMessage.Unwatch)
              .toList();
      RemoteTarget target = node.actors().route(handle).target();
      assertEquals(
          List.of(new NodeMessage.Watch(target, true), new NodeMessage.Unwatch(target, false)),
          told);
    }
  }
}
