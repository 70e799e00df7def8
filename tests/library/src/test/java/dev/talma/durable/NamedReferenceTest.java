package dev.talma.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.TargetStoppedException;
import dev.talma.durable.Desk.Job;
import dev.talma.durable.overload.ClockDriver;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// The contract of references to names, which is the same alone and in a cluster.
@ParameterizedClass
@EnumSource
class NamedReferenceTest extends AtDesk {

  @Test
  @Tag("DU-27")
  void referenceWorksAfterCrashKillStopAndIdleEnd() throws Exception {
    desk.changeType(type -> type.withIdleTimeout(Duration.ofMinutes(1)));
    desk.fail("crash", 1);
    ActorRef<Job> kept = desk.at("a");
    assertThrows(TargetStoppedException.class, () -> kept.ask(new Job.Ask("crash")));
    assertEquals(List.of(), kept.ask(new Job.Ask("1")));
    kept.kill();
    assertTrue(kept.awaitTermination(Duration.ofSeconds(30)));
    assertEquals(List.of("1"), kept.ask(new Job.Ask("2")));
    kept.stop();
    assertEquals(List.of("1", "2"), kept.ask(new Job.Read()));
    new ClockDriver(desk.time)
        .jumpUntil(Duration.ofMinutes(1), () -> assertEquals(0, desk.system().counters().live()));
    assertEquals(List.of("1", "2"), kept.ask(new Job.Read()));
    assertEquals(kept, desk.at("a"));
  }

  @Test
  @Tag("DU-27")
  void askAfterCrashWaitsForEndOfChildren() {
    CountDownLatch gate = new CountDownLatch(1);
    desk.on(
        "crash",
        ctx -> {
          ctx.spawn(Actor.<String>of(String.class, (_, _) -> gate.await()));
          throw new IOException("on purpose");
        });
    ActorRef<Job> kept = desk.at("a");
    assertThrows(TargetStoppedException.class, () -> kept.ask(new Job.Ask("crash")));
    var next = kept.askAsync(new Job.Read());
    gate.countDown();
    assertEquals(List.of(), next.join());
  }

  @Test
  @Tag("DU-27")
  void selfSenderAndMonitorGiveTheSameReference() {
    List<ActorRef<?>> seen = new CopyOnWriteArrayList<>();
    desk.atStart = ctx -> ctx.onRestore(Object.class, saved -> saved); // no actor moves
    desk.on(
        "look",
        ctx -> {
          seen.add(ctx.sender().orElseThrow());
          var _ =
              ctx.monitor(
                  desk.at(ctx, "a"),
                  down -> {
                    seen.add(down.ref());
                    return new Job.Do("down");
                  });
        });
    desk.run(
        "a",
        ctx -> {
          seen.add(ctx.self());
          desk.at(ctx, "b").send(new Job.Do("look"));
        });
    desk.awaitStored("b", "look");
    ActorRef<Job> a = desk.at("a");
    a.stop();
    desk.awaitStored("b", "look", "down");
    assertEquals(List.of(a, a, a), seen);
  }

  record Members(Set<ActorRef<Job>> all) {}

  record Join(ActorRef<Job> member) implements Request<Join, Integer> {}

  private static Actor<Join> room() {
    return Actor.<Join, Members>stateful(
        () -> new Members(Set.of()),
        (members, join, ctx) -> {
          Set<ActorRef<Job>> all = new HashSet<>(members.all());
          all.add(join.member());
          ctx.reply(join, all.size());
          return new Members(all);
        });
  }

  @Test
  @Tag("DU-27")
  void storedReferenceEqualsNewReference() {
    ActorType<Join> room =
        ActorType.of("room", Join.class, NamedReferenceTest::room)
            .withState(Members.class)
            .durable();
    desk.addType(room);
    assertEquals(1, desk.system().actor(room, "r").ask(new Join(desk.at("ada"))));
    desk.restart();
    assertEquals(1, desk.system().actor(room, "r").ask(new Join(desk.at("ada"))));
    assertEquals(2, desk.system().actor(room, "r").ask(new Join(desk.at("bob"))));
  }
}
