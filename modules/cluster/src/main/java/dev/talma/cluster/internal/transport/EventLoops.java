package dev.talma.cluster.internal.transport;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The threads that serve connections: one for each processor, but at most 8. All networks of a
/// process share these threads. The threads end when the last network is closed.
final class EventLoops {
  private static @Nullable EventLoopGroup group;
  private static int users;

  private EventLoops() {}

  @SuppressWarnings("deprecation") // Spring Boot 3.5 chooses Netty 4.1, which has only this group
  static synchronized EventLoopGroup take() {
    EventLoopGroup current = group;
    if (current == null) {
      int threads = Math.clamp(Runtime.getRuntime().availableProcessors(), 1, 8);
      current = new NioEventLoopGroup(threads, new DefaultThreadFactory("talma-net", true));
      group = current;
    }
    users++;
    return current;
  }

  static synchronized void giveBack() {
    EventLoopGroup current = group;
    if (--users == 0 && current != null) {
      group = null;
      var _ = current.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
  }
}
