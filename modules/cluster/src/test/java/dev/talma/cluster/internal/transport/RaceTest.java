package dev.talma.cluster.internal.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.transport.Ears.Heard;
import dev.talma.cluster.internal.transport.Session.Offer;
import dev.talma.cluster.internal.transport.Session.TrafficClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests events that happen at the same time.
@Tag("long")
final class RaceTest {
  private final Nodes nodes = new Nodes();
  private final long seed = Long.getLong("talma.seed", System.nanoTime());
  private final Random random = new Random(seed);

  @AfterEach
  void close() {
    nodes.close();
  }

  @Test
  void bothSidesConnectAtOnceAndGetSameSession() throws Exception {
    System.out.println("seed " + seed);
    var a = nodes.start("a");
    var b = nodes.start("b");
    for (int round = 0; round < 300; round++) {
      List<CompletableFuture<Session>> there = new ArrayList<>();
      List<CompletableFuture<Session>> back = new ArrayList<>();
      for (int i = 0; i < 1 + random.nextInt(2); i++) {
        there.add(a.network().connect(b.network().address()));
        Thread.yield();
        back.add(b.network().connect(a.network().address()));
      }
      for (var future : there) {
        assertEquals(b.id(), future.get(20, TimeUnit.SECONDS).peer(), "round " + round);
      }
      for (var future : back) {
        assertEquals(a.id(), future.get(20, TimeUnit.SECONDS).peer(), "round " + round);
      }
      // Both sides have the same connection: a frame that one side sends arrives on the other side.
      Session mine = a.network().session(b.id()).orElseThrow();
      assertEquals(
          Offer.ACCEPTED, mine.offer(TrafficClass.MESSAGES, TestFrame.of("round " + round)));
      Heard.Received got = b.ears().next(Heard.Received.class);
      assertEquals("round " + round, got.text());
      got.session().close("next");
      Nodes.until(
          "both closed, round " + round, () -> a.ears().open() == 0 && b.ears().open() == 0);
      Nodes.until(
          "no handshake left",
          () -> a.network().acceptor().handshakes() + b.network().acceptor().handshakes() == 0);
    }
    assertEquals(List.of(), a.ears().faults);
    assertEquals(List.of(), b.ears().faults);
  }

  @Test
  void eightNodesThatConnectAtOnceFormFullMesh() throws Exception {
    List<Nodes.Node> all = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      all.add(nodes.start("n" + i));
    }
    List<CompletableFuture<Session>> futures = new ArrayList<>();
    for (Nodes.Node from : all) {
      for (Nodes.Node to : all) {
        if (from != to) {
          futures.add(from.network().connect(to.network().address()));
        }
      }
    }
    for (var future : futures) {
      assertTrue(future.get(20, TimeUnit.SECONDS).isOpen());
    }
    for (Nodes.Node node : all) {
      Nodes.until("seven sessions are open", () -> node.ears().open() == 7);
      assertEquals(List.of(), node.ears().faults);
    }
  }

  @Test
  void nodeWithHigherNameReplacesOldSessionByNewConnection() throws Exception {
    var z = nodes.start("z");
    try (var first = new RawPeer(z.network().address()).joined("a")) {
      Session old = z.ears().next(Heard.Opened.class).session();
      try (var second = new RawPeer(z.network().address()).joined("a")) {
        assertEquals("a newer connection of the peer has replaced it", z.ears().nextClosed());
        Session fresh = z.ears().next(Heard.Opened.class).session();
        assertNotSame(old, fresh);
        assertTrue(first.isClosedByPeer());
        second.send(WireFormat.MESSAGES, "hi".getBytes(java.nio.charset.StandardCharsets.UTF_8));
        assertEquals("hi", z.ears().nextText());
      }
    }
    assertEquals(List.of(), z.ears().faults);
  }

  @Test
  void nodeWithLowerNameFindsDeadSessionWhenPeerReconnects() throws Exception {
    var a = nodes.start("a");
    // The first connection of this node is stuck: it reads nothing and sends nothing.
    try (var stuck = new RawPeer(a.network().address()).joined("z")) {
      a.ears().next(Heard.Opened.class);
      try (var again = new RawPeer(a.network().address())) {
        again.greet(RawPeer.hello("test", new NodeId("z", "raw")));
        again.sayHeard();
        assertEquals(HandshakeRejection.BUSY.code(), again.read().payload()[0]);
      }
      assertTrue(a.ears().nextClosed().startsWith("no answer to a ping within"));
      assertTrue(stuck.isClosedByPeer());
    }
    try (var again = new RawPeer(a.network().address()).joined("z")) {
      assertEquals("z", a.ears().next(Heard.Opened.class).session().peer().name());
      assertTrue(again.socket.isConnected());
    }
  }

  @Test
  void newRunOfPeerReplacesItsDeadSession() throws Exception {
    var a = nodes.start("a");
    try (var old = new RawPeer(a.network().address()).joined("x")) {
      a.ears().next(Heard.Opened.class);
      try (var fresh = new RawPeer(a.network().address())) {
        fresh.greet(RawPeer.hello("test", new NodeId("x", "next")));
        fresh.sayHeard();
        assertEquals(WireFormat.OPEN, fresh.read().type());
        var closed = a.ears().next(Heard.Closed.class);
        assertEquals("raw", closed.session().peer().incarnation());
        assertTrue(old.isClosedByPeer());
      }
    }
  }

  @Test
  void senderOfRefusedFrameHearsOfRoomAndOfEndOfSession() throws Exception {
    var tight =
        Nodes.withRoom(
            new NetworkSettings.Room(16, 2 << 20), new NetworkSettings.Room(16, 2 << 20));
    var a = nodes.start("a", tight);
    var b = nodes.start("b", tight);
    Session session = a.connect(b);
    int senders = 6;
    int each = 2000;
    var accepted = new AtomicInteger();
    List<Thread> threads = new ArrayList<>();
    for (int t = 0; t < senders; t++) {
      var builder = t % 2 == 0 ? Thread.ofVirtual() : Thread.ofPlatform();
      threads.add(
          builder.start(() -> {
            for (int i = 0; i < each; i++) {
              if (a.ears().offer(session, TestFrame.of("x")) == Offer.ACCEPTED) {
                accepted.incrementAndGet();
              }
            }
          }));
    }
    for (Thread thread : threads) {
      thread.join();
    }
    assertEquals(senders * each, accepted.get());
    for (int i = 0; i < senders * each; i++) {
      b.ears().nextText();
    }

    try (var raw = new RawPeer(a.network().address()).joined("zz")) {
      Session stuck = a.network().session(new NodeId("zz", "raw")).orElseThrow();
      while (stuck.offer(TrafficClass.MESSAGES, new TestFrame(new byte[1 << 20]))
          == Offer.ACCEPTED) {}
      var waiting = new CompletableFuture<Offer>();
      Thread.ofVirtual()
          .start(() -> waiting.complete(a.ears().offer(stuck, new TestFrame(new byte[1 << 20]))));
      raw.reset();
      assertEquals(Offer.CLOSED, waiting.get(20, TimeUnit.SECONDS));
    }
  }
}
