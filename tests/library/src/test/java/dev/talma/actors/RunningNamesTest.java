package dev.talma.actors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.SystemClosedException;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.TestActors;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the list of running actors, alone and in a cluster.
class RunningNamesTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  record Visit() implements Request<Visit, Integer> {}

  private static final ActorType<Visit> ROOM = counter("room");
  private static final ActorType<Visit> HALL = counter("hall");

  private static ActorType<Visit> counter(String name) {
    return ActorType.of(
            name,
            Visit.class,
            () ->
                Actor.<Visit, Integer>stateful(
                    () -> 0,
                    (count, visit, ctx) -> {
                      ctx.reply(visit, count + 1);
                      return count + 1;
                    }))
        .withState(Integer.class);
  }

  private static List<String> start(ActorSystem system, ActorType<Visit> type, int count) {
    List<String> names = IntStream.range(0, count).mapToObj(i -> "r" + (1000 + i)).toList();
    names
        .reversed()
        .forEach(name -> assertEquals(1, system.actor(type, name).ask(new Visit(), LONG)));
    return names;
  }

  private static void checkPages(ActorSystem system) throws InterruptedException {
    assertEquals(List.of(), system.runningNames(ROOM, "", 10));
    List<String> rooms = start(system, ROOM, 12);
    List<String> halls = start(system, HALL, 2);
    assertEquals(rooms.subList(0, 5), system.runningNames(ROOM, "", 5));
    assertEquals(rooms.subList(5, 12), system.runningNames(ROOM, rooms.get(4), Integer.MAX_VALUE));
    assertEquals(halls, system.runningNames(HALL, "", 10));
    var first = system.actor(ROOM, rooms.getFirst());
    first.stop();
    assertTrue(first.awaitTermination(LONG));
    assertEquals(rooms.subList(1, 12), system.runningNames(ROOM, "", 100));
    assertThrows(IllegalArgumentException.class, () -> system.runningNames(ROOM, "", 0));
  }

  @Test
  @Tag("N-16")
  void systemListsPagesOfOneType() throws InterruptedException {
    try (var system = ActorSystem.create("alone")) {
      checkPages(system);
    }
  }

  @Test
  @Tag("N-16")
  void actorStaysListedThroughTrialMoves() {
    try (var system = ActorSystem.create("alone")) {
      var room = system.actor(TestActors.moving(ROOM), "a");
      for (int i = 1; i <= 300; i++) {
        assertEquals(i, room.ask(new Visit()));
        assertEquals(List.of("a"), system.runningNames(ROOM, "", 10));
      }
    }
  }

  @Test
  @Tag("N-16")
  void storedActorThatDoesNotRunIsNotListed() {
    var store = new MemoryStore();
    ActorType<Visit> stored = ROOM.durable();
    try (var system = ActorSystem.create("first", s -> s.withStore(store))) {
      List<String> names = start(system, stored, 2);
      assertEquals(names, system.runningNames(stored, "", 10));
      system.actor(stored, names.getFirst()).stop();
      Await.untilPasses(
          () -> assertEquals(names.subList(1, 2), system.runningNames(stored, "", 10)));
      assertEquals(names, system.names(stored, "", 10));
    }
  }

  @Test
  @Tag("C-66")
  void nodeRejectsUnregisteredType() {
    try (var cluster = DevelopmentCluster.start(1, ROOM)) {
      Cluster node = cluster.node(0);
      var ofList =
          assertThrows(IllegalArgumentException.class, () -> node.runningNames(HALL, "", 10));
      var ofLookup = assertThrows(IllegalArgumentException.class, () -> node.actor(HALL, "a"));
      assertEquals(ofLookup.getMessage(), ofList.getMessage());
    }
  }

  @Test
  @Tag("C-66")
  void clientListsPagesOfAllMembers() throws InterruptedException {
    try (var cluster = DevelopmentCluster.start(2, ROOM, HALL)) {
      Cluster client = cluster.add(ClusterSettings::withClient);
      checkPages(client);
      cluster.leave(client);
      assertThrows(SystemClosedException.class, () -> client.runningNames(ROOM, "", 10));
    }
  }

  @Test
  @Tag("gate")
  @Tag("C-66")
  void eachListIsCompleteWhileNodesJoinAndLeave() throws Exception {
    try (var cluster = DevelopmentCluster.start(2, ROOM)) {
      Cluster asker = cluster.node(0);
      List<String> rooms = start(asker, ROOM, 200);
      var deploy =
          new FutureTask<>(
              () -> {
                for (int i = 0; i < 3; i++) {
                  Cluster _ = cluster.add();
                  cluster.leave(cluster.node(1));
                }
              },
              true);
      var _ = Thread.ofPlatform().start(deploy);
      do {
        assertEquals(rooms, asker.runningNames(ROOM, "", 1000));
      } while (!deploy.isDone());
      assertTrue(deploy.get());
    }
  }

  @Test
  @Tag("gate")
  @Tag("C-66")
  void actorsOfCrashedNodeLeaveTheList() {
    try (var cluster =
        DevelopmentCluster.start(
            2, c -> c.withTypes(ROOM).withSystem(s -> s.withAskTimeout(LONG)))) {
      Cluster asker = cluster.node(0);
      List<String> kept =
          start(asker, ROOM, 30).stream()
              .filter(name -> asker.owner(ROOM, name).orElseThrow().id().equals(asker.id()))
              .toList();
      cluster.crash(cluster.node(1));
      assertEquals(kept, asker.runningNames(ROOM, "", 100));
    }
  }

  @Test
  @Tag("N-16")
  void eachPageHasTheNamesThatRunAtItsTime() throws InterruptedException {
    long seed = Long.getLong("talma.seed", 1);
    var random = new SplittableRandom(seed);
    var running = new TreeSet<String>();
    try (var system = ActorSystem.create("rooms")) {
      for (int step = 0; step < 3_000; step++) {
        String name = "r" + random.nextInt(60);
        switch (random.nextInt(5)) {
          case 0, 1 -> {
            var _ = system.actor(ROOM, name).ask(new Visit(), LONG);
            running.add(name);
          }
          case 2 -> {
            var room = system.actor(ROOM, name);
            room.stop();
            assertTrue(room.awaitTermination(LONG));
            running.remove(name);
          }
          case 3 -> system.actor(HALL, name).stop();
          default ->
              assertEquals(
                  running.tailSet(name, false).stream().limit(1 + step % 7).toList(),
                  system.runningNames(ROOM, name, 1 + step % 7),
                  "step " + step + ", seed " + seed);
        }
      }
    }
  }
}
