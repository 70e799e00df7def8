package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests named actors that always run, even if no actor sends them a message. The actors are spread
/// over several nodes.
@Tag("gate")
class AlwaysRunningActorsTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final String[] NAMES = {"a", "b", "c", "d", "e", "f", "g", "h"};

  /// The names of the actors that run, with the names of their nodes.
  private final Map<String, String> running = new ConcurrentHashMap<>();

  private final ActorType<String> sweeper =
      ActorType.of("sweeper", String.class, this::sweeper).withAlwaysRunning(NAMES);

  private Actor<String> sweeper(String name) {
    return (mailbox, ctx) -> {
      running.put(name, ctx.system().name());
      mailbox.forEach(_ -> {});
    };
  }

  /// The clock of the actors stands still, so no periodic check can start them.
  @Test
  @Tag("C-37")
  void eachRunsOnOneNodeAndOnAnotherOneAfterLeaveOrCrash() {
    try (var cluster =
        DevelopmentCluster.start(
            3, c -> c.withTypes(sweeper).withSystem(s -> s.withTimeSource(new VirtualTime())))) {
      Await.until("all run on their owners", LONG, () -> runOnOwners(cluster.node(0)));
      cluster.leave(cluster.node(2));
      Await.until("all run after the leave", LONG, () -> runOnOwners(cluster.node(0)));
      cluster.crash(cluster.node(1));
      cluster.awaitMembers();
      Await.until("all run after the crash", LONG, () -> runOnOwners(cluster.node(0)));
    }
  }

  private boolean runOnOwners(Cluster node) {
    return Stream.of(NAMES)
        .allMatch(name -> node.owner(sweeper, name).orElseThrow().name().equals(running.get(name)));
  }

  /// The reminder is due just after the crash, and before the next periodic search.
  @Test
  @Tag("C-37")
  @Tag("long")
  void actorWithDueReminderStartsOnNewOwner() {
    var time = new VirtualTime();
    var store = new MemoryStore();
    ActorType<Alarm> type =
        ActorType.of("alarm", Alarm.class, this::alarm).withState(Integer.class).durable();
    try (var cluster =
        DevelopmentCluster.start(
            2, c -> c.withTypes(type).withSystem(s -> s.withTimeSource(time).withStore(store)))) {
      Cluster doomed = cluster.node(1);
      String name =
          Stream.iterate(0, i -> i + 1)
              .map(i -> "alarm-" + i)
              .filter(each -> doomed.owner(type, each).orElseThrow().id().equals(doomed.id()))
              .findFirst()
              .orElseThrow();
      assertEquals(1, doomed.actor(type, name).ask(new Alarm.Wind(), LONG));
      cluster.crash(doomed);
      Cluster next = cluster.node(0);
      Await.until("it starts", LONG, () -> next.find("/alarm:" + name).isPresent());
      assertEquals(1, next.actor(type, name).ask(new Alarm.Count(), LONG)); // its timer is set now
      time.advance(Duration.ofSeconds(1));
      Await.until("it rings", LONG, () -> "node-1".equals(running.get(name)));
    }
  }

  sealed interface Alarm {
    record Wind() implements Alarm, Request<Alarm, Integer> {}

    record Count() implements Alarm, Request<Alarm, Integer> {}

    record Ring() implements Alarm {}
  }

  private Actor<Alarm> alarm(String name) {
    return Actor.stateful(
        () -> 0,
        (count, message, ctx) -> {
          switch (message) {
            case Alarm.Wind wind -> {
              ctx.remind("ring", Duration.ofSeconds(1), new Alarm.Ring());
              ctx.reply(wind, count + 1);
            }
            case Alarm.Count asked -> ctx.reply(asked, count);
            case Alarm.Ring() -> running.put(name, ctx.system().name());
          }
          return count + 1;
        });
  }
}
