package dev.talma.workflows;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// A server on loopback that counts the calls on live connections. It answers after 100 ms, but its
/// first calls wait until the limit is reached.
final class SlowSupplier implements AutoCloseable {
  private final ServerSocketChannel server =
      ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
  private final CompletableFuture<Boolean> full = new CompletableFuture<>();
  private final Set<SocketChannel> live = new HashSet<>();
  private final List<Long> arrivals = new ArrayList<>();
  private int mostAtOnce;

  SlowSupplier() throws IOException {
    Thread.ofPlatform().daemon().start(this::serve);
  }

  static String call(int port) throws IOException {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return "answered " + socket.getInputStream().read();
    }
  }

  private void serve() {
    try {
      while (server.isOpen()) {
        SocketChannel caller = server.accept();
        caller.configureBlocking(false);
        arrive(caller);
        var _ =
            full.thenRunAsync(
                () -> answer(caller),
                CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS));
      }
    } catch (IOException _) {
      // the test has ended
    }
  }

  private synchronized void arrive(SocketChannel caller) {
    arrivals.add(System.nanoTime());
    live.add(caller);
    live.removeIf(SlowSupplier::isDead);
    mostAtOnce = Math.max(mostAtOnce, live.size());
    if (mostAtOnce >= WorkflowNode.AT_ONCE) {
      full.complete(true);
    }
  }

  private static boolean isDead(SocketChannel caller) {
    try {
      return caller.read(ByteBuffer.allocate(1)) < 0;
    } catch (IOException _) {
      return true;
    }
  }

  private synchronized void answer(SocketChannel caller) {
    try (caller) {
      live.remove(caller);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  int port() {
    return server.socket().getLocalPort();
  }

  synchronized int calls() {
    return arrivals.size();
  }

  synchronized int mostAtOnce() {
    return mostAtOnce;
  }

  synchronized int mostWithin(Duration time) {
    return arrivals.stream()
        .mapToInt(first ->
            (int)
                arrivals.stream().filter(it -> it >= first && it - first < time.toNanos()).count())
        .max()
        .orElse(0);
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
