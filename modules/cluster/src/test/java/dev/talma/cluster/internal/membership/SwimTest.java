package dev.talma.cluster.internal.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.Timing;
import dev.talma.cluster.internal.agreement.SuspicionReason;
import dev.talma.cluster.internal.membership.MemberFrame.ProbePhase;
import dev.talma.cluster.internal.membership.MemoryFabric.Sent;
import dev.talma.cluster.internal.membership.TestNodes.TestNode;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.testkit.Await;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/// Tests probes and gossip on a network that loses chosen frames. A busy machine can cause further
/// suspicions for a moment, so the tests wait for the right state.
class SwimTest {
  private final MemoryFabric fabric = new MemoryFabric();
  private final TestNodes nodes =
      new TestNodes(fabric::open, Timing.local().withLease(Duration.ofMillis(600)));

  @AfterEach
  void close() {
    nodes.close();
    fabric.close();
  }

  private List<TestNode> form(int count) {
    return nodes.form(count, i -> i + 1);
  }

  private void awaitMore(String what, int count, Predicate<Sent> condition) {
    long before = fabric.count(condition);
    nodes.await(what, () -> fabric.count(condition) >= before + count);
  }

  @Test
  @Tag("C-53")
  void silentMemberIsSuspectedUntilItAnswers() {
    List<TestNode> all = form(4);
    TestNode silent = all.getLast();
    List<TestNode> others = all.subList(0, 3);
    fabric.lose(sent -> sent.involves(silent.id()));
    others.forEach(
        each -> nodes.awaitSuspicions(each, Map.of(silent.id(), SuspicionReason.SILENT)));
    fabric.lose(_ -> false);
    all.forEach(each -> nodes.awaitSuspicions(each, Map.of()));
  }

  @Test
  void suspicionEndsWhenSilentMemberIsRemoved() {
    List<TestNode> all = form(2);
    TestNode first = all.getFirst();
    fabric.lose(_ -> true);
    nodes.awaitSuspicions(first, Map.of(all.getLast().id(), SuspicionReason.SILENT));
    first.follow(2, first);
    nodes.awaitSuspicions(first, Map.of());
  }

  /// Both nodes first suspect each other. Only an answer through the third node can end that.
  @Test
  @Tag("C-53")
  void memberThatAnswersThroughOthersIsNotSuspected() {
    List<TestNode> all = form(3);
    TestNode a = all.get(0);
    TestNode b = all.get(1);
    fabric.lose(sent -> sent.involves(b.id()));
    nodes.awaitSuspicions(a, Map.of(b.id(), SuspicionReason.SILENT));
    fabric.lose(sent -> sent.isBetween(a.id(), b.id()));
    all.forEach(each -> nodes.awaitSuspicions(each, Map.of()));
    awaitMore("indirect probes", 2, sent -> sent.is(ProbePhase.PING_REQUEST));
    all.forEach(each -> nodes.awaitSuspicions(each, Map.of()));
    assertFalse(a.hasSuspected(b, SuspicionReason.REFUSED));
  }

  /// Gossip may miss a member, so the node publishes until a rumour arrives.
  @Test
  @Tag("C-27")
  void otherMembersPassValueOn() {
    List<TestNode> all = form(5);
    TestNode origin = all.getFirst();
    TestNode far = all.getLast();
    fabric.lose(sent -> sent.isBetween(origin.id(), far.id()));
    nodes.await(
        "a rumour arrives",
        () -> {
          origin.membership.publish("now", Long.toString(System.nanoTime()));
          return far.membership.values(origin.id()).containsKey("now");
        });
  }

  @Test
  @Tag("C-27")
  void probesRepairLostRumours() {
    List<TestNode> all = form(4);
    TestNode origin = all.getFirst();
    all.forEach(nodes::awaitHandled);
    fabric.lose(sent -> sent.frame() instanceof MemberFrame.Rumour);
    origin.membership.publish("zone", "south");
    for (TestNode each : all) {
      nodes.await(
          "repaired", () -> "south".equals(each.membership.values(origin.id()).get("zone")));
    }
    assertTrue(fabric.count(sent -> sent.frame() instanceof MemberFrame.ValuesWanted) >= 3);
  }

  @Test
  @Tag("C-27")
  void lateRumourDoesNotBringValuesOfRemovedMemberBack() {
    List<TestNode> all = form(3);
    TestNode a = all.get(0);
    TestNode b = all.get(1);
    TestNode gone = all.get(2);
    fabric.crash(gone.network);
    a.follow(2, a, b);
    nodes.await("forgotten", () -> a.membership.values(gone.id()).isEmpty());
    var late =
        new MemberFrame.Rumour(gone.id(), new VersionedNodeValues(9, Map.of("zone", "south")));
    a.membership.onFrame(
        a.network.session(b.id()).orElseThrow(),
        Session.TrafficClass.CONTROL,
        Unpooled.wrappedBuffer(MemberFrameCodec.write(late)));
    nodes.awaitHandled(a);
    assertEquals(Map.of(), a.membership.values(gone.id()));
  }

  @Test
  @Tag("C-53")
  void onlyOtherMemberGetsAPingInPlaceOfTheIndirectProbe() {
    NodeId other = form(1).getFirst().id();
    var loop = new MembershipEventLoop("a");
    var pings = new AtomicInteger();
    var pingsAtSuspicion = new CompletableFuture<Integer>();
    var suspicions = new LocalSuspicions();
    suspicions.listen(_ -> pingsAtSuspicion.complete(pings.get()));
    var failedProbes =
        new FailedProbeTracker(
            loop, Duration.ofMillis(1), Duration.ZERO, _ -> pings.incrementAndGet(), suspicions);
    loop.execute(() -> {
      failedProbes.add(other);
      failedProbes.unanswered(other);
    });
    int sent = pingsAtSuspicion.join();
    loop.end();
    assertEquals(3, sent, "two unanswered pings, and the one that goes with the suspicion");
  }

  @Test
  void errorOfATaskIsLogged() {
    var loop = new MembershipEventLoop("a");
    for (Module other : ModuleLayer.boot().modules()) {
      SwimTest.class.getModule().addReads(other); // its descriptor names only SLF4J
    }
    var logger = (Logger) LoggerFactory.getLogger("dev.talma.cluster");
    var lines = new ConcurrentLinkedQueue<String>();
    var appender =
        new AppenderBase<ILoggingEvent>() {
          @Override
          protected void append(ILoggingEvent event) {
            lines.add(event.getMessage());
          }
        };
    appender.start();
    logger.setLevel(Level.ERROR);
    logger.addAppender(appender);
    try {
      loop.execute(() -> {
        throw new StackOverflowError();
      });
      Await.until(
          "the line", () -> lines.toString().contains("A task of the membership has failed"));
    } finally {
      loop.end();
      logger.detachAppender(appender);
      logger.setLevel(null);
    }
  }
}
