package dev.talma.schedules.scenarios;

import static dev.talma.schedules.scenarios.Checks.await;
import static dev.talma.schedules.scenarios.Checks.check;
import static dev.talma.schedules.scenarios.Choices.LONG;
import static dev.talma.schedules.scenarios.Choices.MILLISECOND;
import static dev.talma.schedules.scenarios.Choices.choose;
import static dev.talma.schedules.scenarios.Choices.jitter;
import static dev.talma.schedules.scenarios.Choices.maybe;
import static dev.talma.schedules.scenarios.Choices.moment;
import static dev.talma.schedules.scenarios.Choices.momentOrLong;
import static dev.talma.schedules.scenarios.Ending.CRASH;
import static dev.talma.schedules.scenarios.Ending.KILL;
import static dev.talma.schedules.scenarios.Ending.NONE;
import static dev.talma.schedules.scenarios.Ending.QUIT;
import static dev.talma.schedules.scenarios.Ending.STOP;
import static dev.talma.schedules.scenarios.NameScenarios.pauseAround;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.schedules.Scenario;
import dev.talma.schedules.control.Schedule;
import dev.talma.store.MemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;

/// Commits race with passivation, ends, shutdowns, and faults of a store in memory.
///
/// Each amount is a hexadecimal digit of its own, such as `0x10`. So a balance shows which changes
/// have taken effect, and a digit 2 shows a doubled one.
public final class DurableScenarios {
  private static final List<Integer> AMOUNTS = List.of(0x1, 0x10, 0x100, 0x1000);
  private static final int ALL_AMOUNTS = 0x1111;

  private DurableScenarios() {}

  /// Clients change an actor while it ends. The next system finds each confirmed change, once.
  @Scenario(
      promises = {"DU-1", "DU-2", "DU-16", "DU-17"},
      seeds = 150)
  public static void commitDuringEnd() throws Exception {
    var store = new MemoryStore();
    Ending ending = choose(NONE, NONE, NONE, NONE, STOP, QUIT, CRASH, KILL);
    boolean closes = ending == NONE && choose(false, false, false, true);
    boolean hasIds = maybe("askOnce");
    Duration idle = ending == NONE ? moment() : choose(MILLISECOND, LONG);
    var type = Accounts.durable(idle);
    var confirmed = new AtomicInteger();
    try (var race = raceOn(store, type)) {
      var account = race.system.actor(type, "a");
      for (List<Integer> amounts : List.of(AMOUNTS.subList(0, 2), AMOUNTS.subList(2, 4))) {
        race.fork(() -> {
          for (int amount : amounts) {
            pauseAround(idle);
            int expected = confirmed.get() | amount;
            try {
              int balance =
                  hasIds ? addOnce(account, amount) : account.ask(new Account.Add(amount));
              check((balance & expected) == expected, "a reply is stale", balance, expected);
              confirmed.accumulateAndGet(balance, (a, b) -> a | b);
            } catch (AskException e) {
              check(closes || !ending.isOrderly(), "an ask has failed", e);
            }
          }
        });
      }
      jitter();
      Accounts.end(account, ending);
      if (closes) {
        race.system.close();
      }
      race.join();
    }
    try (var race = raceOn(store, type)) {
      var account = race.system.actor(type, "a");
      int balance = balanceOf(account);
      check((balance & confirmed.get()) == confirmed.get(), "a change is lost", balance, confirmed);
      check((balance & ~ALL_AMOUNTS) == 0, "a change is doubled", balance);
      if (hasIds) {
        AMOUNTS.forEach(amount -> addOnce(account, amount));
        check(balanceOf(account) == ALL_AMOUNTS, "a request with an id has not run once");
      }
    }
  }

  /// Stored messages and reminders meet the passivation or the end of either side.
  @Scenario(
      promises = {"DU-11", "DU-12"},
      seeds = 150)
  public static void transferDuringEnd() throws Exception {
    Ending ending = choose(NONE, NONE, STOP, QUIT, CRASH, KILL);
    boolean endsSender = maybe("sender ends");
    boolean lends = choose(false, false, true);
    var type = Accounts.durable(ending == NONE ? moment() : choose(MILLISECOND, LONG));
    try (var race = raceOn(new MemoryStore(), type)) {
      Schedule.allowIdleTime(Duration.ofSeconds(lends ? 40 : ending.isOrderly() ? 2 : 15));
      var from = race.system.actor(type, "a");
      var to = race.system.actor(type, "b");
      race.fork(() -> {
        for (int amount : AMOUNTS) {
          from.send(withdrawal(lends, amount));
          jitter();
        }
      });
      race.fork(() -> {
        jitter();
        jitter();
        Accounts.end(endsSender ? from : to, ending);
      });
      race.join();
      boolean mayLoseOrders = endsSender && !ending.isOrderly();
      awaitBalances(
          from,
          to,
          (left, right) -> {
            check(left <= 0 && (right & ~ALL_AMOUNTS) == 0, "a message is doubled", left, right);
            return left + right == 0 && (lends || mayLoseOrders || right == ALL_AMOUNTS);
          });
    }
  }

  /// The system closes while stored messages and reminders are on their way.
  @Scenario(
      promises = {"DU-11", "DU-12", "DU-19"},
      seeds = 100)
  public static void transferDuringShutdown() throws Exception {
    var store = new MemoryStore();
    boolean lends = maybe("reminders");
    var type = Accounts.durable(momentOrLong());
    Schedule.allowIdleTime(Duration.ofSeconds(40));
    try (var race = raceOn(store, type)) {
      var from = race.system.actor(type, "a");
      from.send(withdrawal(lends, 0x1));
      jitter();
      from.send(withdrawal(lends, 0x10));
      balanceOf(from); // confirms both withdrawals
      jitter();
      from.send(withdrawal(lends, 0x100));
      jitter();
    }
    try (var race = raceOn(store, type)) {
      awaitBalances(
          race.system.actor(type, "a"),
          race.system.actor(type, "b"),
          (left, right) -> {
            check(
                lends ? left <= 0 : left == -0x111 || left == -0x11,
                "a change is lost or doubled",
                left);
            return left + right == 0;
          });
    }
  }

  private enum Fault {
    LOST_ANSWER,
    HANG,
    DISCONNECT
  }

  /// The store loses an answer, hangs or is away for a moment, while an actor commits and ends.
  @Scenario(
      promises = {"DU-5", "DU-6", "DU-14", "DU-17"},
      seeds = 100)
  public static void commitDuringFaultOfStore() throws Exception {
    var store = new MemoryStore();
    Ending ending = choose(NONE, NONE, STOP, KILL, CRASH);
    var type = Accounts.durable(ending == NONE ? momentOrLong() : LONG);
    Schedule.allowIdleTime(Duration.ofSeconds(60));
    try (var race = raceOn(store, type)) {
      var from = race.system.actor(type, "a");
      var to = race.system.actor(type, "b");
      race.fork(() -> {
        for (int amount : List.of(0x100, 0x1000)) {
          addUntilConfirmed(from, amount);
          from.send(new Account.Transfer(amount >> 8));
        }
      });
      race.fork(() -> {
        jitter();
        jitter();
        Accounts.end(from, ending);
      });
      jitter();
      switch (choose(Fault.values())) {
        case LOST_ANSWER -> store.loseNextAnswer();
        case HANG -> {
          store.hold();
          Thread.sleep(moment());
          store.release();
        }
        case DISCONNECT -> {
          store.disconnect();
          Thread.sleep(moment());
          store.reconnect();
        }
      }
      race.join();
      awaitBalances(
          from,
          to,
          (left, right) -> {
            check(
                (right & ~0x11) == 0 && left + right <= 0x1100, "a change is doubled", left, right);
            return left + right == 0x1100;
          });
    }
  }

  private static Race raceOn(MemoryStore store, ActorType<Account> type) {
    return new Race(settings -> settings.withStore(store).withTypes(type));
  }

  private static Account withdrawal(boolean lends, int amount) {
    return lends ? new Account.Lend(amount) : new Account.Transfer(amount);
  }

  private static int balanceOf(ActorRef<Account> account) {
    return account.ask(new Account.Add(0));
  }

  private static int addOnce(ActorRef<Account> account, int amount) {
    return account.askOnce("add " + amount, new Account.Add(amount));
  }

  private static void addUntilConfirmed(ActorRef<Account> account, int amount)
      throws InterruptedException {
    while (true) {
      try {
        addOnce(account, amount);
        return;
      } catch (AskException _) {
        jitter();
      }
    }
  }

  private static void awaitBalances(
      ActorRef<Account> from, ActorRef<Account> to, BiPredicate<Integer, Integer> areFinal)
      throws InterruptedException {
    await(() -> {
      try {
        return areFinal.test(balanceOf(from), balanceOf(to));
      } catch (AskException _) {
        return false; // the ask has met the end of the actor, or the fault of the store
      }
    });
  }
}
