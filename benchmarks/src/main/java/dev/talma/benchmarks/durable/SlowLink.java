package dev.talma.benchmarks.durable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Passes connections on to a port of this machine, and delays the bytes in one direction. So each
/// round trip takes that much longer.
final class SlowLink implements AutoCloseable {
  private final InetAddress loopback = InetAddress.getLoopbackAddress();
  private final ServerSocket listener = new ServerSocket(0, 0, loopback);
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
  private final Duration delay;

  SlowLink(int target, Duration delay) throws IOException {
    this.delay = delay;
    inBackground(
        () -> {
          while (true) {
            connect(listener.accept(), new Socket(loopback, target));
          }
        });
  }

  int port() {
    return listener.getLocalPort();
  }

  private void connect(Socket client, Socket server) throws IOException {
    client.setTcpNoDelay(true);
    server.setTcpNoDelay(true);
    inBackground(
        () -> {
          try (client;
              server) {
            server.getInputStream().transferTo(client.getOutputStream());
          }
        });
    inBackground(
        () -> {
          byte[] buffer = new byte[1 << 16];
          var in = client.getInputStream();
          for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            byte[] bytes = Arrays.copyOf(buffer, count);
            later(() -> server.getOutputStream().write(bytes));
          }
          later(server::close);
        });
  }

  private void later(Transfer transfer) {
    if (!clock.isShutdown()) {
      var _ = clock.schedule(transfer::runUntilClosed, delay.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  private static void inBackground(Transfer transfer) {
    Thread.ofPlatform().daemon().start(transfer::runUntilClosed);
  }

  private interface Transfer {
    void run() throws IOException;

    default void runUntilClosed() {
      try {
        run();
      } catch (IOException _) {
        // a socket is closed; the driver reports that if it still needs the connection
      }
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    clock.close();
  }
}
