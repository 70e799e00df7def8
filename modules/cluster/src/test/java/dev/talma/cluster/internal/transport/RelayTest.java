package dev.talma.cluster.internal.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.Certificates;
import dev.talma.cluster.Tls;
import dev.talma.cluster.internal.transport.Ears.Heard;
import dev.talma.cluster.internal.transport.NetworkSettings.Times;
import dev.talma.cluster.internal.transport.Session.Offer;
import dev.talma.cluster.internal.transport.Session.TrafficClass;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests sessions between two nodes whose connection goes through a third node.
@Tag("long")
@Timeout(60)
final class RelayTest {
  private static final String[] NAMES = {"a", "b", "relay"};

  @TempDir static Path folder;
  private static List<Tls> certificates;
  private static Tls stranger;

  private final Nodes nodes = new Nodes();

  @BeforeAll
  static void certificates() throws IOException {
    certificates =
        Certificates.create(
            folder.resolve("ours"),
            List.of(
                Certificates.Node.parse("a"),
                Certificates.Node.parse("b"),
                Certificates.Node.parse("relay")));
    stranger =
        Certificates.create(folder.resolve("theirs"), List.of(Certificates.Node.parse("x")))
            .getFirst();
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  private Nodes.Node start(int node, boolean tls) throws IOException {
    return nodes.start(
        NAMES[node],
        tls ? Nodes.with(certificates.get(node).verifyingHostNames()) : Nodes.settings());
  }

  private static Session connect(Nodes.Node from, Nodes.Node to, Nodes.Node relay)
      throws Exception {
    return from.network()
        .connect(to.network().address(), relay.network().address())
        .get(20, TimeUnit.SECONDS);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void framesOfAllLengthsArriveThroughRelay(boolean tls) throws Exception {
    var a = start(0, tls);
    var b = start(1, tls);
    var relay = start(2, tls);
    relay.ears().members.add(b.network().address());
    Session there = connect(a, b, relay);
    Session back = b.ears().next(Heard.Opened.class).session();
    assertTrue(there.isRelayed() && back.isRelayed());
    assertEquals(List.of(b.id(), a.id()), List.of(there.peer(), back.peer()));
    int[] lengths = {0, 1, 16_379, 16_384, 65_531, 1 << 20, 4 << 20, 4 << 20, 4 << 20, 100};
    for (int length : lengths) {
      var frame = new TestFrame(new byte[length]);
      assertEquals(Offer.ACCEPTED, Nodes.offer(there, TrafficClass.MESSAGES, frame, 1L << 40));
      assertEquals(
          Offer.ACCEPTED, Nodes.offer(there, TrafficClass.MESSAGES, TestFrame.of("x"), 1L << 40));
    }
    for (int length : lengths) {
      String text = b.ears().nextText();
      assertTrue(length <= 200 || text.equals(length + " bytes"), text);
      assertEquals("x", b.ears().nextText());
    }
    back.offer(TrafficClass.CONTROL, TestFrame.of("back"));
    assertEquals("back", a.ears().nextText());
    back.close("enough");
    assertEquals("the peer has closed: enough", a.ears().nextClosed());
    assertEquals(List.of(), a.ears().faults);
    assertEquals(List.of(), b.ears().faults);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void directConnectionReplacesRelayedConnection(boolean fromLowerNode) throws Exception {
    var a = start(0, true);
    var b = start(1, true);
    var relay = start(2, true);
    relay.ears().members.add(b.network().address());
    assertTrue(connect(a, b, relay).isRelayed());
    assertTrue(b.ears().next(Heard.Opened.class).session().isRelayed());
    assertTrue(a.connect(b).isRelayed());
    Nodes.Node from = fromLowerNode ? a : b;
    Nodes.Node to = fromLowerNode ? b : a;
    Session direct =
        from.network().connectDirectly(to.network().address()).get(20, TimeUnit.SECONDS);
    assertFalse(direct.isRelayed());
    assertFalse(b.ears().next(Heard.Opened.class).session().isRelayed());
    assertFalse(connect(a, b, relay).isRelayed());
    assertEquals(List.of(), a.ears().faults);
    assertEquals(List.of(), b.ears().faults);
  }

  /// Begins a direct handshake in the name of a node, as over a link on which the answers are lost.
  private static RawPeer unanswered(Nodes.Node from, Nodes.Node to) throws IOException {
    var raw = new RawPeer(to.network().address());
    assertEquals(to.id(), raw.greet(RawPeer.hello("test", from.id())).node());
    return raw;
  }

  @Test
  @Tag("C-24")
  void directConnectionThatWorksOneWayLeavesRelayedSessionOpen() throws Exception {
    var a = start(0, false);
    var b = start(1, false);
    var relay = start(2, false);
    relay.ears().members.add(b.network().address());
    Session relayed = connect(a, b, relay);
    unanswered(b, a).close();
    Nodes.until("the handshake has ended", () -> a.network().acceptor().handshakes() == 0);
    assertEquals(Offer.ACCEPTED, relayed.offer(TrafficClass.MESSAGES, TestFrame.of("still there")));
    var _ = b.ears().next(Heard.Opened.class);
    assertEquals("still there", b.ears().nextText());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("C-24")
  void directConnectionThatWorksOneWayDoesNotHoldUpRelayedSession(boolean fromLowerNode)
      throws Exception {
    Times usual = NetworkSettings.TIMES;
    var patient =
        new Times(usual.heartbeat(), usual.silence(), usual.connect(), Duration.ofHours(1));
    var a = nodes.start("a", Nodes.with(patient));
    var b = start(1, false);
    var relay = start(2, false);
    relay.ears().members.addAll(List.of(a.network().address(), b.network().address()));
    try (var _ = unanswered(b, a)) {
      Session session = fromLowerNode ? connect(a, b, relay) : connect(b, a, relay);
      assertTrue(session.isRelayed());
    }
  }

  @Test
  void sessionEndsWithItsRelay() throws Exception {
    var a = start(0, false);
    var b = start(1, false);
    var relay = start(2, false);
    relay.ears().members.add(b.network().address());
    Session _ = connect(a, b, relay);
    relay.network().close();
    String _ = a.ears().nextClosed();
    String _ = b.ears().nextClosed();
  }

  @Test
  void connectionToAddressOfNoMemberIsRefused() throws Exception {
    var a = start(0, true);
    var b = start(1, true);
    var relay = start(2, true);
    String why = failure(a, b, relay);
    assertTrue(why.contains("refused (not forwarded): " + a.id() + " asks for"), why);
    assertTrue(why.contains("not both of them are members"), why);
    Await.until(
        "the refusal is counted",
        () -> relay.network().acceptor().refused().containsKey(HandshakeRejection.NOT_FORWARDED));
  }

  @Test
  void nodeWithForeignCertificateGetsNoRelay() throws Exception {
    var foreign = nodes.start("x", Nodes.with(stranger));
    var b = start(1, true);
    var relay = start(2, true);
    relay.ears().members.add(b.network().address());
    assertTrue(failure(foreign, b, relay).contains("TLS failed"));
  }

  @Test
  void certificateOfNodeBehindRelayIsChecked() throws Exception {
    var a = start(0, true);
    var foreign = nodes.start("x", Nodes.with(stranger));
    var relay = start(2, true);
    relay.ears().members.add(foreign.network().address());
    String why = failure(a, foreign, relay);
    assertTrue(why.contains("TLS failed: Path does not chain with"), why);
  }

  private static String failure(Nodes.Node from, Nodes.Node to, Nodes.Node relay) {
    var e = assertThrows(ExecutionException.class, () -> connect(from, to, relay));
    return String.valueOf(e.getCause().getMessage());
  }
}
