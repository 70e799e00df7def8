package dev.talma.cluster.internal.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each file of a secret stands for the home folder of one account.
class AccountSecretTest {
  @TempDir Path folder;

  private final Nodes nodes = new Nodes();

  @AfterEach
  void close() {
    nodes.close();
  }

  private Nodes.Node start(String name, String account, boolean demands) throws IOException {
    NetworkSettings usual = Nodes.settings();
    return nodes.start(
        name,
        new NetworkSettings(
            usual.bind(),
            usual.advertised(),
            usual.cluster(),
            usual.tls(),
            !demands,
            new AccountSecret(Optional.of(folder.resolve(account)), demands),
            usual.versions(),
            usual.limits(),
            usual.times()));
  }

  /// The lower name leads the handshake, so both orders of the names are tried.
  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  @Tag("C-81")
  void nodesConnectUnlessOneDemandsASecretThatTheOtherLacks(
      boolean openerDemands, boolean acceptorDemands) throws Exception {
    Nodes.Node acceptor = start("m", "ada", acceptorDemands);
    for (String name : new String[] {"a", "z"}) {
      assertEquals(acceptor.id(), start(name, "ada", openerDemands).connect(acceptor).peer());

      Nodes.Node stranger = start(name + "-stranger", "bob", openerDemands);
      if (openerDemands || acceptorDemands) {
        var refused = assertThrows(ExecutionException.class, () -> stranger.connect(acceptor));
        assertTrue(refused.getMessage().contains("different accounts"), refused.getMessage());
      } else {
        assertEquals(acceptor.id(), stranger.connect(acceptor).peer());
      }
    }
  }

  @Test
  @Tag("C-81")
  void peerGetsNothingBeforeItsOwnProof() throws IOException {
    Address node = nodes.start("m").network().address();
    Hello asking = RawPeer.hello("test", new NodeId("z", "raw")).withChallenge(true);
    try (var raw = new RawPeer(node)) {
      raw.sayHello(asking);
      raw.sayHeard();
      raw.readMagic();
      assertEquals(WireFormat.HELLO, raw.read().type());
      assertEquals(WireFormat.REFUSED, raw.read().type());
    }
  }

  @Test
  void proofOfAnEarlierConnectionIsRefused() throws IOException {
    Address node = nodes.start("m").network().address();
    Hello own = RawPeer.hello("test", new NodeId("z", "raw"));
    try (var first = new RawPeer(node);
        var second = new RawPeer(node)) {
      byte[] earlier = AccountSecret.ofJvm().proof(true, own, first.greet(own));
      second.sayHello(own);
      second.readMagic();
      assertTrue(Hello.read(Unpooled.wrappedBuffer(second.read().payload())).demandsProof());
      second.send(WireFormat.PROOF, earlier);
      assertEquals(HandshakeRejection.SECRET.code(), second.read().payload()[0]);
    }
  }

  @Test
  void nodeThatIsTooOldForAChallengeIsRejectedForItsVersion() throws IOException {
    try (var raw = new RawPeer(nodes.start("m").network().address())) {
      raw.sayHello(
          new Hello(
              new ProtocolVersions(5, 6),
              "test",
              new NodeId("old", "1"),
              new Address("127.0.0.1", 1),
              4096));
      raw.readMagic();
      String refusal = raw.read().sentence();
      assertTrue(refusal.contains("old#1 is too old"), refusal);
    }
  }

  @Test
  @Tag("C-81")
  void fileIsPrivateAndOnlyANodeThatDemandsTheSecretNeedsIt() throws IOException {
    var _ = start("a", "ada", true);
    Path file = folder.resolve("ada");
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));

    var _ = start("b", "bob", false);
    assertFalse(Files.exists(folder.resolve("bob")));

    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    String open = assertThrows(IOException.class, () -> start("d", "ada", true)).getMessage();
    assertTrue(open.contains("other accounts have rights on it"), open);
  }

  @Test
  @Tag("C-81")
  void nodesWithoutAHomeFolderConnectOnlyWithinTheirJvm() throws Exception {
    Nodes.Node homeless = start("m", "missing/secret", true);
    assertEquals(homeless.id(), start("a", "missing/secret", true).connect(homeless).peer());

    Nodes.Node other = start("z", "ada", true);
    for (Executable connection :
        List.<Executable>of(() -> other.connect(homeless), () -> homeless.connect(other))) {
      String cause = assertThrows(ExecutionException.class, connection).getMessage();
      assertTrue(cause.contains("cannot create ~/.talma-secret"), cause);
    }
  }
}
