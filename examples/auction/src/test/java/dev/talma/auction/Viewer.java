package dev.talma.auction;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import tools.jackson.databind.json.JsonMapper;

/// A plain client that keeps the last view of a lot, and reconnects as the page does.
final class Viewer implements AutoCloseable {
  private static final JsonMapper JSON = new JsonMapper();

  final String lot;
  private final URI uri;
  private final Thread thread = Thread.ofVirtual().unstarted(this::run);
  private volatile CountDownLatch awake = new CountDownLatch(0);
  private volatile String last = "";

  Viewer(Balancer balancer, String lot, int number) {
    this.lot = lot;
    this.uri = balancer.uri("/lots/" + lot + "/views?user=Viewer+" + number);
    thread.start();
  }

  /// {@return the last view of the current connection}
  Optional<Lot.View> view() {
    return Optional.of(last)
        .filter(it -> !it.isEmpty())
        .map(it -> JSON.readValue(it, Lot.View.class));
  }

  void stall() {
    awake = new CountDownLatch(1);
  }

  void resume() {
    awake.countDown();
  }

  private void run() {
    while (!thread.isInterrupted()) {
      try (var socket = new Socket(uri.getHost(), uri.getPort())) {
        socket
            .getOutputStream()
            .write(
                ("GET " + uri.getPath() + "?" + uri.getQuery() + " HTTP/1.0\r\n\r\n")
                    .getBytes(UTF_8));
        read(new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)));
      } catch (IOException _) {
        // connects again
      } catch (InterruptedException _) {
        return;
      }
      last = "";
      LockSupport.parkNanos(500_000_000);
    }
  }

  private void read(BufferedReader in) throws IOException, InterruptedException {
    String data = "";
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      if (line.startsWith("data:")) {
        data = line.substring("data:".length());
      } else if (line.isEmpty()) {
        last = data;
      }
      awake.await();
    }
  }

  /// The interrupt of a virtual thread closes its socket.
  @Override
  public void close() {
    thread.interrupt();
  }
}
