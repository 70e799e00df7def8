package dev.talma.cluster.internal.transport;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.Tls;
import dev.talma.cluster.internal.transport.NetworkSettings.Limits;
import dev.talma.cluster.internal.transport.NetworkSettings.Room;
import dev.talma.cluster.internal.transport.NetworkSettings.Times;
import dev.talma.cluster.internal.transport.Session.Offer;
import dev.talma.cluster.internal.transport.Session.TrafficClass;
import dev.talma.postgres.FreePort;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Starts nodes on the loopback interface, and closes them after the test.
final class Nodes implements AutoCloseable {
  /// A node and its listener.
  record Node(NettyNetwork network, Ears ears) {
    Session connect(Node other) throws Exception {
      return network.connect(other.network.address()).get(20, TimeUnit.SECONDS);
    }

    NodeId id() {
      return network.self();
    }
  }

  private final Deque<NettyNetwork> started = new ArrayDeque<>();

  static NetworkSettings settings() {
    return NetworkSettings.of(new Address("127.0.0.1", 0), "test");
  }

  /// {@return settings with a port that no other test takes after the node has closed}
  static NetworkSettings withFreePort() throws IOException {
    return NetworkSettings.of(new Address("127.0.0.1", FreePort.find()), "test");
  }

  /// {@return settings with short times, so that a node soon notices a lost peer}
  static NetworkSettings hasty() {
    return with(
        new Times(
            Duration.ofMillis(200),
            Duration.ofMillis(1500),
            Duration.ofSeconds(2),
            Duration.ofMillis(1500)));
  }

  static NetworkSettings with(Times times) {
    return with(settings().tls(), ProtocolVersions.KNOWN, settings().limits(), times);
  }

  static NetworkSettings with(Tls tls) {
    return with(
        Optional.of(tls), ProtocolVersions.KNOWN, settings().limits(), NetworkSettings.TIMES);
  }

  static NetworkSettings with(ProtocolVersions versions) {
    return with(Optional.empty(), versions, settings().limits(), NetworkSettings.TIMES);
  }

  /// {@return settings with frames of at most 1 MiB, and with the given room for messages and for
  /// control frames}
  static NetworkSettings withRoom(Room messages, Room control) {
    Limits limits = new Limits(1 << 20, messages, control);
    return with(Optional.empty(), ProtocolVersions.KNOWN, limits, NetworkSettings.TIMES);
  }

  private static NetworkSettings with(
      Optional<Tls> tls, ProtocolVersions versions, Limits limits, Times times) {
    return new NetworkSettings(
        settings().bind(),
        Optional.empty(),
        "test",
        tls,
        false,
        settings().secret(),
        versions,
        limits,
        times);
  }

  Node start(String name) throws IOException {
    return start(name, settings());
  }

  Node start(String name, NetworkSettings settings) throws IOException {
    return start(new NodeId(name, UUID.randomUUID().toString()), settings);
  }

  Node start(NodeId id, NetworkSettings settings) throws IOException {
    var ears = new Ears();
    byte[] handshakeData = ("greetings from " + id.name()).getBytes(StandardCharsets.UTF_8);
    var network = NettyNetwork.start(settings, id, _ -> handshakeData, ears);
    started.push(network);
    return new Node(network, ears);
  }

  /// Offers a frame again and again while the session has no room.
  static Offer offer(Session session, TrafficClass trafficClass, Session.Frame frame, long nanos) {
    long begin = System.nanoTime();
    Offer offer = session.offer(trafficClass, frame);
    while (offer == Offer.FULL && System.nanoTime() - begin < nanos) {
      java.util.concurrent.locks.LockSupport.parkNanos(100_000);
      offer = session.offer(trafficClass, frame);
    }
    return offer;
  }

  /// Waits until a condition holds, for 20 s at most.
  static void until(String what, BooleanSupplier condition) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > end) {
        throw new AssertionError("Not in time: " + what);
      }
      java.util.concurrent.locks.LockSupport.parkNanos(1_000_000);
    }
  }

  @Override
  public void close() {
    started.forEach(NettyNetwork::close);
  }
}
