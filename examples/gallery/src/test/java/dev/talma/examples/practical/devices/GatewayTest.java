package dev.talma.examples.practical.devices;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.cluster.DevelopmentCluster;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.TalmaExtension;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests the gateway through its sockets.
class GatewayTest {
  private final MemoryStore store = new MemoryStore();
  private final List<Sink.Reading> written = new CopyOnWriteArrayList<>();

  @RegisterExtension
  final TalmaExtension talma =
      TalmaExtension.with(
          t -> t.withSystem(s -> s.withStore(store).withTypes(Device.TYPE, Group.TYPE)));

  @Test
  void badLineGetsOneErrorAndHarmsNoDevice(TestSystem system) throws IOException {
    try (var gateway = Gateway.start(system, 0, written::addAll);
        var bad = new Client(gateway.port());
        var good = connect(gateway, "hall/lamp")) {
      assertEquals("ERROR send HELLO first", bad.ask("READING 1 2"));
      assertEquals("OK", bad.ask("HELLO hall/door\r"));
      assertEquals("OK", bad.ask("HELLO hall/door"));
      assertEquals("ERROR this connection belongs to hall/door", bad.ask("HELLO hall/lamp"));
      for (String line :
          List.of(
              "",
              "HELLO door",
              "READING 1",
              "READING 1 NaN",
              "READING 1 2,5",
              "READING 99999999999999999999 1",
              "SEND hall/lamp c1 \0",
              "QUERY")) {
        assertEquals("ERROR the line is malformed", bad.ask(line), line);
      }
      assertEquals("OK", bad.ask("READING 1 2.".concat("0".repeat(Connection.MAX_LINE - 12))));
      bad.write("x".repeat(Connection.MAX_LINE + 1));
      assertEquals("ERROR the line is too long", bad.answer());
      assertEquals("OK", good.ask("READING 1 7"));
      bad.write("x".repeat(100_000) + "READING 2 3\n");
      assertEquals("OK hall/door=2.0 hall/lamp=7.0", bad.ask("QUERY hall"));
    }
  }

  @Test
  void clientThatHangsUpInALineLeavesNoReadingAndNoActor(TestSystem system) throws IOException {
    try (var gateway = Gateway.start(system, 0, written::addAll)) {
      try (var door = connect(gateway, "hall/door")) {
        assertEquals(1, connections(system));
        door.write("READING 1 21"); // of 215
      }
      system.await("the connection has ended", () -> connections(system) == 0);
      assertEquals(List.of(), written);
    }
  }

  @Test
  void readingIsConfirmedOnlyIfTheSinkHasStoredIt(TestSystem system) throws IOException {
    var isDown = new AtomicBoolean(true);
    Sink sink =
        readings -> {
          if (isDown.getAndSet(false)) {
            throw new IOException("the sink is down");
          }
          written.addAll(readings);
        };
    try (var gateway = Gateway.start(system, 0, sink);
        var door = connect(gateway, "hall/door")) {
      assertEquals("RETRY send this line again", door.ask("READING 1 2"));
      assertEquals("OK", door.ask("READING 1 2"));
      assertEquals(List.of(new Sink.Reading("hall/door", 1, 2)), written);
    }
  }

  @Test
  void slowSinkHoldsUpFurtherReadingsButNeitherCommandsNorTheGoodbye(TestSystem system, Gate sink)
      throws IOException {
    var gateway = Gateway.start(system, 0, _ -> sink.pass());
    try (var door = connect(gateway, "hall/door");
        var operator = new Client(gateway.port())) {
      door.write("READING 1 1\nREADING 2 2\n");
      sink.awaitArrival();
      assertEquals("OK", operator.ask("SEND hall/door c1 open wide"));
      assertEquals("COMMAND c1 open wide", door.awaitCommand());
      assertEquals("OK hall/door=1.0", operator.ask("QUERY hall"));
      gateway.close();
      assertEquals("BYE", door.answer());
      assertEquals("BYE", operator.answer());
      assertThrows(EOFException.class, operator::answer);
    }
  }

  @Test
  void commandIsPushedOnceForEachConnectionAlsoIfTheDeviceActorIsKilled(TestSystem system)
      throws IOException {
    try (var gateway = Gateway.start(system, 0, written::addAll);
        var door = connect(gateway, "hall/door");
        var operator = new Client(gateway.port())) {
      assertEquals("OK", operator.ask("SEND hall/door c1 open"));
      assertEquals("COMMAND c1 open", door.awaitCommand());
      assertEquals("ERROR this id is taken", operator.ask("SEND hall/door c1 close"));
      var actor = system.actor(Device.TYPE, "hall/door");
      var end = actor.onExit();
      actor.kill();
      end.join();
      assertEquals("OK", operator.ask("SEND hall/door c2 close"));
      assertEquals("COMMAND c2 close", door.awaitCommand());
      try (var again = connect(gateway, "hall/door")) {
        assertEquals("COMMAND c1 open", again.awaitCommand());
      }
    }
  }

  @Test
  void slowGoodbyesDoNotWaitForEachOther(TestSystem system, Gate writes) throws IOException {
    writes.open();
    var gateway = Gateway.start(system, serverWith(writes), written::addAll);
    try (var door = connect(gateway, "hall/door");
        var lamp = connect(gateway, "hall/lamp")) {
      writes.shut();
      system.terminate();
      Await.until("both connections write at once", () -> writes.waiting() == 2);
      writes.open();
      assertEquals("BYE", door.answer());
      assertEquals("BYE", lamp.answer());
    }
  }

  @Test
  @Tag("long")
  void commandsReachTheirOpenSocketsAfterTheDevicesHaveMoved() throws IOException {
    try (var cluster =
            DevelopmentCluster.start(
                1, c -> c.withTypes(Device.TYPE, Group.TYPE).withSystem(s -> s.withStore(store)));
        var gateway = Gateway.start(cluster.node(0), 0, written::addAll)) {
      List<Client> devices = connectAll(gateway, 30);
      cluster.add();
      for (int i = 0; i < devices.size(); i++) {
        try (Client device = devices.get(i)) {
          assertEquals("OK", device.ask("SEND " + name(i) + " c1 open"));
          assertEquals("COMMAND c1 open", device.awaitCommand());
          assertEquals("ERROR this id is taken", device.ask("SEND " + name(i) + " c1 close"));
        }
      }
    }
  }

  @Test
  @Tag("long")
  void shutdownSaysGoodbyeToThousandsOfConnections(TestSystem system) throws IOException {
    List<Client> devices = connectAll(Gateway.start(system, 0, written::addAll), 3_000);
    system.close();
    for (Client device : devices) {
      try (device) {
        assertEquals("BYE", device.answer());
      }
    }
  }

  /// {@return a server whose sockets pass a gate before each write}
  private static ServerSocket serverWith(Gate writes) throws IOException {
    return new ServerSocket(0, 0, InetAddress.getLoopbackAddress()) {
      @Override
      public Socket accept() throws IOException {
        Socket socket =
            new Socket() {
              @Override
              public OutputStream getOutputStream() throws IOException {
                try {
                  writes.pass();
                } catch (InterruptedException e) {
                  throw new IOException(e);
                }
                return super.getOutputStream();
              }
            };
        implAccept(socket);
        return socket;
      }
    };
  }

  private static List<Client> connectAll(Gateway gateway, int count) throws IOException {
    List<Client> devices = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      devices.add(connect(gateway, name(i)));
    }
    return devices;
  }

  private static String name(int device) {
    return "hall" + device / 100 + "/door" + device;
  }

  private static Client connect(Gateway gateway, String device) throws IOException {
    var client = new Client(gateway.port());
    assertEquals("OK", client.ask("HELLO " + device));
    return client;
  }

  private static long connections(TestSystem system) {
    return system.tree().lines().filter(line -> line.contains("client-")).count();
  }
}
