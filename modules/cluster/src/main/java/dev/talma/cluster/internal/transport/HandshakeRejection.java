package dev.talma.cluster.internal.transport;

import java.util.Locale;
import java.util.stream.Stream;

/// The reasons why a connection does not become a session.
public enum HandshakeRejection {
  /// The other node belongs to another cluster.
  FOREIGN_CLUSTER(1, true),
  /// The two nodes have no version of the protocol in common.
  VERSION(2, true),
  /// A node has connected to itself.
  SELF(3, false),
  /// The two nodes have a session already, or the refusing node is opening a session.
  BUSY(4, false),
  /// The peer does not use TLS, and this node requires it.
  TLS_REQUIRED(5, true),
  /// The peer uses TLS, and this node does not.
  TLS_NOT_SPOKEN(6, true),
  /// The TLS handshake has failed. In most cases, one node does not accept the certificate of the
  /// other node.
  TLS_FAILED(7, true),
  /// Too many connections are in the handshake.
  TOO_MANY(8, true),
  /// The refusing node is closing.
  SHUTTING_DOWN(9, false),
  /// The peer has sent bytes that do not follow the protocol.
  MALFORMED(10, true),
  /// The handshake was not finished in time.
  LATE(11, true),
  /// The connection ended during the handshake. A health check does this, and so does a node that
  /// leaves while it connects.
  BROKEN_OFF(12, false),
  /// The refusing node does not forward the connection to the given address, or cannot connect to
  /// this address. This happens after each crash, because the other nodes still try to reach the
  /// crashed node.
  NOT_FORWARDED(13, false),
  /// The operating system has refused the connection, because no process listens at the address.
  NOBODY_LISTENS(14, false),
  /// A node has not proved the [AccountSecret].
  SECRET(15, true);

  private final byte code;
  private final boolean alarming;

  HandshakeRejection(int code, boolean alarming) {
    this.code = (byte) code;
    this.alarming = alarming;
  }

  /// {@return the number of this reason on the wire, which must never change}
  byte code() {
    return code;
  }

  /// {@return whether this reason is logged as a warning; the other reasons also occur in normal
  /// operation}
  boolean isAlarming() {
    return alarming;
  }

  boolean concernsSecurity() {
    return this == TLS_FAILED || this == TLS_REQUIRED || this == TLS_NOT_SPOKEN || this == SECRET;
  }

  static HandshakeRejection of(byte code) {
    return Stream.of(values())
        .filter(rejection -> rejection.code == code)
        .findAny()
        .orElse(MALFORMED);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
