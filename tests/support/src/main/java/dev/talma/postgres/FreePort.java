package dev.talma.postgres;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/// Finds the ports that a test needs while no socket is bound to them: before a server starts, or
/// after it has closed. Port 0 cannot give such a port, because the operating system may hand a
/// closed port to any other process at once.
public final class FreePort {
  private static final int LOWEST = 10_000;
  private static final int HIGHEST = 30_000;

  /// A UDP socket reserves its number against [#find()] in all JVMs, and leaves the TCP port free.
  private static final List<DatagramSocket> RESERVATIONS = new ArrayList<>();

  private FreePort() {}

  /// {@return a free TCP port of the loopback interface} The port is so low that the operating
  /// system never chooses it for port 0 or for an outgoing connection. No other call returns the
  /// same port while this JVM runs.
  ///
  /// @throws IOException if the loopback interface cannot be used
  public static synchronized int find() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    while (true) {
      int port = ThreadLocalRandom.current().nextInt(LOWEST, HIGHEST);
      try {
        RESERVATIONS.add(new DatagramSocket(port, loopback));
        new ServerSocket(port, 1, loopback).close();
        return port;
      } catch (BindException inUse) {
        // tries another port
      }
    }
  }
}
