package dev.talma.examples.practical;

import com.sun.net.httpserver.HttpServer;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.TalmaException;
import dev.talma.examples.practical.ChatRoom.Room;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.java_websocket.WebSocket;
import org.java_websocket.drafts.Draft_6455;
import org.java_websocket.exceptions.WebsocketNotConnectedException;
import org.java_websocket.framing.Framedata;
import org.java_websocket.handshake.ClientHandshake;
import org.java_websocket.server.WebSocketServer;
import org.jspecify.annotations.Nullable;

/// The WebSocket side of the chat: turns connections and texts of browsers into messages to actors.
/// A browser connects to `/ROOM/NAME`.
final class ChatServer extends WebSocketServer implements AutoCloseable {
  static final int MAX_TEXT_BYTES = 64 * 1024;
  private static final int PING_SECONDS = 20;

  private final ActorSystem system;
  private final CompletableFuture<Integer> port = new CompletableFuture<>();

  /// The data that the server keeps for each connection.
  private record Visitor(String name, ActorRef<String> member, String room) {}

  ChatServer(ActorSystem system, int port) {
    super(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
        List.of(new Draft_6455(List.of(), MAX_TEXT_BYTES)));
    this.system = system;
    setReuseAddr(true);
    setConnectionLostTimeout(PING_SECONDS);
    start();
  }

  /// An actor that sends texts to one browser. The socket queues the texts. A browser that stops
  /// reading answers no ping, so the server closes its connection, which frees the queue.
  private static Actor<String> member(WebSocket socket) {
    return (mailbox, _) -> {
      try {
        mailbox.forEach(socket::send);
      } catch (WebsocketNotConnectedException _) {
        // the browser has left while texts were waiting, which is no crash
      }
    };
  }

  @Override
  public void onOpen(WebSocket socket, ClientHandshake handshake) {
    String[] path = URI.create(handshake.getResourceDescriptor()).getPath().split("/", 3);
    ActorRef<Room> room = system.actor(ChatRoom.ROOM, path[1]);
    var visitor = new Visitor(path[2], system.spawn(member(socket)), path[1]);
    socket.setAttachment(visitor);
    room.send(new Room.Join(visitor.name(), visitor.member()));
  }

  @Override
  public void onWebsocketPong(WebSocket socket, Framedata pong) {
    tellRoom(socket, visitor -> new Room.Join(visitor.name(), visitor.member()));
  }

  @Override
  public void onMessage(WebSocket socket, String text) {
    tellRoom(socket, visitor -> new Room.Say(visitor.name(), text));
  }

  private void tellRoom(WebSocket socket, Function<Visitor, Room> message) {
    try {
      if (socket.getAttachment() instanceof Visitor visitor) {
        system.actor(ChatRoom.ROOM, visitor.room()).send(message.apply(visitor));
      }
    } catch (TalmaException e) { // for example, the system is shutting down
      onError(socket, e);
    }
  }

  @Override
  public void onClose(WebSocket socket, int code, String reason, boolean remote) {
    Visitor visitor = socket.getAttachment();
    if (visitor != null) { // otherwise the path contains no room or no name
      visitor.member().stop();
    }
  }

  @Override
  public void onError(@Nullable WebSocket socket, Exception e) {
    if (socket == null) { // the error is about the server itself, for example its port is taken
      port.completeExceptionally(e);
    } else {
      System.err.println("chat: a connection is closed: " + e.getMessage());
      socket.close();
    }
  }

  @Override
  public void onStart() {
    port.complete(getPort());
  }

  /// {@return the address at which a member connects}
  URI uri(String room, String name) {
    return URI.create("ws://localhost:" + port.join() + "/" + room + "/" + name);
  }

  /// Serves the page for the browser.
  void servePage(int pagePort) throws IOException {
    byte[] page;
    try (var in = ChatServer.class.getResourceAsStream("chat.html")) {
      page = in.readAllBytes();
    }
    var http =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), pagePort), 0);
    http.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getResponseHeaders().add("Content-Type", "text/html; charset=utf-8");
            exchange.sendResponseHeaders(200, page.length);
            exchange.getResponseBody().write(page);
          }
        });
    http.start();
  }

  @Override
  public void close() {
    try {
      stop(1_000);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
