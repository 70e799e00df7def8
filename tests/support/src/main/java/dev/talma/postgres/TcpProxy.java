package dev.talma.postgres;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// Passes connections on to a port of the loopback address, and can delay, silence or refuse them.
public final class TcpProxy implements AutoCloseable {
  private final ServerSocket listener = new ServerSocket();
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
  private final List<Socket> sockets = new ArrayList<>();
  private final AtomicInteger generation = new AtomicInteger();
  private final int target;
  private boolean isShut;

  /// Starts a proxy without a delay.
  public TcpProxy(int target) throws IOException {
    this(target, Duration.ZERO);
  }

  /// Starts a proxy with which each round trip takes so much longer.
  public TcpProxy(int target, Duration delay) throws IOException {
    this.target = target;
    if (delay.isZero()) {
      listener.setReceiveBufferSize(16 * 1024); // so a silent connection soon blocks its writer
    }
    listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    inBackground(() -> {
      while (!listener.isClosed()) {
        untilClosed(() -> admit(listener.accept(), delay));
      }
    });
  }

  private synchronized void admit(Socket outer, Duration delay) throws IOException {
    if (isShut) {
      outer.close();
      return;
    }
    sockets.add(outer);
    Socket inner = new Socket(listener.getInetAddress(), target);
    sockets.add(inner);
    int own = generation.get();
    inBackground(() -> pass(outer, inner, delay, own));
    inBackground(() -> pass(inner, outer, Duration.ZERO, own));
  }

  private void pass(Socket from, Socket to, Duration delay, int own) throws IOException {
    byte[] buffer = new byte[1 << 16];
    try {
      to.setTcpNoDelay(true);
      for (int n; (n = from.getInputStream().read(buffer)) > 0 && own == generation.get(); ) {
        byte[] bytes = Arrays.copyOf(buffer, n);
        after(delay, () -> to.getOutputStream().write(bytes));
      }
    } finally {
      if (own == generation.get()) {
        after(delay, to::close);
      }
    }
  }

  private void after(Duration delay, Transfer transfer) throws IOException {
    if (delay.isZero()) {
      transfer.run();
    } else {
      schedule(delay, transfer);
    }
  }

  private synchronized void schedule(Duration delay, Transfer transfer) {
    if (!isShut) {
      var _ = clock.schedule(() -> untilClosed(transfer), delay.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  private interface Transfer {
    void run() throws IOException;
  }

  private static void inBackground(Transfer transfer) {
    Thread.ofPlatform().daemon().start(() -> untilClosed(transfer));
  }

  private static void untilClosed(Transfer transfer) {
    try {
      transfer.run();
    } catch (IOException _) {
      // one side has closed
    }
  }

  /// {@return the port for clients}
  public int port() {
    return listener.getLocalPort();
  }

  /// {@return the port of the server}
  public int target() {
    return target;
  }

  /// The present connections stay open, and pass nothing on, as after a failover. New ones work.
  public void silence() {
    generation.incrementAndGet();
  }

  /// Closes all connections, and each new one until [#open()].
  public synchronized void shut() throws IOException {
    isShut = true;
    for (Socket each : sockets) {
      each.close();
    }
  }

  /// Ends [#shut()].
  public synchronized void open() {
    isShut = false;
  }

  @Override
  public void close() throws IOException {
    listener.close();
    shut();
    clock.close();
  }
}
