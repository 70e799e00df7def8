package dev.talma.postgres;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/// Finds free ports for servers in tests.
public final class FreePort {
  private static final int LOWEST = 10_000;
  private static final int HIGHEST = 30_000;

  private FreePort() {}

  /// {@return a free port of the loopback interface} The port is so low that the operating system
  /// never uses it for an outgoing connection. So the port is still free when the server starts.
  ///
  /// @throws IOException if the loopback interface cannot be used
  public static int find() throws IOException {
    while (true) {
      int port = ThreadLocalRandom.current().nextInt(LOWEST, HIGHEST);
      try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        return port;
      } catch (BindException inUse) {
        // tries another port
      }
    }
  }
}
