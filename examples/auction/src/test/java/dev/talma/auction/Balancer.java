package dev.talma.auction;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/// A load balancer that gives each connection to the next replica, and answers 503 without one.
final class Balancer implements AutoCloseable {
  /// The ports of the replicas that get new connections.
  final List<Integer> replicas = new CopyOnWriteArrayList<>();

  /// The request lines that have got a 503.
  final Set<String> rejected = ConcurrentHashMap.newKeySet();

  private final ServerSocket server = new ServerSocket(0, 500, InetAddress.ofLiteral("127.0.0.1"));
  private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
  private final AtomicInteger turn = new AtomicInteger();

  Balancer() throws IOException {
    Thread.startVirtualThread(this::accept);
  }

  URI uri(String path) {
    return URI.create("http://127.0.0.1:" + server.getLocalPort() + path);
  }

  private void accept() {
    try {
      while (true) {
        Socket client = server.accept();
        clients.add(client);
        Thread.startVirtualThread(() -> serve(client));
      }
    } catch (IOException _) {
      // closed
    }
  }

  private void serve(Socket client) {
    List<Integer> ports = List.copyOf(replicas);
    try (client) {
      if (ports.isEmpty()) {
        String request =
            new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8)).readLine();
        client
            .getOutputStream()
            .write("HTTP/1.0 503 Unavailable\r\nContent-Length: 0\r\n\r\n".getBytes(UTF_8));
        rejected.add(String.valueOf(request));
        return;
      }
      var replica =
          new Socket(server.getInetAddress(), ports.get(turn.getAndIncrement() % ports.size()));
      Thread.startVirtualThread(() -> copy(client, replica));
      copy(replica, client);
    } catch (IOException _) {
      // the client tries again
    } finally {
      clients.remove(client);
    }
  }

  private static void copy(Socket from, Socket to) {
    try (from;
        to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException _) {
      // one side has left
    }
  }

  void dropConnections() throws IOException {
    for (Socket client : clients) {
      client.close();
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    dropConnections();
  }
}
