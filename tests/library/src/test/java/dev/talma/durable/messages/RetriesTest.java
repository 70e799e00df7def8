package dev.talma.durable.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Restart;
import dev.talma.durable.ActorId;
import dev.talma.durable.AtDesk;
import dev.talma.durable.Desk.Job;
import dev.talma.durable.ParkedWork;
import dev.talma.durable.Retries;
import dev.talma.otp.GenServer;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests stored work whose handler throws an exception.
@ParameterizedClass
@EnumSource
class RetriesTest extends AtDesk {

  @Test
  @Tag("DU-23")
  void failedMessageComesAgainBeforeLaterMessages() {
    desk.fail("2", 3);
    desk.send("b", "1", "2", "3");
    desk.send("b", "4");
    desk.awaitStored("b", "1", "2", "3", "4");
    assertEquals(List.of(1, 4, 1, 1), Stream.of("1", "2", "3", "4").map(desk::attempts).toList());
    assertEquals(0, desk.system().parkedWork().count());
  }

  @Test
  @Tag("DU-23")
  void messageIsParkedAfterItsAttemptsAndLaterMessagesGoOn() {
    desk.fail("bad", 5);
    try (LoggedErrors log = new LoggedErrors()) {
      desk.send("b", "bad", "good");
      ParkedWork.Item item = desk.awaitParked();
      desk.awaitStored("b", "good");
      assertEquals(5, desk.attempts("bad"));
      assertEquals(
          new ParkedWork.Item(
              item.id(),
              new ActorId("desk", "b"),
              Optional.of(new ActorId("desk", "sender")),
              Optional.empty(),
              "{\"type\":\"Do\",\"what\":\"bad\"}",
              "java.io.IOException: bad fails",
              5,
              false,
              item.since()),
          item);
      assertTrue(log.messages().stream().anyMatch(line -> line.contains(item.id())));
    }
  }

  @Test
  @Tag("DU-23")
  void parkedMessageSurvivesRestartAndIsRetriedOnce() {
    desk.fail("bad", 6);
    desk.send("b", "bad");
    String id = desk.awaitParked().id();
    desk.restart();
    assertEquals(5, desk.attempts("bad"));
    assertTrue(desk.system().parkedWork().retry(id));
    assertFalse(desk.system().parkedWork().retry(id));
    desk.awaitStored("b", "bad");
    assertEquals(7, desk.attempts("bad"));
    desk.eventually(
        () -> assertEquals(List.of(), desk.store.failures(List.of(new ActorId("desk", "sender")))));
  }

  @Test
  @Tag("DU-23")
  void parkedWorkIsListedInPagesAndDiscarded() {
    desk.changeType(type -> type.withRetries(new Retries(1, Backoff.standard())));
    Stream.of("1", "2", "3").forEach(job -> desk.fail(job, 1));
    desk.send("b", "1", "2", "3");
    ParkedWork parked = desk.system().parkedWork();
    desk.eventually(() -> assertEquals(3, parked.count()));
    List<ParkedWork.Item> all = parked.list(5);
    assertEquals(all.subList(0, 2), parked.list(2));
    assertEquals(all.subList(2, 3), parked.listAfter(all.get(1), 2));
    assertTrue(parked.discard(all.getFirst().id()));
    assertFalse(parked.discard(all.getFirst().id()));
    assertFalse(parked.retry(all.getFirst().id()));
    assertEquals(all.subList(1, 3), parked.list(5));
    assertThrows(IllegalArgumentException.class, () -> parked.list(0));
  }

  @Test
  @Tag("DU-37")
  void systemWithoutTheTypeCannotDiscardItsWork() {
    desk.fail("bad", 5);
    desk.send("b", "bad");
    String id = desk.awaitParked().id();
    try (ActorSystem other = ActorSystem.create("other", s -> s.withStore(desk.store))) {
      assertThrows(IllegalStateException.class, () -> other.parkedWork().discard(id));
    }
    assertEquals(1, desk.system().parkedWork().count());
  }

  @Test
  @Tag("DU-23")
  void attemptsAreCountedThroughRestarts() {
    desk.fail("bad", 100);
    desk.send("b", "bad");
    List<ActorId> sender = List.of(new ActorId("desk", "sender"));
    Await.until("the first attempt is stored", () -> !desk.store.failures(sender).isEmpty());
    desk.restart();
    assertEquals(5, desk.awaitParked().attempts());
    assertEquals(5, desk.attempts("bad"));
  }

  @Test
  @Tag("DU-23")
  void reminderIsRetriedThenParkedAndCanBeRetried() {
    desk.fail("ring", 5);
    desk.run("a", ctx -> ctx.remind("alarm", Duration.ofSeconds(1), new Job.Do("ring")));
    ParkedWork.Item item = desk.awaitParked();
    assertEquals(Optional.of("alarm"), item.reminder());
    assertEquals(5, desk.attempts("ring"));
    desk.awaitCrashes(5);
    desk.run("a", ctx -> ctx.remind("alarm", Duration.ofDays(1), new Job.Do("tomorrow")));
    assertTrue(desk.system().parkedWork().retry(item.id()));
    desk.awaitStored("a", "ring");
    desk.run(
        "a",
        ctx -> assertEquals(new Job.Do("tomorrow"), ctx.reminder("alarm").orElseThrow().message()));
    assertEquals(List.of(), desk.store.failures(List.of(new ActorId("desk", "a"))));
  }

  @Test
  @Tag("DU-23")
  void periodicReminderGoesOnAfterOneOfItsMessagesIsParked() {
    desk.fail("tick", 5);
    desk.run("a", ctx -> ctx.remindEvery("clock", Duration.ofHours(1), new Job.Do("tick")));
    desk.time.advance(Duration.ofHours(1));
    var _ = desk.awaitParked();
    desk.time.advance(Duration.ofHours(1));
    desk.awaitStored("a", "tick");
  }

  @ParameterizedTest
  @Tag("DU-23")
  @ValueSource(booleans = {false, true})
  void cancelledReminderIsNotRetried(boolean isStartedBySearch) {
    if (isStartedBySearch) {
      // The first search looks 10 s ahead, and misses this retry. The search after 10 s finds it.
      desk.changeType(
          type -> type.withRetries(new Retries(5, Backoff.fixed(Duration.ofSeconds(14)))));
    }
    desk.fail("ring", 100);
    desk.run("a", ctx -> ctx.remind("alarm", Duration.ZERO, new Job.Do("ring")));
    List<ActorId> owner = List.of(new ActorId("desk", "a"));
    Await.until("the attempt is stored", () -> !desk.store.failures(owner).isEmpty());
    desk.awaitCrashes(1);
    if (isStartedBySearch) {
      desk.time.advance(Duration.ofSeconds(10));
      Await.until("the next actor has started", () -> desk.system().counters().started() == 2);
    }
    desk.run("a", ctx -> ctx.cancelReminder("alarm"));
    assertEquals(List.of(), desk.store.failures(owner));
    desk.time.advance(Duration.ofMinutes(1));
    desk.run("a", _ -> {});
    assertEquals(1, desk.attempts("ring"));
  }

  @Test
  @Tag("DU-23")
  void onlyTheMessageWhoseStateIsRefusedIsParked() {
    desk.send("b", "1", "2", "unwritable", "4", "5");
    ParkedWork.Item item = desk.awaitParked();
    assertTrue(
        item.message().contains("unwritable") && item.error().contains("no text"), item::toString);
    desk.awaitStored("b", "1", "2", "4", "5");
  }

  @Test
  @Tag("DU-23")
  void reminderWhoseStateIsRefusedIsParked() {
    desk.run("a", ctx -> ctx.remind("alarm", Duration.ZERO, new Job.Do("unwritable")));
    assertEquals(5, desk.awaitParked().attempts());
    assertEquals(List.of(), desk.store.read(new ActorId("desk", "a")).orElseThrow().timers());
  }

  @Test
  @Tag("DU-23")
  void castToActorThatIsNoServerIsParked() {
    desk.run("a", ctx -> GenServer.cast(desk.at(ctx, "b"), new Job.Do("cast")));
    assertTrue(desk.awaitParked().error().contains("does not understand"));
  }

  @Test
  @Tag("DU-23")
  void receiverInMemoryGetsRetriesInOrder() {
    List<String> got = new CopyOnWriteArrayList<>();
    AtomicInteger failures = new AtomicInteger(2);
    Actor<String> printer =
        Actor.<String>handler(() ->
                (text, _) -> {
                  if (text.equals("1") && failures.getAndDecrement() > 0) {
                    throw new IOException("no paper");
                  }
                  got.add(text);
                })
            .supervised(Restart.always());
    ActorType<String> type = ActorType.of("printer", String.class, () -> printer);
    desk.addType(type);
    desk.run("a", ctx -> Stream.of("1", "2", "3").forEach(ctx.system().actor(type, "p")::send));
    desk.eventually(() -> assertEquals(List.of("1", "2", "3"), got));
  }

  @ParameterizedTest
  @Tag("DU-23")
  @ValueSource(booleans = {false, true})
  void periodicReminderThatKeepsFailingParksEachPeriod(boolean isPartlyDone) {
    desk.changeType(type -> type.withRetries(new Retries(1, Retries.standard().backoff())));
    desk.on(
        "tick",
        ctx -> {
          if (desk.attempts("tick") <= 7) {
            if (isPartlyDone) {
              desk.at(ctx, "b").send(new Job.Do("half"));
              ctx.stored();
            }
            throw new IOException("the supplier is down");
          }
        });
    desk.run("a", ctx -> ctx.remindEvery("clock", Duration.ofSeconds(1), new Job.Do("tick")));
    desk.eventually(() -> assertTrue(desk.stored("a").contains("tick")));
    assertEquals(7, desk.system().parkedWork().count());
    assertEquals(List.of(), desk.store.failures(List.of(new ActorId("desk", "a"))));

    desk.run("a", ctx -> ctx.cancelReminder("clock"));
    int ticks = Collections.frequency(desk.stored("a"), "tick");
    var parked = desk.system().parkedWork();
    parked.list(9).forEach(it -> assertTrue(parked.retry(it.id())));
    desk.eventually(() -> assertEquals(ticks + 7, Collections.frequency(desk.stored("a"), "tick")));
  }
}
