package dev.talma.cluster.internal.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.transport.Ears.Heard;
import dev.talma.cluster.internal.transport.Session.TrafficClass;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/// Tests peers that do not follow the protocol, belong to another cluster, or do not answer.
@Tag("long")
final class HostilePeersTest {
  private final Nodes nodes = new Nodes();

  @AfterEach
  void close() {
    nodes.close();
  }

  private static RawPeer raw(Nodes.Node node) throws Exception {
    return new RawPeer(node.network().address());
  }

  private static void counted(Nodes.Node node, HandshakeRejection kind) {
    Nodes.until("counted: " + kind, () -> node.network().acceptor().refused().containsKey(kind));
  }

  @Test
  void nodeOfForeignClusterIsRefusedWithReason() throws Exception {
    var a = nodes.start("a");
    try (var raw = raw(a)) {
      raw.sayHello(RawPeer.hello("another", new NodeId("x", "1")));
      raw.readMagic();
      var answer = raw.read();
      assertEquals(WireFormat.REFUSED, answer.type());
      assertEquals(HandshakeRejection.FOREIGN_CLUSTER.code(), answer.payload()[0]);
      assertEquals(
          a.id() + " belongs to the cluster \"test\" and x#1 to \"another\"", answer.sentence());
      assertTrue(raw.isClosedByPeer());
    }
    counted(a, HandshakeRejection.FOREIGN_CLUSTER);
    var b = nodes.start("b", NetworkSettings.of(new Address("127.0.0.1", 0), "other"));
    var e = assertThrows(ExecutionException.class, () -> b.connect(a));
    assertTrue(e.getCause().getMessage().contains("belongs to the cluster"), e.getMessage());
  }

  @Test
  void nodeThatLeavesDuringItsHandshakeCausesNoWarning() throws Exception {
    var a = nodes.start("a");
    Module own = HostilePeersTest.class.getModule(); // its descriptor names only SLF4J
    for (Module other : ModuleLayer.boot().modules()) {
      own.addReads(other);
    }
    var log = (Logger) LoggerFactory.getLogger("dev.talma.cluster.network");
    var warnings = new ListAppender<ILoggingEvent>();
    warnings.start();
    log.setLevel(Level.WARN);
    log.addAppender(warnings);
    try {
      try (var raw = raw(a)) {
        raw.sayHello(RawPeer.hello("test", new NodeId("x", "1")));
        raw.readMagic();
      }
      counted(a, HandshakeRejection.BROKEN_OFF);
    } finally {
      log.detachAppender(warnings);
      log.setLevel(null);
    }
    assertEquals(
        List.of(),
        List.copyOf(warnings.list).stream()
            .map(ILoggingEvent::getFormattedMessage)
            .filter(line -> line.contains("broken off"))
            .toList());
  }

  @Test
  void nodeWithAnotherVersionIsRefused() throws Exception {
    var a = nodes.start("a");
    try (var raw = raw(a)) {
      var hello = RawPeer.hello("test", new NodeId("x", "1"));
      raw.sayHello(
          new Hello(new ProtocolVersions(10, 11), "test", hello.node(), hello.address(), 4096));
      raw.readMagic();
      var answer = raw.read();
      assertEquals(HandshakeRejection.VERSION.code(), answer.payload()[0]);
      assertEquals(
          "%s knows the protocol between nodes up to version 9, and x#1 needs at least version 10, so %s is too old for x#1. To upgrade, stop all nodes, then start the new ones. To upgrade without a stop, give all nodes each release in between"
              .formatted(a.id(), a.id()),
          answer.sentence());
    }
  }

  @Test
  void nodeThatConnectsToItselfIsRefused() throws Exception {
    var a = nodes.start("a");
    var e = assertThrows(ExecutionException.class, () -> a.connect(a));
    assertTrue(e.getCause().getMessage().contains("is " + a.id() + " itself"), e.getMessage());
  }

  @Test
  @Tag("C-28")
  void garbageClosesOnlyItsOwnConnection() throws Exception {
    var a = nodes.start("a");
    long seed = Long.getLong("talma.seed", System.nanoTime());
    System.out.println("seed " + seed);
    var random = new Random(seed);
    for (int i = 0; i < 50; i++) {
      byte[] garbage = new byte[1 + random.nextInt(3000)];
      random.nextBytes(garbage);
      try (var raw = raw(a)) {
        int variant = i % 4;
        if (variant == 1) {
          raw.out.writeInt(WireFormat.MAGIC);
        } else if (variant == 2) {
          raw.sayHello(RawPeer.hello("test", new NodeId("x" + i, "1")));
        } else if (variant == 3) {
          raw.joined("x" + i);
          garbage[0] = (byte) (0x80 | garbage[0]);
        }
        raw.out.write(garbage);
        raw.socket.shutdownOutput();
        assertTrue(raw.isClosedByPeer());
      } catch (java.net.SocketException e) {
        // the node may close the connection before all bytes are written
      }
    }
    Nodes.until("no session", () -> a.ears().open() == 0);
    Nodes.until("no handshake", () -> a.network().acceptor().handshakes() == 0);
    var b = nodes.start("b");
    assertEquals(a.id(), b.connect(a).peer());
    assertEquals(List.of(), a.ears().faults);
  }

  @Test
  @Tag("C-31")
  void frameThatIsAnnouncedTooLongEndsSession() throws Exception {
    var a = nodes.start("a");
    try (var raw = raw(a).joined("x")) {
      raw.out.writeInt(1 << 30);
      raw.out.writeByte(WireFormat.MESSAGES);
      String why = a.ears().nextClosed();
      assertTrue(why.contains("a frame of 1073741824 bytes, where 1048576 is the limit"), why);
      assertTrue(raw.isClosedByPeer());
    }
    try (var raw = raw(a).joined("x")) {
      raw.send(WireFormat.LONG, new byte[] {127, 0, 0, 0});
      String why = a.ears().nextClosed();
      assertTrue(why.contains("a long frame of 2130706432 bytes, where 4194304 is"), why);
    }
  }

  @Test
  void confirmationOfFramesThatWereNotSentEndsSession() throws Exception {
    var a = nodes.start("a");
    try (var raw = raw(a).joined("x")) {
      raw.send(WireFormat.CONFIRM, new byte[] {0, 0, 0, 1});
      String why = a.ears().nextClosed();
      assertTrue(why.contains("a confirmation of 1 frames, where 0 were sent"), why);
    }
  }

  @Test
  void controlFrameIsSentBetweenPiecesOfLongFrame() throws Exception {
    var a = nodes.start("a");
    try (var raw = raw(a).joined("x")) {
      Session session = a.ears().next(Heard.Opened.class).session();
      session.offer(TrafficClass.MESSAGES, new TestFrame(new byte[4 << 20]));
      assertEquals(WireFormat.LONG, raw.read().type());
      session.offer(TrafficClass.CONTROL, TestFrame.of("urgent"));
      int bytes = 0;
      for (var got = raw.read(); got.type() != WireFormat.CONTROL; got = raw.read()) {
        bytes += got.payload().length;
      }
      assertTrue(bytes < 4 << 20, "the control frame came last");
    }
  }

  @Test
  void resetEndsSessionAtOnce() throws Exception {
    var a = nodes.start("a");
    try (var raw = raw(a).joined("x")) {
      raw.reset();
      String why = a.ears().nextClosed();
      assertTrue(why.startsWith("the connection was lost"), why);
    }
  }

  @Test
  void silentPeerIsDisconnected() throws Exception {
    var a = nodes.start("a", Nodes.hasty());
    try (var raw = raw(a).joined("x")) {
      assertEquals(WireFormat.PING, raw.read().type());
      String why = a.ears().nextClosed();
      assertTrue(why.startsWith("the peer has sent nothing for"), why);
      assertTrue(raw.isClosedByPeer());
    }
  }

  /// The session of the peer "y" has heartbeats. It ends while the probed session stays.
  @Test
  @Tag("C-54")
  void probedSessionIsCheckedOnlyAfterFrameWithoutAnswer() throws Exception {
    var a = nodes.start("a", Nodes.hasty());
    try (var probed = raw(a).joined("x")) {
      Session session = a.ears().next(Heard.Opened.class).session();
      session.probed(true);
      session.offer(TrafficClass.CONTROL, new ControlReplyFrame(new byte[1]));
      try (var other = raw(nodes.start("b", Nodes.hasty())).joined("y")) {
        assertTrue(other.isClosedByPeer());
      }
      assertTrue(session.isOpen());
      session.offer(TrafficClass.CONTROL, new ControlFrame(new byte[1]));
      assertTrue(probed.isClosedByPeer());
    }
  }

  @Test
  @Tag("C-31")
  void peerThatReadsNothingIsDisconnected() throws Exception {
    var a = nodes.start("a", Nodes.hasty());
    try (var raw = raw(a).joined("x")) {
      Session session = a.ears().next(Heard.Opened.class).session();
      List<TestFrame> frames = new ArrayList<>();
      for (int i = 0; i < 12; i++) {
        frames.add(new TestFrame(new byte[4 << 20]));
        session.offer(TrafficClass.MESSAGES, frames.getLast());
      }
      var talker =
          Thread.ofVirtual()
              .start(() -> {
                try {
                  while (session.isOpen()) {
                    raw.send(WireFormat.PONG, new byte[0]);
                    java.util.concurrent.locks.LockSupport.parkNanos(50_000_000);
                  }
                } catch (java.io.IOException e) {
                  // the connection was closed
                }
              });
      String why = a.ears().nextClosed();
      assertTrue(why.startsWith("the peer has read nothing for"), why);
      talker.join();
      assertEquals(1, frames.getLast().lost.get());
      assertTrue(frames.stream().allMatch(frame -> frame.lost.get() <= 1));
    }
  }

  @Test
  void peerThatAnswersPingsStaysConnected() throws Exception {
    var a = nodes.start("a", Nodes.hasty());
    var b =
        nodes.start(
            "b",
            Nodes.with(
                new NetworkSettings.Times(
                    java.time.Duration.ofMinutes(1),
                    java.time.Duration.ofMinutes(10),
                    java.time.Duration.ofSeconds(2),
                    java.time.Duration.ofSeconds(2))));
    Session session = a.connect(b); // b sends no pings, but answers them
    try (var raw = raw(a).joined("x")) {
      assertEquals(WireFormat.PING, raw.read().type());
      a.ears().nextClosed(); // the session with x ends, because x answers no pings
    }
    assertTrue(session.isOpen());
    assertEquals(List.of(), a.ears().faults);
  }

  @Test
  @Tag("C-31")
  void handshakeThatDragsOnIsEnded() throws Exception {
    var a = nodes.start("a", Nodes.hasty());
    byte[] hello = RawPeer.hello("test", new NodeId("x", "1")).frame();
    try (var raw = raw(a);
        var mute = raw(a)) {
      raw.out.writeInt(WireFormat.MAGIC);
      raw.out.write(hello, 0, hello.length - 1);
      Nodes.until("two inside", () -> a.network().acceptor().handshakes() == 2);
      assertTrue(raw.isClosedByPeer());
      assertTrue(mute.isClosedByPeer());
    }
    assertEquals(2, a.network().acceptor().refused().get(HandshakeRejection.LATE));
    assertEquals(0, a.network().acceptor().handshakes());
  }

  @Test
  @Tag("C-31")
  void tooManyOpenHandshakesAreRefused() throws Exception {
    var a = nodes.start("a");
    List<RawPeer> crowd = new ArrayList<>();
    try {
      for (int i = 0; i < 128; i++) {
        crowd.add(raw(a));
      }
      Nodes.until("a crowd", () -> a.network().acceptor().handshakes() == 128);
      try (var late = raw(a)) {
        late.readMagic();
        assertEquals("too many connections are in their handshake", late.read().sentence());
      }
    } finally {
      for (RawPeer peer : crowd) {
        peer.close();
      }
    }
    Nodes.until("no handshake is open", () -> a.network().acceptor().handshakes() == 0);
    assertEquals(a.id(), nodes.start("b").connect(a).peer());
  }

  @Test
  void connectToServerOfAnotherProtocolFailsWithReason() throws Exception {
    var a = nodes.start("a", Nodes.hasty());
    try (var server = new ServerSocket(0, 10, java.net.InetAddress.getLoopbackAddress())) {
      var address = new Address("127.0.0.1", server.getLocalPort());
      var future = a.network().connect(address);
      try (var accepted = server.accept()) {
        accepted.getOutputStream().write("SSH-2.0-x\r\n".getBytes(StandardCharsets.US_ASCII));
        var e = assertThrows(ExecutionException.class, () -> future.get(20, TimeUnit.SECONDS));
        assertTrue(e.getCause().getMessage().contains("another protocol"), e.getMessage());
      }
      var silent = a.network().connect(address);
      try (var accepted = server.accept()) {
        assertTrue(accepted.isConnected());
        var e = assertThrows(ExecutionException.class, () -> silent.get(20, TimeUnit.SECONDS));
        assertTrue(e.getCause().getMessage().contains("not finished within"), e.getMessage());
      }
    }
  }

  @Test
  void exceptionInListenerClosesItsSession() throws Exception {
    var a = nodes.start("a");
    var failing =
        new SessionListener() {
          final Ears ears = new Ears();

          @Override
          public void onOpened(Session session) {
            ears.onOpened(session);
          }

          @Override
          public void onFrame(
              Session session, TrafficClass trafficClass, io.netty.buffer.ByteBuf frame) {
            throw new IllegalStateException("broken");
          }

          @Override
          public void onClosed(Session session, String why) {
            ears.onClosed(session, why);
          }
        };
    try (var b =
        NettyNetwork.start(Nodes.settings(), new NodeId("b", "1"), _ -> new byte[0], failing)) {
      Session session = a.network().connect(b.address()).get(20, TimeUnit.SECONDS);
      session.offer(TrafficClass.MESSAGES, TestFrame.of("x"));
      assertEquals("internal error", failing.ears.nextClosed());
      assertEquals("the peer has closed: internal error", a.ears().nextClosed());
    }
  }

  @Test
  @Tag("C-30")
  void withoutTlsOnlyLoopbackIsServed() {
    var everywhere = NetworkSettings.of(new Address("0.0.0.0", 0), "test");
    var e = assertThrows(IllegalArgumentException.class, () -> nodes.start("a", everywhere));
    assertTrue(e.getMessage().contains("loopback interface only"), e.getMessage());
    var unnamed =
        new NetworkSettings(
            everywhere.bind(),
            Optional.empty(),
            "test",
            Optional.empty(),
            true,
            everywhere.secret(),
            ProtocolVersions.KNOWN,
            everywhere.limits(),
            everywhere.times());
    var e2 = assertThrows(IllegalArgumentException.class, () -> nodes.start("a", unnamed));
    assertTrue(e2.getMessage().contains("Say which address they reach"), e2.getMessage());
    assertTrue(e2.getMessage().contains("withAdvertised(host, port)"), e2.getMessage());
  }
}
