package dev.talma.cluster.internal.transport;

import dev.talma.cluster.Address;
import dev.talma.cluster.Tls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// The settings of a node's network.
///
/// @param bind the address at which the node listens; with port 0, the system chooses a free port
/// @param advertised the address at which other nodes reach this node, if it differs from `bind`;
///   port 0 means the real port of the node
/// @param cluster the name of the cluster; nodes of other clusters are refused
/// @param tls the certificates; without certificates, the node uses the loopback interface only
/// @param insecure whether the node may use other interfaces than loopback without TLS
/// @param secret what keeps other accounts out without TLS
/// @param versions the versions of the protocol that the node may use
/// @param limits how much may wait, and how long a frame may be
/// @param times how long the node waits for other nodes
public record NetworkSettings(
    Address bind,
    Optional<Address> advertised,
    String cluster,
    Optional<Tls> tls,
    boolean insecure,
    AccountSecret secret,
    ProtocolVersions versions,
    Limits limits,
    Times times) {
  /// The usual room in [Session.TrafficClass#CONTROL].
  public static final Room CONTROL = new Room(10_000, 64L << 20);

  /// The usual times.
  public static final Times TIMES =
      new Times(
          Duration.ofSeconds(1),
          Duration.ofSeconds(4),
          Duration.ofSeconds(2),
          Duration.ofSeconds(3));

  /// The limits of a session.
  ///
  /// @param maxFrame the greatest length of a frame that this node accepts, in bytes; a frame of
  ///   [Session.TrafficClass#CONTROL] has at most 4 MiB
  /// @param messages how much may wait to be sent or confirmed in [Session.TrafficClass#MESSAGES]
  /// @param control how much may wait to be sent in [Session.TrafficClass#CONTROL]
  public record Limits(int maxFrame, Room messages, Room control) {
    /// Checks the limits.
    public Limits {
      if (maxFrame < 1024 || maxFrame > 256 << 20) {
        throw new IllegalArgumentException(
            "The longest frame is from 1 KiB to 256 MiB, but this is " + maxFrame + " bytes");
      }
    }
  }

  /// How long a node waits for other nodes.
  ///
  /// @param heartbeat the time without received bytes after which the node sends a ping
  /// @param silence the time after which a session is closed if the peer has sent nothing, or has
  ///   accepted nothing; at least two heartbeats
  /// @param connect how long an attempt to connect to an IP address may take
  /// @param handshake how long a new connection may take to become a session
  public record Times(Duration heartbeat, Duration silence, Duration connect, Duration handshake) {
    private static final Duration MIN_PING = Duration.ofSeconds(1);

    /// {@return these times for nodes that may pause for a lease} A handshake gets that long, too,
    /// because each failed attempt repeats the work of TLS on a node that is already short of CPU.
    public Times forLease(Duration lease) {
      return lease.compareTo(handshake) > 0 ? new Times(heartbeat, silence, connect, lease) : this;
    }

    /// {@return how long a session may take to answer a ping when a second connection with its peer
    /// arrives} Slow nodes often connect twice, and a shorter time would close their new session.
    Duration ping() {
      Duration third = handshake.dividedBy(3);
      return third.compareTo(MIN_PING) <= 0 ? MIN_PING : Collections.min(List.of(third, silence));
    }
  }

  /// Limits how much may wait to be sent.
  ///
  /// @param frames the greatest number of frames
  /// @param bytes the greatest number of bytes in these frames
  public record Room(int frames, long bytes) {
    /// Checks the limits.
    public Room {
      if (frames < 1 || frames >= 1 << 22 || bytes < 1 || bytes >= 1L << 40) {
        throw new IllegalArgumentException(
            "A lane has room for 1 to 4194303 frames and for less than 1 TiB, but this is "
                + frames
                + " frames and "
                + bytes
                + " bytes");
      }
    }

    /// {@return whether further frames fit beside the frames that are in a queue} An empty queue
    /// takes one frame of any length.
    public boolean fits(long usedFrames, long usedBytes, int moreFrames, long moreBytes) {
      long allFrames = usedFrames + moreFrames;
      return allFrames == 1 || (allFrames <= frames && usedBytes + moreBytes <= bytes);
    }
  }

  /// Checks the name of the cluster.
  public NetworkSettings {
    if (cluster.isBlank() || cluster.length() > 200) {
      throw new IllegalArgumentException(
          "The name of a cluster has 1 to 200 characters, but this is \"" + cluster + "\"");
    }
  }

  /// {@return the default settings}
  ///
  /// @param bind the address at which the node listens
  /// @param cluster the name of the cluster
  public static NetworkSettings of(Address bind, String cluster) {
    Limits limits = new Limits(4 << 20, new Room(65_536, 64L << 20), CONTROL);
    return new NetworkSettings(
        bind,
        Optional.empty(),
        cluster,
        Optional.empty(),
        false,
        AccountSecret.ofJvm(),
        ProtocolVersions.KNOWN,
        limits,
        TIMES);
  }

  /// {@return whether the node may use an interface: with TLS all of them, without TLS only
  /// loopback, unless [#insecure()] is set}
  private boolean allows(InetAddress there) {
    return tls.isPresent() || insecure || there.isLoopbackAddress();
  }

  /// {@return the IP addresses at which this node may connect to another node} This method resolves
  /// the host name, so it may block.
  ///
  /// @throws IOException if there is no such IP address
  public List<InetAddress> allowed(Address to) throws IOException {
    List<InetAddress> all;
    try {
      all = UncachedDnsResolver.resolve(to.host());
    } catch (UnknownHostException e) {
      throw new IOException("the host name is not known", e);
    }
    List<InetAddress> allowed = all.stream().filter(this::allows).toList();
    if (allowed.isEmpty()) {
      throw new IOException("without TLS a node connects to the loopback interface only");
    }
    return allowed;
  }

  /// {@return the address at which the node listens} This method resolves the host name, so it may
  /// block.
  ///
  /// @throws UnknownHostException if the host has no IP address
  /// @throws IllegalArgumentException if the address needs TLS, or if it is a wildcard such as
  ///   `0.0.0.0` and there is no advertised address
  InetSocketAddress bindAddress() throws UnknownHostException {
    InetAddress ip;
    try {
      ip = InetAddress.getByName(bind.host());
    } catch (UnknownHostException e) {
      var unknown =
          new UnknownHostException(
              "Cannot listen on " + bind + ": the host name has no IP address on this machine");
      unknown.initCause(e);
      throw unknown;
    }
    if (!allows(ip)) {
      throw new IllegalArgumentException(
          "Without TLS a node listens on the loopback interface only, but "
              + bind
              + " is reached from outside. Give it certificates (Tls.pem), or call withInsecure()"
              + " if everybody in that network may join the cluster");
    }
    if (ip.isAnyLocalAddress() && advertised.isEmpty()) {
      throw new IllegalArgumentException(
          bind
              + " means every interface, so other nodes cannot use it as an address. Say which"
              + " address they reach this node at with withAdvertised(host, port), or bind one"
              + " interface");
    }
    return new InetSocketAddress(ip, bind.port());
  }

  /// {@return the address at which other nodes reach this node}
  ///
  /// @param port the real port of this node
  Address reachedAt(int port) {
    Address base = advertised.orElse(bind);
    return base.port() == 0 ? new Address(base.host(), port) : base;
  }
}
