package dev.talma.cluster.chaos;

import static org.junit.jupiter.api.Assumptions.abort;

import dev.talma.cluster.faults.Link;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/// The network of a chaos test, with a [Link] between any two nodes. The host name of a node is its
/// own name. Each node has its own file of host names, in which the name of another node leads to a
/// proxy. So each proxy knows both ends of its connections, even if the connections use TLS.
final class Wires implements AutoCloseable {
  static final int PORT = 7000;

  /// If a link is silent, its proxy accepts no connections. When this number of connections wait,
  /// the operating system does not answer further attempts, as if a cable were cut.
  private static final int BACKLOG = 5;

  private final String network = "127.%d.".formatted(ThreadLocalRandom.current().nextInt(1, 255));
  private final List<String> nodes = new ArrayList<>();
  private final List<ServerSocket> proxies = new ArrayList<>();
  private final Map<Set<String>, Link> links = new ConcurrentHashMap<>();

  private Wires() {}

  /// {@return a network without nodes} Skips the test if this machine has only one loopback
  /// address.
  static Wires open() {
    try (var _ = new ServerSocket(0, BACKLOG, InetAddress.getByName("127.1.2.3"))) {
      return new Wires();
    } catch (IOException e) {
      return abort("this machine has only one loopback address: " + e.getMessage());
    }
  }

  /// Adds a node, and its links with the nodes that were added before.
  void add(String node) {
    nodes.add(node);
    try {
      for (String other : nodes.subList(0, nodes.size() - 1)) {
        listen(node, other);
        listen(other, node);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Starts the proxy for the connections from one node to another node.
  private void listen(String from, String to) throws IOException {
    ServerSocket proxy = new ServerSocket(PORT, BACKLOG, InetAddress.getByName(address(from, to)));
    proxies.add(proxy);
    Link link = link(from, to);
    var target = new InetSocketAddress(address(to, to), PORT);
    Link.start(() -> {
      while (true) {
        Socket socket = proxy.accept();
        link.awaitSound(from, socket);
        Link.start(() -> link.connect(from, socket.getInputStream(), socket, to, target));
      }
    });
  }

  /// {@return the address at which one node reaches another node, or itself}
  private String address(String from, String to) {
    return network + (nodes.indexOf(from) + 1) + "." + (nodes.indexOf(to) + 1);
  }

  /// {@return the option with which the JVM of a node finds the other nodes}
  String option(String node) {
    try {
      List<String> hosts = new ArrayList<>();
      hosts.add("127.0.0.1 localhost " + InetAddress.getLocalHost().getHostName());
      nodes.forEach(each -> hosts.add(address(node, each) + " " + each));
      Path file = Files.createTempFile("hosts-", "");
      file.toFile().deleteOnExit();
      return "-Djdk.net.hosts.file=" + Files.write(file, hosts);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// {@return the connections between two nodes}
  Link link(String one, String other) {
    return links.computeIfAbsent(Set.of(one, other), _ -> new Link());
  }

  Collection<Link> links() {
    return links.values();
  }

  /// Cuts a link in both directions.
  void cut(String one, String other) {
    link(one, other).silence(one, other);
  }

  void heal(String one, String other) {
    link(one, other).heal();
  }

  @Override
  public void close() {
    proxies.forEach(Link::close);
    links.values().forEach(Link::reset);
  }
}
