package dev.talma.docs.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.durable.overload.ClockDriver;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import dev.talma.testkit.Probe;
import dev.talma.testkit.TestSettings;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the recipe for presence of `docs/guides/live-recipes.md`.
class PresenceRecipeTest {
  record Online(Set<String> users) {}

  sealed interface Room {
    record Watch(String user, ActorRef<Online> to) implements Room, Subscribe<Room, Online> {}

    record Left(ActorRef<Online> reader) implements Room {}

    record Publish() implements Room {}
  }

  static final class Presence implements Handler<Room> {
    private final Map<ActorRef<Online>, String> readers = new HashMap<>();

    @Override
    public void init(Context<Room> ctx) {
      ctx.timers().start("grace", new Room.Publish(), Duration.ofSeconds(5));
    }

    @Override
    public void handle(Room message, Context<Room> ctx) {
      var lists = Subscribers.of(ctx, Room.Watch.class);
      switch (message) {
        case Room.Watch watch -> {
          readers.put(watch.to(), watch.user());
          lists.addMonitored(watch, new Room.Left(watch.to()));
        }
        case Room.Left left -> readers.remove(left.reader());
        case Room.Publish _ when ctx.timers().isActive("grace") -> {}
        case Room.Publish _ -> lists.send(new Online(Set.copyOf(readers.values())));
      }
      if (!(message instanceof Room.Publish) && !ctx.timers().isActive("publish")) {
        ctx.timers().start("publish", new Room.Publish(), Duration.ofMillis(500));
      }
    }
  }

  static final ActorType<Room> ROOM =
      ActorType.of("room", Room.class, () -> Actor.handler(Presence::new))
          .withConstantInitialState();

  private static Probe<Online> enter(ActorSystem system, String user) {
    ActorStream<Online> lists = ActorStream.of(system, ROOM, "a", to -> new Room.Watch(user, to));
    return Probe.in(system, user, lists);
  }

  @Test
  void absenceShowsOnlyAfterTheGracePeriod() {
    try (var system = TestSystem.create("chat", TestSettings::withVirtualTime)) {
      Probe<Online> ada = enter(system, "ada");
      Probe<Online> bob = enter(system, "bob");
      Probe<Online> eve = enter(system, "eve");
      system.advanceThrough(Duration.ofSeconds(5));
      ada.expect(new Online(Set.of("ada", "bob", "eve")));
      system.actor(ROOM, "a").stop();
      system.advanceThrough(Duration.ofMillis(4_900));
      eve.stop();
      ada.expectNothing();
      system.advanceThrough(Duration.ofMillis(200));
      ada.expect(new Online(Set.of("ada", "bob")));
      bob.stop();
      system.advanceThrough(Duration.ofMillis(500));
      ada.expect(new Online(Set.of("ada")));
    }
  }

  @Test
  void readersThatLeaveTogetherCauseOneList() {
    try (var system = TestSystem.create("chat", TestSettings::withVirtualTime)) {
      Probe<Online> ada = enter(system, "ada");
      var guests = IntStream.range(0, 50).mapToObj(i -> enter(system, "guest-" + i)).toList();
      system.advanceThrough(Duration.ofSeconds(5));
      assertEquals(51, ada.expectType(Online.class).users().size());
      guests.forEach(Probe::stop);
      system.advanceThrough(Duration.ofSeconds(5));
      assertEquals(List.of(new Online(Set.of("ada"))), ada.drain());
    }
  }

  @Test
  @Tag("gate")
  void secondMoveDuringTheGracePeriodBeginsItAgain() {
    var time = new VirtualTime();
    try (var cluster =
        DevelopmentCluster.start(
            1, node -> node.withTypes(ROOM).withSystem(it -> it.withTimeSource(time)))) {
      var clock = new ClockDriver(time, Duration.ofSeconds(30), cluster::nodes);
      Cluster host = cluster.node(0);
      Cluster front = cluster.add(ClusterSettings::withClient);
      Probe<Online> ada = enter(front, "ada");
      Probe<Online> _ = enter(front, "bob");
      List<Online> seen = new ArrayList<>();
      Runnable hasNewList = () -> assertTrue(seen.addAll(ada.drain()));
      clock.advanceUntil(ClockDriver.MAX_STEP, hasNewList);

      Cluster next = cluster.add();
      cluster.leave(host);
      Duration secondMove = time.elapsed().plusSeconds(4);
      clock.advanceUntil(
          ClockDriver.MAX_STEP, () -> assertTrue(time.elapsed().compareTo(secondMove) >= 0));
      Cluster _ = cluster.add();
      cluster.leave(next);
      clock.advanceUntil(ClockDriver.MAX_STEP, hasNewList);
      assertEquals(Collections.nCopies(2, new Online(Set.of("ada", "bob"))), seen);
      assertTrue(time.elapsed().compareTo(secondMove.plusSeconds(5)) >= 0);
      cluster.leave(front); // a client needs a member that confirms its leave
    }
  }
}
