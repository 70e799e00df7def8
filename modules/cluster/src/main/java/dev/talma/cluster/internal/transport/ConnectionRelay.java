package dev.talma.cluster.internal.transport;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/// Forwards connections between two members that cannot connect with each other. This node forwards
/// the bytes, and does not interpret them. With TLS, this node could not decrypt them, because the
/// two members encrypt the bytes for each other.
final class ConnectionRelay {
  /// How many connections this node forwards at the same time.
  private static final int MOST = 256;

  private final SessionContext scope;
  private final Set<Channel> forwarded = ConcurrentHashMap.newKeySet();

  ConnectionRelay(SessionContext scope) {
    this.scope = scope;
  }

  /// Connects to the node to which a connection has to be forwarded. Nothing more is read from the
  /// given connection until [#join]. {@return the connection to that node; the future completes on
  /// the event loop of the given connection}
  ///
  /// @param from the connection of the asking node
  /// @param asker the asking node
  /// @param to the address of the other node
  CompletableFuture<Channel> connect(Channel from, NodeId asker, Address to) {
    if (!scope.listener().forwards(asker, to)) {
      return refused(
          asker + " asks for a connection to " + to + ", but not both of them are members");
    }
    if (forwarded.size() >= MOST) {
      return refused("this node forwards " + MOST + " connections already");
    }
    forwarded.add(from);
    var _ = from.closeFuture().addListener(_ -> forwarded.remove(from));
    if (scope.sessionRegistry().isClosing()) {
      return refused("this node is shutting down");
    }
    var _ = from.config().setAutoRead(false);
    var target = new CompletableFuture<Channel>();
    // The look-up of a host name blocks, so it runs on a separate thread.
    Thread.ofVirtual()
        .name("talma-relay-" + to)
        .start(() -> {
          try {
            Channel channel = connect(from, to);
            from.eventLoop().execute(() -> target.complete(channel));
          } catch (IOException | RuntimeException e) {
            from.eventLoop().execute(() -> target.completeExceptionally(e));
          }
        });
    return target;
  }

  private static CompletableFuture<Channel> refused(String why) {
    return CompletableFuture.failedFuture(new IOException(why));
  }

  private Channel connect(Channel from, Address to) throws IOException {
    String why = "";
    for (InetAddress ip : scope.settings().allowed(to)) {
      ChannelFuture connected =
          // on the same event loop, so that TcpProxyHandler needs no locks
          ConnectionOperations.bootstrap(from.eventLoop(), scope.settings())
              .option(ChannelOption.AUTO_READ, false)
              .handler(new TcpProxyHandler(from))
              .connect(new InetSocketAddress(ip, to.port()))
              .awaitUninterruptibly();
      Throwable cause = connected.cause();
      if (cause == null) {
        return connected.channel();
      }
      why = ConnectionOperations.reason(cause);
    }
    throw new IOException("This node cannot connect to " + to + ": " + why);
  }

  /// Begins to forward the bytes of two connections. Called on their event loop.
  ///
  /// @param from the connection of the asking node
  /// @param reader the present reader of this connection
  /// @param to the connection to the other node
  static void join(Channel from, FrameReader reader, Channel to) {
    var _ = from.pipeline().replace(reader, null, new TcpProxyHandler(to));
    ConnectionOperations.begin(from, WireFormat.frame(WireFormat.FORWARDED, _ -> {}));
    var _ = from.config().setAutoRead(true);
    var _ = to.config().setAutoRead(true);
    if (!from.isActive()) {
      ConnectionOperations.closeNow(to);
    } else if (!to.isActive()) {
      ConnectionOperations.closeNow(from);
    }
  }

  /// Closes all forwarded connections.
  void close() {
    forwarded.forEach(ConnectionOperations::closeNow);
  }
}
