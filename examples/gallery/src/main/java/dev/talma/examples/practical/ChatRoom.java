package dev.talma.examples.practical;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;

/// A chat for web browsers. Each room is an actor, and each member is an actor, too. Without
/// options, the example lets two members talk and then ends. With `--serve`, the example serves the
/// chat at http://localhost:8080 until Ctrl-C.
///
/// In a cluster: a room can be a named actor. A member stays on the node that has its socket.
final class ChatRoom {

  sealed interface Room {
    /// A connected member repeats this message, because a room forgets its members if its node is
    /// killed, or if it gets no message for ten minutes.
    record Join(String name, ActorRef<String> member) implements Room {}

    record Say(String name, String text) implements Room {}

    record Left(String name, ActorRef<String> member) implements Room {}
  }

  record Members(List<Room.Join> all) {}

  /// The type of the rooms. The first message to the name of a room starts the room. A room keeps its
  /// members if a message throws, and if the room moves to another node.
  static final ActorType<Room> ROOM =
      ActorType.stateful("room", Room.class, Members.class, ChatRoom::open, ChatRoom::next)
          .withIdleTimeout(Duration.ofMinutes(10));

  /// Monitors do not move with an actor, so the room sets them again.
  private static Members open(Context<Room> ctx) {
    ctx.onRestore(
        Members.class,
        members -> {
          members.all().forEach(join -> watch(join, ctx));
          return members;
        });
    return new Members(List.of());
  }

  /// The room gets `Left` when the member ends, even after a crash or a lost connection.
  private static void watch(Room.Join join, Context<Room> ctx) {
    ctx.monitor(join.member(), _ -> new Room.Left(join.name(), join.member()));
  }

  private static Members next(Members before, Room message, Context<Room> ctx) {
    if (message instanceof Room.Join join && before.all().contains(join)) {
      return before;
    }
    List<Room.Join> members = new ArrayList<>(before.all());
    String line =
        switch (message) {
          case Room.Join join -> {
            watch(join, ctx);
            members.add(join);
            yield join.name() + " joins";
          }
          case Room.Say(String name, String text) -> name + ": " + text;
          case Room.Left(String name, ActorRef<String> member) -> {
            members.remove(new Room.Join(name, member));
            yield name + " leaves";
          }
        };
    members.forEach(each -> each.member().send(line));
    return new Members(List.copyOf(members));
  }

  static void main(String[] args) throws Exception {
    boolean serve = List.of(args).contains("--serve");
    try (var system = ActorSystem.create("chat");
        var server = new ChatServer(system, serve ? 8081 : 0)) {
      if (serve) {
        server.servePage(8080);
        IO.println("The chat is at http://localhost:8080. Ctrl-C ends it.");
        Thread.currentThread().join();
      }
      try (var http = HttpClient.newHttpClient()) {
        var ada = new Client(http, server.uri("lobby", "Ada"));
        IO.println("Ada reads: " + ada.lines.take());
        var bob = new Client(http, server.uri("lobby", "Bob"));
        IO.println("Ada reads: " + ada.lines.take());
        IO.println("Bob reads: " + bob.lines.take());

        bob.socket.sendText("hello", true).join();
        IO.println("Ada reads: " + ada.lines.take());

        bob.socket.sendClose(WebSocket.NORMAL_CLOSURE, "").join();
        IO.println("Ada reads: " + ada.lines.take());
        ada.socket.sendClose(WebSocket.NORMAL_CLOSURE, "").join();
      }
    }
  }

  /// A member that connects over the network, as a browser does.
  static final class Client implements WebSocket.Listener {
    final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    final WebSocket socket;

    Client(HttpClient http, URI uri) {
      socket = http.newWebSocketBuilder().buildAsync(uri, this).join();
    }

    @Override
    public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
      lines.add(text.toString()); // a short text arrives in one part
      return WebSocket.Listener.super.onText(socket, text, last); // asks for the next text
    }
  }

  private ChatRoom() {}
}
