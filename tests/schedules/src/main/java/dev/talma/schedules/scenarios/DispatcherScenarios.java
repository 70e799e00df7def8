package dev.talma.schedules.scenarios;

import static dev.talma.schedules.scenarios.Actors.actor;
import static dev.talma.schedules.scenarios.Actors.handler;
import static dev.talma.schedules.scenarios.Actors.maybeBounded;
import static dev.talma.schedules.scenarios.Actors.recording;
import static dev.talma.schedules.scenarios.Checks.await;
import static dev.talma.schedules.scenarios.Checks.check;
import static dev.talma.schedules.scenarios.Checks.checkOrder;
import static dev.talma.schedules.scenarios.Checks.log;
import static dev.talma.schedules.scenarios.Choices.LONG;
import static dev.talma.schedules.scenarios.Choices.choose;
import static dev.talma.schedules.scenarios.Choices.jitter;
import static dev.talma.schedules.scenarios.Choices.maybe;
import static dev.talma.schedules.scenarios.Choices.moment;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.schedules.Scenario;
import dev.talma.schedules.control.Schedule;
import dev.talma.schedules.scenarios.Actors.Body;
import dev.talma.schedules.scenarios.Msg.Note;
import dev.talma.schedules.scenarios.Msg.Num;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/// Handlers race for the slots and the workers of the dispatcher.
public final class DispatcherScenarios {
  private DispatcherScenarios() {}

  /// Handlers wake each other, while others block their workers.
  @Scenario(
      promises = {"L-8", "ES-1"},
      seeds = 1_200)
  public static void hopBesideBlockedHandlers() throws Exception {
    try (var race = new Race()) {
      List<ActorRef<Msg>> ring = new CopyOnWriteArrayList<>();
      var hops = new AtomicInteger();
      var gate = new CountDownLatch(1);
      int blockers = choose(0, 1, 3, 6);
      int length = choose(2, 4, 4, 40);
      boolean isPingPong = length == 40;
      Body hop =
          (message, _) -> {
            int left = ((Num) message).n();
            if (left > 0) {
              ring.get(isPingPong ? left % 2 : Schedule.pick(4)).send(new Num(0, left - 1));
            }
            if (!isPingPong && Schedule.pick(3) == 0) {
              Thread.sleep(moment().multipliedBy(4));
            }
            hops.incrementAndGet();
          };
      for (int i = 0; i < 4; i++) {
        ring.add(race.system.spawn(actor(hop)));
      }
      Body block =
          (message, _) -> {
            ring.getFirst().send(message);
            gate.await();
          };
      for (int i = 0; i < blockers; i++) {
        race.system.spawn(handler(block)).send(new Num(0, 0));
      }
      for (int i = 0; i < 2; i++) {
        race.fork(() -> {
          jitter();
          ring.get(Schedule.pick(4)).send(new Num(0, length));
        });
      }
      race.join();
      int expected = 2 * length + 2 + blockers;
      await(() -> hops.get() >= expected);
      gate.countDown();
      check(hops.get() == expected, "a hop is doubled", hops);
    }
  }

  /// Messages come one by one, so each meets a worker that searches, retires or sleeps.
  @Scenario(
      promises = {"M-9", "ES-1"},
      seeds = 1_800)
  public static void sendWhileWorkersRetire() throws Exception {
    try (var race = new Race()) {
      for (int client = choose(1, 2); client > 0; client--) {
        var handled = new Semaphore(0);
        var target = race.system.spawn(handler((_, _) -> handled.release()));
        race.fork(() -> {
          for (int n = 0; n < 6; n++) {
            target.send(new Note(n));
            handled.acquire();
            jitter();
          }
        });
      }
      race.join();
    }
  }

  /// A blocked handler continues, just when the dispatcher's monitor takes its slot.
  @Scenario(promises = "L-8", seeds = 1_200)
  public static void continueWhileSlotIsTaken() throws Exception {
    try (var race = new Race()) {
      var handled = new Semaphore(0);
      var gate = new Semaphore(0);
      var receiver = race.system.spawn(handler((_, _) -> handled.release()));
      var sender =
          race.system.spawn(
              handler((message, _) -> {
                gate.acquire();
                receiver.send(message);
              }));
      Schedule.awaitQuiet();
      sender.send(new Note(0));
      Thread.sleep(Duration.ofNanos(1_900_000L + Schedule.pick(100_000) + Schedule.pick(100_000)));
      gate.release();
      handled.acquire();
    }
  }

  /// Handlers are killed, or leave an interrupt, just before their worker runs another handler.
  /// A missing lock between the two shows in one of about 2,500 schedules, and mostly with one core.
  @Scenario(
      promises = {"K-6", "G-3"},
      seeds = 12_000)
  public static void interruptBesideOthers() throws Exception {
    try (var race = new Race()) {
      var bystander =
          race.system.spawn(
              handler((_, _) -> {
                for (int i = 0; i < 3; i++) {
                  LockSupport.parkNanos(1_000);
                  check(
                      !Thread.interrupted(), "the interrupt of another actor has reached this one");
                }
              }));
      boolean interruptsItself = choose(false, false, false, true);
      Body pass =
          (message, _) -> {
            bystander.send(message);
            if (interruptsItself) {
              Thread.currentThread().interrupt();
            }
          };
      for (int round = 0; round < 3; round++) {
        var victim = race.system.spawn(handler(pass));
        Schedule.awaitQuiet();
        race.fork(() -> victim.send(new Note(0)));
        race.fork(victim::kill);
        race.join();
      }
    }
  }

  /// Interrupts reach a loop while it falls asleep or wakes.
  @Scenario(promises = "LS-3", seeds = 600)
  public static void interruptWaitingLoop() throws Exception {
    try (var race = new Race()) {
      Queue<Num> seen = log();
      boolean hasTimeout = maybe("timed wait");
      var thread = new CompletableFuture<Thread>();
      Actor<Msg> loop =
          (mailbox, ctx) -> {
            thread.complete(Thread.currentThread());
            while (true) {
              Msg message = hasTimeout ? mailbox.poll(LONG).orElseThrow() : mailbox.take();
              recording(seen).handle(message, ctx);
            }
          };
      race.forkSenders(race.system.spawn(maybeBounded(loop, 1)));
      race.fork(() -> {
        for (int i = 0; i < 2; i++) {
          jitter();
          thread.join().interrupt();
        }
      });
      race.join();
      await(() -> seen.size() == 6);
      checkOrder(seen, true);
    }
  }

  /// A worker gets no core for so long that the monitor wakes the spare workers, while messages come.
  @Scenario(
      promises = {"L-8", "M-1", "ES-1"},
      seeds = 300)
  public static void sendWhileWorkerStarves() throws Exception {
    try (var race = new Race()) {
      Queue<Thread> workers = log();
      Queue<Num> seen = log();
      var gate = new CountDownLatch(1);
      Body block =
          (_, _) -> {
            workers.add(Thread.currentThread());
            gate.await();
          };
      for (int i = 0; i < 3; i++) {
        race.system.spawn(handler(block)).send(new Note(0));
      }
      await(() -> workers.size() == 3);
      gate.countDown();
      Schedule.awaitQuiet();
      var target = race.system.spawn(handler(recording(seen)));
      for (Thread worker : workers) {
        Schedule.stall(worker, Duration.ofMillis(choose(0, 103, 120)));
      }
      race.forkSenders(target);
      race.join();
      await(() -> seen.size() >= 6);
      checkOrder(seen, true);
    }
  }

  /// A handler wakes another one, and then blocks until that one has run.
  @Scenario(
      promises = {"L-8", "B-7"},
      seeds = 900)
  public static void blockAfterWakingAnother() throws Exception {
    try (var race = new Race()) {
      var done = new Semaphore(0);
      for (int pair = choose(1, 2); pair > 0; pair--) {
        var handled = new Semaphore(0);
        var second = race.system.spawn(handler((_, _) -> handled.release()));
        Body wakeAndWait =
            (message, _) -> {
              second.send(message);
              handled.acquire();
              done.release();
            };
        var first = race.system.spawn(handler(wakeAndWait));
        race.fork(() -> {
          for (int n = 0; n < 3; n++) {
            first.send(new Note(n));
            done.acquire();
            jitter();
          }
        });
      }
      race.join();
    }
  }
}
