package dev.talma.cluster.faults;

import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.Member;
import dev.talma.postgres.FreePort;
import dev.talma.testkit.Await;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/// Runs the nodes of one cluster in this JVM. Each node has a proxy, and the other nodes know only
/// the address of the proxy. Through the proxies, a test can disturb the [Link] between any two
/// nodes.
public final class ProxiedNodes implements AutoCloseable {
  private static final InetAddress HOST = InetAddress.getLoopbackAddress();
  private static final int HELLO = 1 << 20;

  /// The kind of the first frame with which a node asks another node to forward a connection.
  private static final byte FORWARD = 12;

  private final UnaryOperator<ClusterSettings> common;
  private final Map<String, Cluster> nodes = new LinkedHashMap<>();
  private final Map<String, ServerSocket> proxies = new ConcurrentHashMap<>();
  private final Map<String, Integer> ports = new ConcurrentHashMap<>();
  private final Map<Set<String>, Link> links = new ConcurrentHashMap<>();

  /// @param common changes the settings of every node
  public ProxiedNodes(UnaryOperator<ClusterSettings> common) {
    this.common = common;
  }

  /// Starts nodes and waits until they have found each other.
  ///
  /// @param names their names
  public void start(String... names) {
    for (String name : names) {
      Cluster _ = join(name, UnaryOperator.identity());
    }
    awaitAgreement();
  }

  /// Starts a node, and does not wait until it has found the other nodes. If a closed node had the
  /// same name, the new node gets the address of the closed node. The running nodes are the seeds
  /// of the new node.
  public Cluster join(String name, UnaryOperator<ClusterSettings> own) {
    try {
      int port = FreePort.find();
      ports.put(name, port);
      int proxy = proxy(name).getLocalPort();
      String[] seeds =
          nodes.values().stream().map(node -> node.address().toString()).toArray(String[]::new);
      Cluster node =
          Cluster.join(settings ->
              own.apply(
                  common.apply(
                      settings
                          .withNode(name)
                          .withBind("127.0.0.1", port)
                          .withAdvertised("127.0.0.1", proxy)
                          .withSeeds(seeds))));
      nodes.put(name, node);
      return node;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// {@return the running node with the given name}
  ///
  /// @param name its name
  public Cluster node(String name) {
    return Objects.requireNonNull(nodes.get(name), name);
  }

  /// {@return the running nodes, in the order of their start}
  public List<Cluster> all() {
    return List.copyOf(nodes.values());
  }

  /// Lets a node leave in good order.
  public void leave(String name) {
    Objects.requireNonNull(nodes.remove(name), name).close();
  }

  /// Waits until the members that each node sees are exactly the running nodes.
  public void awaitAgreement() {
    Await.until(
        nodes.keySet() + " see each other",
        Duration.ofSeconds(30),
        () -> nodes.values().stream().allMatch(this::seesAll));
  }

  private boolean seesAll(Cluster node) {
    return node.members().stream().allMatch(member -> member.status() == Member.Status.UP)
        && node.members().stream().map(Member::name).toList().equals(List.copyOf(names()))
        && node.shares().size() == nodes.size();
  }

  private Set<String> names() {
    return new TreeSet<>(nodes.keySet());
  }

  /// {@return the connections between two nodes}
  ///
  /// @param one the name of a node
  /// @param other the name of another node
  public Link link(String one, String other) {
    return links.computeIfAbsent(Set.copyOf(List.of(one, other)), _ -> new Link());
  }

  // --- the proxies

  private ServerSocket proxy(String name) throws IOException {
    ServerSocket present = proxies.get(name);
    if (present != null) {
      return present;
    }
    ServerSocket proxy = new ServerSocket(0, 200, HOST);
    proxies.put(name, proxy);
    Link.start(() -> {
      while (true) {
        Socket from = proxy.accept();
        Link.start(() -> connect(from, name));
      }
    });
    return proxy;
  }

  /// The first frame of a connection contains the name of the node that has opened it. If the
  /// connection is relayed, the frame also has the address of the node that forwards it.
  private void connect(Socket from, String to) throws IOException {
    InputStream in = new BufferedInputStream(from.getInputStream(), HELLO);
    in.mark(HELLO);
    var start = new DataInputStream(in);
    start.skipNBytes(4); // the magic number
    int length = start.readInt();
    byte kind = start.readByte();
    String opener = opener(kind, start.readNBytes(length));
    in.reset();
    link(opener, to)
        .connect(
            opener,
            in,
            from,
            to,
            new InetSocketAddress(HOST, Objects.requireNonNull(ports.get(to), to)));
  }

  private String opener(byte kind, byte[] frame) throws IOException {
    var hello = new DataInputStream(new ByteArrayInputStream(frame));
    if (kind == FORWARD) {
      String _ = hello.readUTF(); // the host and the port to which the connection is forwarded
      hello.skipNBytes(2);
    }
    hello.skipNBytes(4); // the versions
    String _ = hello.readUTF(); // the name of the cluster
    String node = hello.readUTF();
    String _ = hello.readUTF(); // the incarnation
    String _ = hello.readUTF(); // the host
    hello.skipNBytes(2 + 4); // the port, and the greatest length of a frame
    String relay = hello.readUTF();
    return relay.isEmpty() ? node : named(relay);
  }

  /// {@return the name of the node with an address}
  private String named(String address) {
    return proxies.entrySet().stream()
        .filter(each -> address.endsWith(":" + each.getValue().getLocalPort()))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElseThrow();
  }

  @Override
  public void close() {
    links.values().forEach(Link::accept); // a node that reaches no other node leaves late
    try {
      for (Cluster node : all().reversed()) {
        node.close();
      }
    } finally {
      links.values().forEach(Link::reset);
      proxies.values().forEach(Link::close);
    }
  }
}
