package dev.talma.examples.practical;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.examples.practical.ChatRoom.Client;
import dev.talma.examples.practical.ChatRoom.Room;
import dev.talma.testkit.Probe;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.OnVirtualTime;
import dev.talma.testkit.junit.TalmaExtension;
import java.net.http.HttpClient;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TalmaExtension.class)
@OnVirtualTime
class ChatRoomTest {
  @Test
  void roomKeepsAndMonitorsItsMembersThroughMoves(
      TestSystem system, Probe<String> ada, Probe<String> bob) {
    var room = system.actor(TestActors.moving(ChatRoom.ROOM), "lobby");
    room.send(new Room.Join("Ada", ada.ref()));
    room.send(new Room.Join("Ada", ada.ref()));
    room.send(new Room.Join("Bob", bob.ref()));
    ada.expect("Ada joins");
    ada.expect("Bob joins");
    bob.stop();
    ada.expect("Bob leaves");
    ada.expectNothing();
  }

  @Test
  void badMessageCostsNoMember(TestSystem system, Probe<String> ada) {
    var room = system.actor(ChatRoom.ROOM, "lobby");
    room.send(new Room.Join("Ada", ada.ref()));
    room.send(new Room.Join("Bob", null));
    room.send(new Room.Say("Ada", "hello"));
    system.crashes().expect(room);
    assertEquals(List.of("Ada joins", "Ada: hello"), ada.receiveAll(2));
  }

  @Test
  void unusedRoomEnds(TestSystem system) {
    system.actor(ChatRoom.ROOM, "lobby").send(new Room.Say("Ada", "anybody here?"));
    system.advance(Duration.ofMinutes(30));
    assertEquals(List.of(), system.runningNames(ChatRoom.ROOM, "", 10));
  }

  @Test
  void browserJoinsAKilledRoomAgainWithItsNextPong(TestSystem system) throws Exception {
    try (var http = HttpClient.newHttpClient();
        var server = new ChatServer(system, 0)) {
      var ada = new Client(http, server.uri("lobby", "Ada"));
      assertEquals("Ada joins", ada.lines.take());
      var room = system.actor(ChatRoom.ROOM, "lobby");
      room.kill();
      system.awaitStopped(room);
      ada.socket.sendPong(ByteBuffer.allocate(0)).join();
      assertEquals("Ada joins", ada.lines.take());
    }
  }

  @Test
  void oversizedTextDisconnectsOnlyItsSender(TestSystem system) throws Exception {
    try (var http = HttpClient.newHttpClient();
        var server = new ChatServer(system, 0)) {
      var ada = new Client(http, server.uri("lobby", "Ada"));
      assertEquals("Ada joins", ada.lines.take());
      var bob = new Client(http, server.uri("lobby", "Bob"));
      assertEquals("Bob joins", ada.lines.take());
      bob.socket.sendText("x".repeat(ChatServer.MAX_TEXT_BYTES + 1), true);
      assertEquals("Bob leaves", ada.lines.take());
    }
  }
}
