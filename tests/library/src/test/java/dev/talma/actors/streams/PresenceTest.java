package dev.talma.actors.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import dev.talma.support.FirstSetupIsQuick;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.testkit.Probe;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests a room that keeps the list of who is online.
@ParameterizedClass
@EnumSource(Distance.class)
@FirstSetupIsQuick
class PresenceTest {
  sealed interface Room {}

  record Watch(String user, ActorRef<String> to) implements Room, Subscribe<Room, String> {}

  record Left(ActorRef<String> viewer) implements Room {}

  record Who() implements Room, Request<Room, String> {}

  record Viewers(List<ActorRef<String>> all) {}

  record ListViewers() implements Room, Request<Room, Viewers> {}

  record Crash() implements Room {}

  private static final class Presence implements Handler<Room> {
    private final Map<ActorRef<String>, String> online = new LinkedHashMap<>();
    private int left;

    @Override
    public void handle(Room message, Context<Room> ctx) {
      var viewers = Subscribers.of(ctx, Watch.class);
      switch (message) {
        case Watch watch -> {
          online.put(watch.to(), watch.user());
          viewers.addMonitored(watch, new Left(watch.to()), "welcome");
        }
        case Left(ActorRef<String> viewer) -> {
          online.remove(viewer);
          left++;
        }
        case Who who -> ctx.reply(who, viewers.count() + " " + online.values() + ", left " + left);
        case ListViewers list -> ctx.reply(list, new Viewers(List.copyOf(online.keySet())));
        case Crash _ -> throw new IllegalStateException("on purpose");
      }
    }
  }

  private static final Actor<Room> ROOM = Actor.handler(Presence::new).supervised(Restart.always());
  static final ActorType<Room> ROOMS = ActorType.of("room", Room.class, () -> ROOM);

  @Parameter Distance distance;

  static List<ActorType<Room>> types() {
    Actor<Room> loop = (mailbox, ctx) -> ROOM.run(mailbox, ctx);
    return List.of(
        ROOMS,
        ROOMS.withState(Integer.class).durable(),
        ActorType.of("loop", Room.class, () -> loop.supervised(Restart.always())));
  }

  @ParameterizedTest
  @MethodSource("types")
  @Tag("ST-16")
  void listFollowsViewersAlsoAfterRestart(ActorType<Room> type) {
    try (Ends ends = distance.open(type)) {
      ActorSystem system = ends.readers();
      ActorRef<Room> room = system.actor(type, "lobby");
      Probe<String> first = enter(system, type, "lobby", "first");
      Probe<String> second = enter(system, type, "lobby", "second");
      assertEquals("2 [first, second], left 0", room.ask(new Who()));
      first.stop();
      awaitList(room, "1 [second], left 1");
      room.send(new Crash());
      ends.expectCrash(room, IllegalStateException.class);
      second.expect("welcome");
      assertEquals("1 [second], left 0", room.ask(new Who()));
      second.stop();
      awaitList(room, "0 [], left 1");
    }
  }

  @Test
  @Tag("ST-16")
  void replacedSubscriptionGivesNoMessage() {
    try (Ends ends = distance.open(ROOMS)) {
      ActorSystem system = ends.readers();
      ActorRef<Room> room = ends.spawnSource(ROOM);
      Probe<String> viewer = Probe.in(system, "viewer");
      room.send(new Watch("old", viewer.ref()));
      room.send(new Watch("new", viewer.ref()));
      ends.settle();
      assertEquals("1 [new], left 0", room.ask(new Who()));
      viewer.stop();
      awaitList(room, "0 [], left 1");
    }
  }

  @Test
  @Tag("ST-16")
  void messageOfFormerRunIsDropped() {
    try (Ends ends = distance.open(ROOMS)) {
      ActorSystem system = ends.readers();
      Gate gate = ends.gate("crash");
      ActorRef<Room> room =
          ends.spawnSource(
              Actor.<Room>handler(
                      () -> {
                        var presence = new Presence();
                        return (message, ctx) -> {
                          if (message instanceof Crash) {
                            gate.pass();
                          }
                          presence.handle(message, ctx);
                        };
                      })
                  .supervised(Restart.always()));
      Probe<String> viewer = Probe.in(system, "viewer");
      room.send(new Watch("guest", viewer.ref()));
      room.send(new Crash());
      ends.settle();
      viewer.stop();
      ends.settle();
      gate.open();
      ends.expectCrash(room, IllegalStateException.class);
      assertEquals("0 [], left 0", room.ask(new Who()));
    }
  }

  static Probe<String> enter(ActorSystem system, ActorType<Room> type, String room, String user) {
    ActorStream<String> stream = ActorStream.of(system, type, room, to -> new Watch(user, to));
    Probe<String> viewer = Probe.in(system, user, stream);
    viewer.expect("welcome");
    return viewer;
  }

  static void awaitList(ActorRef<Room> room, String expected) {
    Duration patience = Duration.ofSeconds(30);
    Await.untilPasses(patience, () -> assertEquals(expected, room.ask(new Who(), patience)));
  }
}
