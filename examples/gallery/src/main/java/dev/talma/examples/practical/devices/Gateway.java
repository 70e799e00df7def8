package dev.talma.examples.practical.devices;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorScope;
import dev.talma.ActorSystem;
import dev.talma.Restart;
import dev.talma.TaskResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.slf4j.LoggerFactory;

/// The listening socket of one node, with its connections and its batcher.
record Gateway(int port, ActorScope actors) implements AutoCloseable {
  private static final Duration GOODBYE = Duration.ofSeconds(3); // within the parent's 5 s

  static Gateway start(ActorSystem node, int port, Sink sink) throws IOException {
    return start(node, new ServerSocket(port, 4_096, InetAddress.getLoopbackAddress()), sink);
  }

  static Gateway start(ActorSystem node, ServerSocket server, Sink sink) {
    ActorScope actors = node.scope(); // stops its actors in reverse order
    var batcher = actors.spawn("batcher", Batcher.actor(sink).supervised(Restart.always()));
    actors.spawn("connections", acceptor(server, batcher).stopsChildrenTogether());
    return new Gateway(server.getLocalPort(), actors);
  }

  private static Actor<TaskResult<Socket>> acceptor(
      ServerSocket server, ActorRef<Batcher> batcher) {
    return (mailbox, ctx) -> {
      try (server) {
        long clients = 0;
        ctx.<Socket>async(server::accept, accepted -> accepted);
        for (TaskResult<Socket> result : mailbox) {
          switch (result) {
            case TaskResult.Success(Socket socket) ->
                ctx.spawn(
                    "client-" + ++clients, Connection.actor(socket, batcher).stopTimeout(GOODBYE));
            case TaskResult.Failure<Socket> failure -> { // such as "Too many open files"
              LoggerFactory.getLogger("devices").warn("Cannot accept", failure.cause());
              Thread.sleep(Duration.ofSeconds(1));
            }
          }
          ctx.<Socket>async(server::accept, accepted -> accepted);
        }
      }
    };
  }

  /// Says goodbye to all clients. Call it before the node leaves, so that they reconnect at once.
  @Override
  public void close() {
    actors.close();
  }
}
