package dev.talma.examples.practical;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;

/// A chat for web browsers. Each room is an actor, and each member is an actor, too. Without
/// options, the example lets two members talk and then ends. With `--serve`, the example serves the
/// chat at http://localhost:8080 until Ctrl-C.
final class ChatRoom {

  sealed interface Room {
    record Join(String name, ActorRef<String> member) implements Room {}

    record Say(String name, String text) implements Room {}

    record Left(String name, ActorRef<String> member) implements Room {}
  }

  /// The type of the rooms. The first message to the name of a room starts the room.
  static final ActorType<Room> ROOM = ActorType.of("room", Room.class, ChatRoom::room);

  static Actor<Room> room() {
    return (mailbox, ctx) -> {
      List<ActorRef<String>> members = new ArrayList<>();
      for (var msg : mailbox) {
        String line =
            switch (msg) {
              case Room.Join(String name, ActorRef<String> member) -> {
                members.add(member);
                // the room gets this message when the member ends, even after a crash or a lost
                // connection
                ctx.monitor(member, _ -> new Room.Left(name, member));
                yield name + " joins";
              }
              case Room.Say(String name, String text) -> name + ": " + text;
              case Room.Left(String name, ActorRef<String> member) -> {
                members.remove(member);
                yield name + " leaves";
              }
            };
        members.forEach(member -> member.send(line));
      }
    };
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
  private static final class Client implements WebSocket.Listener {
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
