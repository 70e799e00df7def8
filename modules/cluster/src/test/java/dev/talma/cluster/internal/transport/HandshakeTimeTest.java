package dev.talma.cluster.internal.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.cluster.Address;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.Timing;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandshakeTimeTest {
  @ParameterizedTest
  @CsvSource({"PT1S, PT3S, PT1S", "PT3S, PT3S, PT1S", "PT6S, PT6S, PT2S", "PT15S, PT15S, PT4S"})
  void timesGrowWithTheLease(Duration lease, Duration handshake, Duration ping) {
    NetworkSettings.Times times = NetworkSettings.TIMES.forLease(lease);
    assertEquals(handshake, times.handshake());
    assertEquals(ping, times.ping());
    assertEquals(NetworkSettings.TIMES.silence(), times.silence());
  }

  @Test
  @Tag("long")
  void nodeWaitsForASlowPeerUntilTheEndOfALease() throws IOException {
    Timing timing = Timing.lan().withLease(Duration.ofSeconds(8));
    try (Cluster node = Cluster.join(c -> c.withNode("patient").withTiming(timing));
        var slow = new Socket(node.address().host(), node.address().port())) {
      slow.setSoTimeout(4_000);
      assertThrows(SocketTimeoutException.class, () -> slow.getInputStream().read());
      slow.setSoTimeout(30_000);
      assertEquals(-1, slow.getInputStream().read());
    }
  }

  /// The lease exceeds the time limit of a test.
  @Test
  @Tag("long")
  void silentConnectionStaysOpenBesideAFurtherOne() throws IOException {
    try (var silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        var nodes = new Nodes()) {
      var settings = Nodes.with(NetworkSettings.TIMES.forLease(Duration.ofMinutes(10)));
      var attempt =
          nodes
              .start("a", settings)
              .network()
              .connect(new Address("127.0.0.1", silent.getLocalPort()));
      silent.setSoTimeout(30_000);
      try (Socket first = silent.accept();
          Socket _ = silent.accept()) {
        first.setSoTimeout(100);
        assertThrows(SocketTimeoutException.class, () -> first.getInputStream().readAllBytes());
        assertFalse(attempt.isDone());
      }
    }
  }
}
