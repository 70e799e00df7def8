package dev.talma.cluster.internal.transport;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

/// Tests that a program can use the port of a closed network at once.
final class PortTest {
  @Test
  void portIsFreeWhenCloseReturns() throws Exception {
    NetworkSettings settings = Nodes.withFreePort();
    try (var nodes = new Nodes()) {
      nodes.start("keeps-the-threads");
      for (int round = 0; round < 200; round++) {
        var network = nodes.start("a", settings).network();
        int port = network.address().port();
        network.close();
        assertDoesNotThrow(
            () -> new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close(),
            "round " + round);
      }
    }
  }
}
