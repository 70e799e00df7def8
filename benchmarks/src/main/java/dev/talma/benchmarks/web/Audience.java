package dev.talma.benchmarks.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/// Many connections that read Server-Sent Events, on one thread.
final class Audience implements AutoCloseable {
  /// Less than the queue of connections that Tomcat has not accepted yet.
  private static final int BATCH = 50;

  private final Selector selector = Selector.open();
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(4096);
  private final InetSocketAddress server;
  private final byte[] request;

  Audience(int port, String path) throws IOException {
    server = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port);
    request = ("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n").getBytes(UTF_8);
  }

  /// Opens further connections, and waits for their first events.
  void growTo(int size) throws IOException {
    while (selector.keys().size() < size) {
      int batch = Math.min(BATCH, size - selector.keys().size());
      for (int i = 0; i < batch; i++) {
        SocketChannel channel = SocketChannel.open(server);
        channel.write(ByteBuffer.wrap(request));
        channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
      }
      awaitEvents(batch);
    }
  }

  /// Waits until so many connections have each got an event, which ends with its only `}`.
  void awaitEvents(int connections) throws IOException {
    var round = new Object();
    for (int missing = connections; missing > 0; selector.selectedKeys().clear()) {
      if (selector.select(30_000) == 0) {
        throw new IOException(missing + " viewers have not got their event");
      }
      for (SelectionKey key : selector.selectedKeys()) {
        if (((SocketChannel) key.channel()).read(buffer.clear()) < 0) {
          throw new IOException("the server has ended a stream");
        }
        for (int i = 0; i < buffer.position(); i++) {
          if (buffer.get(i) == '}') {
            if (round.equals(key.attach(round))) {
              throw new IOException("a viewer has got a second event");
            }
            missing--;
          }
        }
      }
    }
  }

  @Override
  public void close() throws IOException {
    for (SelectionKey key : selector.keys()) {
      key.channel().close();
    }
    selector.close();
  }
}
