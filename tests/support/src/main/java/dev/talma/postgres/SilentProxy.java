package dev.talma.postgres;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/// A proxy on the loopback address whose connections can fall silent, as after a failover that moves
/// an address. A silent connection stays open, and reads nothing.
public final class SilentProxy implements AutoCloseable {
  private final ServerSocket server = new ServerSocket();
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final AtomicInteger generation = new AtomicInteger();

  /// Starts a proxy.
  ///
  /// @param serverPort the port of a [PostgresServer]
  /// @throws IOException if the proxy gets no port
  public SilentProxy(int serverPort) throws IOException {
    server.setReceiveBufferSize(16 * 1024);
    server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    Thread.startVirtualThread(() -> accept(serverPort));
  }

  private void accept(int serverPort) {
    try {
      while (true) {
        Socket outer = server.accept();
        Socket inner = new Socket(server.getInetAddress(), serverPort);
        sockets.addAll(List.of(outer, inner));
        int own = generation.get();
        Thread.startVirtualThread(() -> pass(outer, inner, own));
        Thread.startVirtualThread(() -> pass(inner, outer, own));
      }
    } catch (IOException _) {
      // the proxy is closed
    }
  }

  private void pass(Socket from, Socket to, int own) {
    byte[] bytes = new byte[8192];
    try {
      to.setTcpNoDelay(true);
      for (int n; (n = from.getInputStream().read(bytes)) > 0 && own == generation.get(); ) {
        to.getOutputStream().write(bytes, 0, n);
      }
    } catch (IOException _) {
      // one side has closed
    }
  }

  /// {@return the port for clients}
  public int port() {
    return server.getLocalPort();
  }

  /// Silences the open connections. New connections work.
  public void silence() {
    generation.incrementAndGet();
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket each : sockets) {
      each.close();
    }
  }
}
