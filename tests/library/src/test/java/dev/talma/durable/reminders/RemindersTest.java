package dev.talma.durable.reminders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.TargetStoppedException;
import dev.talma.durable.Account;
import dev.talma.durable.ActorId;
import dev.talma.durable.MarkedStores;
import dev.talma.durable.overload.ClockDriver;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests timers that survive the end of the process.
class RemindersTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final MemoryStore store = MarkedStores.knowing("alarm", "payer", "loop", "stateful");
  private final VirtualTime time = new VirtualTime();
  private ActorSystem system;

  /// The messages of an actor that counts its reminders.
  sealed interface Alarm {
    record Set(Duration delay) implements Alarm, Request<Alarm, Integer> {}

    record Every(Duration period) implements Alarm, Request<Alarm, Integer> {}

    record Cancel() implements Alarm, Request<Alarm, Integer> {}

    record SetAndCrash(Duration delay) implements Alarm, Request<Alarm, Integer> {}

    record Rung() implements Alarm {}

    record CrashWhenRung(Duration delay) implements Alarm, Request<Alarm, Integer> {}

    record RungAndCrash() implements Alarm {}

    record Count() implements Alarm, Request<Alarm, Integer> {}
  }

  private static final ActorType<Alarm> ALARM =
      ActorType.of("alarm", Alarm.class, RemindersTest::alarm).withState(Integer.class).durable();

  private static Actor<Alarm> alarm() {
    return Actor.<Alarm, Integer>stateful(
        () -> 0,
        (count, message, ctx) -> {
          switch (message) {
            case Alarm.Set set -> {
              ctx.remind("ring", set.delay, new Alarm.Rung());
              ctx.reply(set, count);
            }
            case Alarm.Every every -> {
              ctx.remindEvery("ring", every.period, new Alarm.Rung());
              ctx.reply(every, count);
            }
            case Alarm.Cancel cancel -> {
              ctx.cancelReminder("ring");
              ctx.reply(cancel, count);
            }
            case Alarm.SetAndCrash set -> {
              ctx.remind("ring", set.delay, new Alarm.Rung());
              throw new IllegalStateException("a crash after a reminder was set");
            }
            case Alarm.CrashWhenRung set -> {
              ctx.remind("crash", set.delay, new Alarm.RungAndCrash());
              ctx.reply(set, count);
            }
            case Alarm.RungAndCrash _ -> throw new IllegalStateException("a crash when reminded");
            case Alarm.Rung _ -> {
              return count + 1;
            }
            case Alarm.Count get -> ctx.reply(get, count);
          }
          return count;
        });
  }

  @BeforeEach
  void start() {
    system =
        ActorSystem.create("clock", settings -> settings.withStore(store).withTimeSource(time));
  }

  @AfterEach
  void close() {
    system.close();
  }

  private ActorRef<Alarm> alarm(String name) {
    return system.actor(ALARM, name);
  }

  private void awaitCount(int expected) {
    Await.untilPasses(() -> assertEquals(expected, alarm("a").askAsync(new Alarm.Count()).join()));
  }

  @Test
  @Tag("DU-12")
  void reminderComesWhenItIsDue() {
    alarm("a").ask(new Alarm.Set(HOUR));
    time.advance(HOUR.minusSeconds(1));
    awaitCount(0);
    time.advance(Duration.ofSeconds(1));
    awaitCount(1);
  }

  @Test
  @Tag("DU-12")
  void reminderStartsActorAfterOutage() {
    alarm("a").ask(new Alarm.Set(HOUR));
    system.close();
    time.advance(HOUR.multipliedBy(5));
    start();
    alarm("b").ask(new Alarm.Count()); // now the system knows the type
    Await.until(
        "the reminder has changed the state",
        () -> store.state(new ActorId("alarm", "a")).equals(Optional.of("1")));
    awaitCount(1);
  }

  @Test
  @Tag("DU-12")
  void systemThatKnowsTheTypeStartsActorAfterOutage() {
    alarm("a").ask(new Alarm.Set(HOUR));
    system.close();
    time.advance(HOUR);
    system =
        ActorSystem.create("clock", s -> s.withStore(store).withTimeSource(time).withTypes(ALARM));
    Await.until(
        "the reminder has changed the state",
        () -> store.state(new ActorId("alarm", "a")).equals(Optional.of("1")));
  }

  @Test
  @Tag("DU-12")
  void reminderOfOutageComesBeforeFirstMessage() {
    alarm("a").ask(new Alarm.Set(HOUR));
    system.close();
    time.advance(HOUR);
    start();
    assertEquals(1, alarm("a").ask(new Alarm.Count()));
  }

  @Test
  @Tag("DU-12")
  void reminderStartsActorThatHasEndedBecauseItWasIdle() {
    ActorRef<Alarm> sleepy = system.actor(ALARM.withIdleTimeout(Duration.ofMinutes(1)), "a");
    sleepy.ask(new Alarm.Set(HOUR));
    time.advance(HOUR);
    Await.until(
        "the reminder has changed the state",
        () -> store.state(new ActorId("alarm", "a")).equals(Optional.of("1")));
  }

  @Test
  @Tag("DU-12")
  void lateReminderComesOnceAndThenInTime() {
    alarm("a").ask(new Alarm.Every(HOUR));
    system.close();
    time.advance(HOUR.multipliedBy(5).plusMinutes(30));
    start();
    awaitCount(1);
    time.advance(Duration.ofMinutes(30));
    awaitCount(2);
  }

  @Test
  @Tag("DU-12")
  void cancelledReminderDoesNotCome() {
    alarm("a").ask(new Alarm.Set(HOUR));
    alarm("a").ask(new Alarm.Cancel());
    time.advance(HOUR.multipliedBy(2));
    awaitCount(0);
    system.close();
    start();
    awaitCount(0);
  }

  @Test
  @Tag("DU-3")
  void reminderOfMessageThatCrashesIsNotSet() {
    assertThrows(TargetStoppedException.class, () -> alarm("a").ask(new Alarm.SetAndCrash(HOUR)));
    time.advance(HOUR.multipliedBy(2));
    awaitCount(0);
  }

  @Test
  @Tag("DU-12")
  void reminderThatCrashesItsActorStaysStored() {
    alarm("a").ask(new Alarm.CrashWhenRung(HOUR));
    var ended = alarm("a").onExit(); // the search for due actors may start the next actor at once
    time.advance(HOUR);
    Await.until("the actor has crashed", ended::isDone);
    assertInstanceOf(ExitReason.Crashed.class, ended.join());
    assertEquals(1, store.read(new ActorId("alarm", "a")).orElseThrow().timers().size());
  }

  /// The system starts at most 1,000 actors with due reminders at the same time.
  @Test
  @Tag("DU-12")
  void actorsThatCannotStartDoNotKeepLaterOnesFromStarting() {
    IntStream.range(0, 1_000).forEach(i -> alarm("stuck " + i).ask(new Alarm.Set(HOUR)));
    alarm("late").ask(new Alarm.Set(HOUR.plusSeconds(1)));
    system.close();
    time.advance(HOUR.multipliedBy(2));
    start();
    ActorType<Alarm> broken =
        ActorType.of(
                "alarm",
                Alarm.class,
                name -> {
                  if (name.startsWith("stuck")) {
                    throw new IllegalStateException("this actor cannot start");
                  }
                  return alarm();
                })
            .withState(Integer.class)
            .durable();
    ActorRef<Alarm> _ = system.actor(broken, "other");
    new ClockDriver(time)
        .jumpUntil(
            Duration.ofSeconds(10),
            () -> assertEquals(Optional.of("1"), store.state(new ActorId("alarm", "late"))));
  }

  /// The messages of a payer, an actor that pays an account when a reminder is due. The payer
  /// counts its payments.
  sealed interface Payer {
    record PayLater(Duration delay, int times, ActorRef<Account> to)
        implements Payer, Request<Payer, Integer> {}

    record PayNow(int times, ActorRef<Account> to) implements Payer {}

    record Count() implements Payer, Request<Payer, Integer> {}
  }

  private final ActorType<Payer> payer =
      ActorType.of("payer", Payer.class, this::payer).withState(Integer.class).durable();

  /// How often a payer has paid. A payment also counts if the store then refuses the payer's new
  /// state.
  private final AtomicInteger paid = new AtomicInteger();

  private Actor<Payer> payer() {
    return Actor.<Payer, Integer>stateful(
        () -> 0,
        (count, message, ctx) ->
            switch (message) {
              case Payer.PayLater later -> {
                ctx.remind("pay", later.delay, new Payer.PayNow(later.times, later.to));
                ctx.reply(later, count);
                yield count;
              }
              case Payer.PayNow(int times, ActorRef<Account> to) -> {
                to.ask(new Account.Deposit(10));
                paid.incrementAndGet();
                if (times > 1) {
                  ctx.remind("pay", Duration.ZERO, new Payer.PayNow(times - 1, to));
                }
                yield count + 1;
              }
              case Payer.Count get -> {
                ctx.reply(get, count);
                yield count;
              }
            });
  }

  /// The store keeps times in microseconds, but the clock of the test has nanoseconds.
  @Test
  @Tag("DU-17")
  void requestOfReminderThatComesAgainIsHandledOnce() {
    time.advance(Duration.ofNanos(123_456_789));
    ActorRef<Account> shop = system.actor(Account.STATEFUL, "shop");
    system.actor(payer, "p").ask(new Payer.PayLater(HOUR, 1, shop));
    store.rejectNext(new ActorId("payer", "p")); // the payer pays, but its state is refused
    time.advance(HOUR);
    Await.until("it has paid", () -> paid.get() == 1);
    system.close();
    time.advance(Duration.ofSeconds(1)); // the pause after a failed attempt
    start();
    shop = system.actor(Account.STATEFUL, "shop"); // now the system knows the type
    assertEquals(1, system.actor(payer, "p").ask(new Payer.Count()));
    assertEquals(2, paid.get());
    assertEquals(10, shop.ask(new Account.Balance()));
  }

  @Test
  @Tag("DU-17")
  void requestsOfRemindersWhileClockStandsStillAreAllHandled() {
    ActorRef<Account> shop = system.actor(Account.STATEFUL, "shop");
    system.actor(payer, "p").ask(new Payer.PayLater(Duration.ZERO, 5, shop));
    Await.untilPasses(() -> assertEquals(Optional.of("5"), store.state(new ActorId("payer", "p"))));
    assertEquals(50, shop.ask(new Account.Balance()));
  }

  /// The factory asks another durable actor, which the system has to load from the store first.
  @Test
  @Tag("DU-12")
  void factoryOfRemindedActorCanAskDurableActor() {
    alarm("a").ask(new Alarm.Set(HOUR));
    system.close();
    time.advance(HOUR);
    start();
    ActorSystem present = system;
    ActorType<Alarm> asking =
        ActorType.<Alarm>of(
                "alarm",
                Alarm.class,
                _ -> {
                  int _ = present.actor(Account.STATEFUL, "settings").ask(new Account.Balance());
                  return alarm();
                })
            .withState(Integer.class)
            .durable();
    ActorRef<Alarm> _ = system.actor(asking, "b");
    Await.until(
        "the reminder has changed the state",
        () -> store.state(new ActorId("alarm", "a")).equals(Optional.of("1")));
  }
}
