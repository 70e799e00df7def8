package dev.talma.cluster.internal.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.Address;
import dev.talma.cluster.Certificates;
import dev.talma.cluster.Tls;
import dev.talma.cluster.internal.transport.Ears.Heard;
import dev.talma.cluster.internal.transport.Session.Offer;
import dev.talma.cluster.internal.transport.Session.TrafficClass;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Tests connections with valid and invalid certificates.
@Tag("long")
final class TlsTest {
  @TempDir static Path folder;
  private static Tls a;
  private static Tls b;
  private static Tls elsewhere;
  private static Tls stranger;

  private final Nodes nodes = new Nodes();

  @BeforeAll
  static void certificates() throws IOException {
    List<Tls> made =
        Certificates.create(
            folder.resolve("ours"),
            List.of(
                Certificates.Node.parse("a"),
                Certificates.Node.parse("b=localhost,127.0.0.1"),
                Certificates.Node.parse("elsewhere=node.example.com,10.1.2.3,fd00::1")));
    a = made.get(0);
    b = made.get(1);
    elsewhere = made.get(2);
    stranger =
        Certificates.create(folder.resolve("theirs"), List.of(Certificates.Node.parse("stranger")))
            .getFirst();
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  private static NetworkSettings with(Tls tls) {
    return Nodes.with(tls);
  }

  private static String failure(Nodes.Node from, Nodes.Node to) {
    var e = assertThrows(ExecutionException.class, () -> from.connect(to));
    return String.valueOf(e.getCause().getMessage());
  }

  @Test
  void nodesWithCertificatesOfSameAuthorityConnect() throws Exception {
    var one = nodes.start("a", with(a.verifyingHostNames()));
    var two = nodes.start("b", with(b.verifyingHostNames()));
    Session there = one.connect(two);
    Session back = two.ears().next(Heard.Opened.class).session();
    int[] lengths = {0, 1, 16_379, 16_384, 65_531, 1 << 20, 4 << 20, 100};
    for (int length : lengths) {
      assertEquals(
          Offer.ACCEPTED,
          Nodes.offer(there, TrafficClass.MESSAGES, new TestFrame(new byte[length]), 1L << 40));
      assertEquals(
          Offer.ACCEPTED, Nodes.offer(there, TrafficClass.MESSAGES, TestFrame.of("x"), 1L << 40));
    }
    for (int length : lengths) {
      String text = two.ears().nextText();
      assertTrue(length <= 200 || text.equals(length + " bytes"), text);
      assertEquals("x", two.ears().nextText());
    }
    back.offer(TrafficClass.CONTROL, TestFrame.of("back"));
    assertEquals("back", one.ears().nextText());
    back.close("enough");
    assertEquals("the peer has closed: enough", one.ears().nextClosed());
    assertEquals("enough", two.ears().nextClosed());
    assertEquals(List.of(), one.ears().faults);
    assertEquals(List.of(), two.ears().faults);
  }

  @Test
  @Tag("C-30")
  void certificateOfAnotherAuthorityIsRefusedInBothDirections() throws Exception {
    var one = nodes.start("a", with(a));
    var foreign = nodes.start("x", with(stranger));
    String out = failure(one, foreign);
    assertTrue(out.contains("TLS failed: Path does not chain with"), out);
    assertTrue(out.contains("not signed by the authority in " + a.authority() + ". Both"), out);
    String in = failure(foreign, one);
    assertTrue(in.contains("TLS failed: Path does not chain with"), in);
    Nodes.until(
        "counted",
        () -> one.network().acceptor().refused().containsKey(HandshakeRejection.TLS_FAILED));
  }

  /// The log and the exception of each side name the file that the other side does not accept.
  @Test
  @Tag("C-30")
  void handshakeErrorTellsWhatToDo() {
    String alert = advice(new SSLHandshakeException("Received fatal alert: certificate_unknown"));
    assertTrue(alert.contains("does not accept the certificate in " + a.certificate()), alert);
    assertTrue(alert.contains("./talma cert"), alert);
    String none = advice(new SSLHandshakeException("Empty client certificate chain"));
    assertTrue(none.contains("has shown no certificate"), none);
    String early = advice(new SSLException(new CertificateNotYetValidException("NotBefore")));
    assertTrue(early.contains("compare the clocks"), early);
    String usage =
        advice(
            new SSLException(
                new CertificateException(
                    "Extended key usage does not permit use for TLS client authentication")));
    assertTrue(usage.contains("both a server and a client"), usage);
  }

  private static String advice(SSLException failure) {
    return TlsAdvice.of(failure, a);
  }

  @Test
  @Tag("C-30")
  void clientWithoutCertificateIsRefused() throws Exception {
    var one = nodes.start("a", with(a));
    var context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {new TrustsAll()}, null);
    Address to = one.network().address();
    try (var socket = (SSLSocket) context.getSocketFactory().createSocket(to.host(), to.port())) {
      socket.setSoTimeout(20_000);
      // in TLS 1.3, this call returns before the server has checked the certificate
      socket.startHandshake();
      assertThrows(
          IOException.class,
          () -> {
            socket.getOutputStream().write(new byte[] {1, 2, 3, 4});
            if (socket.getInputStream().read() < 0) {
              throw new IOException("closed");
            }
          });
    }
    Nodes.until(
        "counted",
        () -> one.network().acceptor().refused().containsKey(HandshakeRejection.TLS_FAILED));
  }

  private static final class TrustsAll implements X509TrustManager {
    @Override
    public void checkClientTrusted(java.security.cert.X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(java.security.cert.X509Certificate[] chain, String type) {}

    @Override
    public java.security.cert.X509Certificate[] getAcceptedIssuers() {
      return new java.security.cert.X509Certificate[0];
    }
  }

  @Test
  void onlyVersion13IsSpoken() throws Exception {
    var one = nodes.start("a", with(a));
    var context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {new TrustsAll()}, null);
    Address to = one.network().address();
    try (var socket = (SSLSocket) context.getSocketFactory().createSocket(to.host(), to.port())) {
      socket.setSoTimeout(20_000);
      socket.setEnabledProtocols(new String[] {"TLSv1.2"});
      assertThrows(IOException.class, socket::startHandshake);
    }
  }

  @Test
  @Tag("C-30")
  void connectionBetweenTlsAndPlainNodeFailsWithReason() throws Exception {
    var safe = nodes.start("a", with(a));
    var plain = nodes.start("p");
    String required = failure(plain, safe);
    assertTrue(required.contains("this node speaks TLS only"), required);
    String spoken = failure(safe, plain);
    assertTrue(spoken.contains("the other side speaks no TLS"), spoken);
    Nodes.until(
        "counted",
        () ->
            safe.network().acceptor().refused().containsKey(HandshakeRejection.TLS_REQUIRED)
                && plain
                    .network()
                    .acceptor()
                    .refused()
                    .containsKey(HandshakeRejection.TLS_NOT_SPOKEN));
    try (var raw = new RawPeer(safe.network().address())) {
      raw.out.write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      assertTrue(raw.isClosedByPeer());
    }
  }

  @Test
  void hostNamesAreVerifiedIfThatIsAskedFor() throws Exception {
    var lenient = nodes.start("a", with(a));
    var strict = nodes.start("s", with(b.verifyingHostNames()));
    var misplaced = nodes.start("m", with(elsewhere));
    assertEquals("m", lenient.connect(misplaced).peer().name());
    String why = failure(strict, misplaced);
    assertTrue(why.contains("127.0.0.1"), why);
    assertTrue(why.contains("does not name the host that was connected to"), why);
  }

  @Test
  void addressOfNameIsVerifiedAgainstThatName() throws Exception {
    Network strict = nodes.start("s", with(b.verifyingHostNames())).network();
    Address ip = nodes.start("m", with(elsewhere)).network().address();
    assertThrows(ExecutionException.class, () -> strict.connectAs(ip, "other.example.com").get());
    assertEquals("m", strict.connectAs(ip, "node.example.com").get().peer().name());
  }

  @Test
  void expiredCertificateIsRefusedByFileAndByPeer() throws Exception {
    var authority = DevelopmentAuthority.in(folder.resolve("ours"));
    var old = Certificates.Node.parse("old");
    authority.sign(old, "-10d", 5);
    Path ca = folder.resolve("ours/authority.pem");
    var e =
        assertThrows(
            IllegalArgumentException.class,
            () -> Tls.pem(authority.certificate("old"), authority.key("old"), ca));
    assertTrue(e.getMessage().contains("old.pem has expired"), e.getMessage());

    // Replace the certificate files of a running node by files with an expired certificate.
    Path moving = folder.resolve("moving");
    Tls renewed = Certificates.create(moving, List.of(Certificates.Node.parse("n"))).getFirst();
    Files.copy(
        authority.certificate("old"), renewed.certificate(), StandardCopyOption.REPLACE_EXISTING);
    Files.copy(authority.key("old"), renewed.key(), StandardCopyOption.REPLACE_EXISTING);
    Files.copy(ca, renewed.authority(), StandardCopyOption.REPLACE_EXISTING);
    var expired = nodes.start("old", with(renewed));
    var one = nodes.start("a", with(a));
    String why = failure(one, expired);
    assertTrue(why.contains("NotAfter"), why);
    assertTrue(why.contains("of the other side, or of its authority, has expired"), why);

    // Then replace the files by files with a valid certificate.
    authority.sign(new Certificates.Node("fresh", List.of()));
    Files.copy(
        folder.resolve("ours/fresh-key.pem"), renewed.key(), StandardCopyOption.REPLACE_EXISTING);
    Files.copy(
        folder.resolve("ours/fresh.pem"),
        renewed.certificate(),
        StandardCopyOption.REPLACE_EXISTING);
    assertEquals("old", one.connect(expired).peer().name());
  }

  @Test
  void filesThatCannotBeUsedAreNamed() throws Exception {
    Path missing = folder.resolve("none.pem");
    assertTrue(
        complaint(missing, a.key(), a.authority())
            .contains("certificate file " + missing + " does not exist"));
    assertTrue(
        complaint(a.certificate(), missing, a.authority())
            .contains("key file " + missing + " does not exist"));
    assertTrue(
        complaint(a.certificate(), a.key(), missing)
            .contains("authority file " + missing + " does not exist"));
    Path text = Files.writeString(folder.resolve("text.pem"), "hello");
    assertTrue(complaint(text, a.key(), a.authority()).contains(text + " holds no certificate"));
    assertTrue(
        complaint(a.certificate(), text, a.authority()).contains(text + " holds no private key"));
    Path huge = Files.writeString(folder.resolve("huge.pem"), "#".repeat((1 << 20) + 1));
    assertTrue(complaint(a.certificate(), a.key(), huge).contains(huge + " has more than"));
    assertEquals(a.key(), Tls.pem(a.certificate(), Path.of(a.key() + " "), a.authority()).key());
    Path dsa =
        Files.writeString(
            folder.resolve("dsa.pem"),
            "-----BEGIN DSA PRIVATE KEY-----\nAAAA\n-----END DSA PRIVATE KEY-----\n");
    assertTrue(complaint(a.certificate(), dsa, a.authority()).contains("openssl pkcs8 -topk8"));
    assertTrue(
        complaint(a.certificate(), b.key(), a.authority())
            .contains("is not that of the certificate"));
    assertTrue(
        complaint(a.certificate(), a.key(), stranger.authority()).contains("was not signed by"));
  }

  private static String complaint(Path certificate, Path key, Path authority) {
    return String.valueOf(
        assertThrows(IllegalArgumentException.class, () -> Tls.pem(certificate, key, authority))
            .getMessage());
  }

  @Test
  void onlyOwnerCanReadKeysAndAuthorityIsKept() throws Exception {
    assertEquals(
        PosixFilePermissions.fromString("rw-------"), Files.getPosixFilePermissions(a.key()));
    assertEquals(
        PosixFilePermissions.fromString("rw-------"),
        Files.getPosixFilePermissions(folder.resolve("ours/authority-key.pem")));
    byte[] before = Files.readAllBytes(a.authority());
    Certificates.main(new String[] {folder.resolve("ours").toString(), "late=localhost"});
    assertEquals(-1, java.util.Arrays.mismatch(before, Files.readAllBytes(a.authority())));
    assertThrows(IllegalArgumentException.class, () -> Certificates.Node.parse("../x"));
    assertThrows(IllegalArgumentException.class, () -> Certificates.Node.parse("x=a b"));
    assertThrows(IllegalArgumentException.class, () -> Certificates.Node.parse("x=a,"));
  }

  @Test
  @Tag("C-8")
  void lostTlsConnectionReportsEveryLostFrame() throws Exception {
    FrameConservationTest.run(with(a));
  }

  @Test
  @Tag("long")
  @DisabledOnOs(OS.WINDOWS)
  void hangingFileStopsNoConnection() throws Exception {
    Path own = Files.copy(a.authority(), folder.resolve("hanging.pem"));
    var slow = nodes.start("slow", with(Tls.pem(a.certificate(), a.key(), own)));
    Files.delete(own);
    assertEquals(0, new ProcessBuilder("mkfifo", own.toString()).start().waitFor());
    try {
      assertEquals("slow", nodes.start("a", with(a)).connect(slow).peer().name());
    } finally {
      Files.write(own, new byte[0]); // returns only if the node waits for this file
    }
  }

  @Test
  void forwarderWithoutRoomReadsOnlyToTheEndOfARecord() {
    var source = new TlsHandlerFactory(a, with(a));
    var reads = new AtomicInteger();
    var counter =
        new ChannelOutboundHandlerAdapter() {
          @Override
          public void read(ChannelHandlerContext context) {
            reads.incrementAndGet();
          }
        };
    var full = new EmbeddedChannel();
    full.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
    var relay = new EmbeddedChannel(counter, source.server(), new TcpProxyHandler(full));
    var sender = new EmbeddedChannel(source.client(new Address("localhost", 1)));
    while (!sender.outboundMessages().isEmpty()) {
      relay.writeInbound(sender.<ByteBuf>readOutbound());
      while (!relay.outboundMessages().isEmpty()) {
        sender.writeInbound(relay.<ByteBuf>readOutbound());
      }
    }
    sender.writeOutbound(Unpooled.wrappedBuffer(new byte[1_000]));
    ByteBuf record = sender.readOutbound();
    reads.set(0);
    relay.writeInbound(record.readRetainedSlice(500));
    assertEquals(1, reads.get());
    relay.writeInbound(record);
    assertEquals(1, reads.get());
    assertEquals(1, full.outboundMessages().size());
    List.of(sender, relay, full).forEach(EmbeddedChannel::finishAndReleaseAll);
  }
}
