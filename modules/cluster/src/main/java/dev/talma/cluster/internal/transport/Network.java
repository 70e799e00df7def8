package dev.talma.cluster.internal.transport;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Listens on the port of this node, and keeps at most one connection with each other node.
///
/// *Threading*: every thread may call every method. Only [#close()] blocks.
public interface Network extends AutoCloseable {

  /// {@return the identity of this node}
  NodeId self();

  /// {@return the address at which other nodes reach this node, with its real port}
  Address address();

  /// {@return whether the port of this node accepts the connections to an IP address and a port}
  ///
  /// @param there the IP address and the port
  default boolean listensAt(InetSocketAddress there) {
    return false;
  }

  /// {@return the open session with a peer; empty if there is none}
  ///
  /// @param peer the peer
  Optional<Session> session(NodeId peer);

  /// {@return a session with the node at an address; opens one if there is none} If no session can
  /// be opened, the future fails with an [java.io.IOException] that says why. It is a
  /// [java.net.ConnectException] if no process listens at the address.
  ///
  /// @param address the address; a host name is resolved again at each call, and all its IP
  ///   addresses are tried
  CompletableFuture<Session> connect(Address address);

  /// As [#connect(Address)], for one of the IP addresses of a host name. {@return the session}
  ///
  /// @param address the IP address and the port
  /// @param host the name against which TLS checks the certificate
  default CompletableFuture<Session> connectAs(Address address, String host) {
    return connect(address);
  }

  /// {@return a direct session with the node at an address; opens one if there is none} The direct
  /// session replaces a relayed session. If no direct session can be opened, a relayed session
  /// stays.
  ///
  /// @param address the address
  CompletableFuture<Session> connectDirectly(Address address);

  /// {@return a session with the node at an address; opens a relayed session if there is none}
  ///
  /// @param address the address
  /// @param relay the address of another member, which forwards the connection
  CompletableFuture<Session> connect(Address address, Address relay);

  /// {@return how many frames wait to be sent or confirmed} [#close()] drops them.
  long waiting();

  /// Closes all connections without telling the peers, as a crash does. After this method has
  /// returned, nothing more is sent, and no new session begins.
  void cutOff();

  /// Closes the port and every session, and waits until they are closed.
  @Override
  void close();
}
