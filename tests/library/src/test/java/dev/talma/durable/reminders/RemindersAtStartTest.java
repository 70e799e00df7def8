package dev.talma.durable.reminders;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.Context;
import dev.talma.durable.ActorId;
import dev.talma.durable.AtDesk;
import dev.talma.durable.Desk.Job;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests reminders that the code at the start of an actor sets, and their lookup.
@ParameterizedClass
@EnumSource
class RemindersAtStartTest extends AtDesk {
  private static final Duration HOUR = Duration.ofHours(1);

  private Instant due(String key) {
    AtomicReference<Instant> due = new AtomicReference<>();
    desk.run("a", ctx -> due.set(ctx.reminder(key).orElseThrow().due()));
    return due.get();
  }

  @Test
  @Tag("DU-28")
  void periodicReminderKeepsItsDueTime() {
    desk.atStart = ctx -> ctx.remindEvery("check", HOUR, new Job.Do("check"));
    Instant first = due("check");
    desk.time.advance(Duration.ofMinutes(40));
    desk.restart();
    assertEquals(first, due("check"));
    desk.time.advance(Duration.ofMinutes(20));
    desk.awaitStored("a", "check");
  }

  @Test
  @Tag("DU-28")
  void messageCanPostponePeriodicReminder() {
    desk.run("a", ctx -> ctx.remindEvery("check", HOUR, new Job.Do("check")));
    desk.time.advance(Duration.ofMinutes(40));
    desk.run("a", ctx -> ctx.remindEvery("check", HOUR, new Job.Do("check")));
    assertEquals(desk.time.now().plus(HOUR), due("check"));
  }

  @Test
  @Tag("DU-28")
  void dueReminderComesAlthoughStartSetsItAgain() {
    desk.atStart = ctx -> ctx.remind("once", HOUR, new Job.Do("ring"));
    Instant _ = due("once");
    desk.close();
    desk.time.advance(HOUR.multipliedBy(3));
    desk.run("a", ctx -> assertEquals(Optional.empty(), ctx.reminder("once")));
    assertEquals(List.of("ring"), desk.stored("a"));
  }

  @Test
  @Tag("DU-55")
  void otherMessageOfTheStartAppliesAfterTheDueOne() {
    desk.atStart = ctx -> ctx.remind("once", HOUR, new Job.Do("ring"));
    Instant _ = due("once");
    desk.close();
    desk.atStart = ctx -> ctx.remind("once", HOUR, new Job.Do("knock"));
    desk.time.advance(HOUR.multipliedBy(3));
    assertEquals(desk.time.now().plus(HOUR), due("once"));
    assertEquals(List.of("ring"), desk.stored("a"));
  }

  @Test
  @Tag("DU-28")
  void startOfActorIsStoredWithoutAnyMessage() {
    desk.atStart = ctx -> ctx.remind("once", HOUR, new Job.Do("ring"));
    desk.changeType(type -> type.withAlwaysRunning("a"));
    ActorSystem _ = desk.system();
    desk.eventually(() ->
        assertEquals(
            Optional.of(1),
            desk.store.read(new ActorId("desk", "a")).map(data -> data.timers().size())));
  }

  @Test
  @Tag("DU-28")
  void remindersAreListedInTheOrderInWhichTheyCome() {
    Instant now = desk.time.now();
    desk.run(
        "a",
        ctx -> {
          ctx.remindEvery("late", HOUR.multipliedBy(2), new Job.Do("2"));
          ctx.remind("early", HOUR, new Job.Do("1"));
        });
    desk.restart();
    desk.run(
        "a",
        ctx -> {
          assertEquals(
              List.of(
                  new Context.Reminder<Job>(
                      "early", now.plus(HOUR), Optional.empty(), new Job.Do("1")),
                  new Context.Reminder<Job>(
                      "late",
                      now.plus(HOUR.multipliedBy(2)),
                      Optional.of(HOUR.multipliedBy(2)),
                      new Job.Do("2"))),
              ctx.reminders());
          assertEquals(Optional.empty(), ctx.reminder("none"));
        });
  }
}
