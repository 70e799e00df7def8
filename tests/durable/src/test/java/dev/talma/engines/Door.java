package dev.talma.engines;

import dev.talma.cluster.ClusterSettings;
import dev.talma.postgres.FreePort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/// A proxy at the advertised address of a node, which a test can shut.
final class Door implements AutoCloseable {
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final int behind = FreePort.find();
  private final List<Socket> sockets = new ArrayList<>();
  private boolean isShut;

  Door() throws IOException {
    Thread.startVirtualThread(
        () -> {
          while (!server.isClosed()) {
            try {
              admit(server.accept());
            } catch (IOException _) {
              // the door or its node is closed
            }
          }
        });
  }

  ClusterSettings before(ClusterSettings node) {
    return node.withBind("127.0.0.1", behind).withAdvertised("127.0.0.1", server.getLocalPort());
  }

  private synchronized void admit(Socket outer) throws IOException {
    if (isShut) {
      outer.close();
      return;
    }
    sockets.add(outer);
    Socket inner = new Socket(server.getInetAddress(), behind);
    Thread.startVirtualThread(() -> pass(outer, inner));
    Thread.startVirtualThread(() -> pass(inner, outer));
  }

  private static void pass(Socket from, Socket to) {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException _) {
      // one side has closed
    }
  }

  synchronized void shut() throws IOException {
    isShut = true;
    for (Socket each : sockets) {
      each.close();
    }
  }

  synchronized void open() {
    isShut = false;
  }

  @Override
  public void close() throws IOException {
    server.close();
    shut();
  }
}
