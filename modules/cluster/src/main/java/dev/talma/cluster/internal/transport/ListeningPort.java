package dev.talma.cluster.internal.transport;

import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// The channel at which a node accepts connections.
final class ListeningPort extends NioServerSocketChannel {
  /// Closes the channel. {@return a future that completes when the port is free} The JDK keeps the
  /// socket of a closed channel until its selector runs again, which [#close()] does not wait for.
  CompletableFuture<Void> release() {
    var free = new CompletableFuture<Void>();
    var _ = close().addListener(_ -> completeWhenFree(free));
    return free;
  }

  /// Runs on the thread of the selector, which deregisters and closes the socket in one operation.
  private void completeWhenFree(CompletableFuture<Void> free) {
    if (javaChannel().isRegistered() && !eventLoop().isShuttingDown()) {
      var _ = eventLoop().schedule(() -> completeWhenFree(free), 1, TimeUnit.MILLISECONDS);
    } else {
      free.complete(null);
    }
  }
}
