package dev.talma.schedules.scenarios;

import static dev.talma.schedules.scenarios.Actors.IGNORE;
import static dev.talma.schedules.scenarios.Actors.NO_INIT;
import static dev.talma.schedules.scenarios.Actors.RESTART;
import static dev.talma.schedules.scenarios.Actors.actor;
import static dev.talma.schedules.scenarios.Actors.maybeBounded;
import static dev.talma.schedules.scenarios.Actors.recording;
import static dev.talma.schedules.scenarios.AskScenarios.outcomeOf;
import static dev.talma.schedules.scenarios.Checks.await;
import static dev.talma.schedules.scenarios.Checks.awaitEnd;
import static dev.talma.schedules.scenarios.Checks.check;
import static dev.talma.schedules.scenarios.Checks.checkOrder;
import static dev.talma.schedules.scenarios.Checks.log;
import static dev.talma.schedules.scenarios.Checks.settle;
import static dev.talma.schedules.scenarios.Choices.LONG;
import static dev.talma.schedules.scenarios.Choices.MILLISECOND;
import static dev.talma.schedules.scenarios.Choices.choose;
import static dev.talma.schedules.scenarios.Choices.jitter;
import static dev.talma.schedules.scenarios.Choices.maybe;
import static dev.talma.schedules.scenarios.Choices.maybeAwaitQuiet;
import static dev.talma.schedules.scenarios.Choices.moment;
import static dev.talma.schedules.scenarios.Ending.CRASH;
import static dev.talma.schedules.scenarios.Ending.KILL;
import static dev.talma.schedules.scenarios.Ending.NONE;
import static dev.talma.schedules.scenarios.Ending.STOP;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.MailboxFullException;
import dev.talma.Overflow;
import dev.talma.Selection;
import dev.talma.SendInterruptedException;
import dev.talma.Stash;
import dev.talma.schedules.Scenario;
import dev.talma.schedules.control.Schedule;
import dev.talma.schedules.scenarios.Actors.Body;
import dev.talma.schedules.scenarios.Msg.Crash;
import dev.talma.schedules.scenarios.Msg.Do;
import dev.talma.schedules.scenarios.Msg.Get;
import dev.talma.schedules.scenarios.Msg.Note;
import dev.talma.schedules.scenarios.Msg.Num;
import dev.talma.schedules.scenarios.Msg.Step;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Senders race with the receiver, and with its end.
public final class MailboxScenarios {
  private MailboxScenarios() {}

  /// The smallest race, which `docs/contributors/testing.md` shows.
  @Scenario(promises = "M-1", seeds = 600)
  public static void sendDuringStop() throws Exception {
    try (var race = new Race()) {
      Queue<Num> seen = log();
      var target = race.system.spawn(actor(recording(seen)));
      race.forkSenders(target);
      race.forkEnd(target, choose(STOP, KILL));
      race.join();
      awaitEnd(target);
      checkOrder(seen, true);
    }
  }

  /// Each kind of mailbox meets each kind of end.
  @Scenario(
      promises = {"M-1", "M-3", "M-9", "B-3", "B-4"},
      seeds = 1_800)
  public static void sendDuringEnd() throws Exception {
    try (var race = new Race()) {
      Queue<Num> seen = log();
      Queue<Num> dead = race.recordDeadLetters();
      var cleanUps = new AtomicInteger();
      var accepted = new AtomicInteger();
      var acceptedBeforeEnd = new AtomicInteger();
      boolean isBounded = maybe("bounded");
      Overflow overflow = isBounded ? choose(Overflow.values()) : Overflow.BLOCK;
      Ending ending = isBounded ? choose(STOP, KILL) : Ending.any();
      Actor<Msg> code = actor(NO_INIT, recording(seen), cleanUps::incrementAndGet);
      var target = race.system.spawn(isBounded ? code.bounded(choose(1, 2), overflow) : code);
      maybeAwaitQuiet();
      for (int sender : List.of(0, 1)) {
        race.forkAnywhere(() -> sendUnlessRejected(target, sender, accepted));
      }
      race.forkAnywhere(() -> {
        jitter();
        acceptedBeforeEnd.set(accepted.get());
        ending.applyTo(target);
      });
      race.join();
      awaitEnd(target);
      Schedule.awaitQuiet();

      boolean isLossless = overflow == Overflow.BLOCK;
      long both = dead.stream().filter(seen::contains).count();
      checkOrder(seen, isLossless);
      check(both <= (ending.kills() ? 1 : 0), "a handled message is a dead letter", seen, dead);
      check(seen.size() + dead.size() - both == accepted.get(), "a message is lost", seen, dead);
      check(Set.copyOf(dead).size() == dead.size(), "a dead letter is doubled", dead);
      check(
          !isLossless || ending.kills() || seen.size() >= acceptedBeforeEnd.get(),
          "the end has overtaken a message",
          seen);
      check(ending.isOrderly() ? cleanUps.get() == 1 : cleanUps.get() <= 1, "not one clean-up");
    }
  }

  private static void sendUnlessRejected(ActorRef<Msg> target, int sender, AtomicInteger accepted) {
    for (int n = 0; n < 3; n++) {
      try {
        target.send(new Num(sender, n));
        accepted.incrementAndGet();
      } catch (MailboxFullException _) {
        // The message was not accepted, so it does not count.
      }
    }
  }

  private enum Intruder {
    SHORT_ASK,
    LONG_ASK,
    FUTURE,
    TRY_SEND,
    INTERRUPTED_SENDER,
    KILLED_SENDER
  }

  /// Senders wait for room, while another client gives up waiting, and the receiver may end.
  @Scenario(
      promises = {"B-5", "B-6", "B-7"},
      seeds = 1_800)
  public static void waitForRoom() throws Exception {
    try (var race = new Race()) {
      Queue<Num> seen = log();
      Ending ending = choose(NONE, NONE, STOP, KILL);
      int capacity = choose(1, 2);
      Body slow =
          (message, ctx) -> {
            jitter();
            recording(seen).handle(message, ctx);
          };
      var target = race.system.spawn(actor(slow).bounded(capacity, Overflow.BLOCK));
      race.forkSenders(target);
      intrude(race, target, ending);
      race.fork(() -> {
        jitter();
        // The count is not atomic, so it may have a message twice.
        check(target.waiting() >= 0, "the count of waiting messages is negative");
      });
      race.forkEnd(target, ending);
      race.join();
      await(() -> ending == NONE ? seen.size() == 6 : !target.isAlive());
      checkOrder(seen, true);
    }
  }

  private static void intrude(Race race, ActorRef<Msg> target, Ending ending) throws Exception {
    switch (choose(Intruder.values())) {
      case SHORT_ASK -> race.forkAnywhere(() -> outcomeOf(target, 0, moment()));
      case LONG_ASK ->
          race.forkAnywhere(() -> {
            Object outcome = outcomeOf(target, 0, LONG);
            check(ending != NONE || outcome.equals(0), "an ask has failed", outcome);
          });
      case FUTURE ->
          race.fork(() -> target.askAsync(new Get(0), moment()).handle((_, _) -> 0).join());
      case TRY_SEND -> race.forkAnywhere(() -> target.trySend(new Note(0)));
      case INTERRUPTED_SENDER -> {
        race.fork(() -> {
          try {
            target.send(new Note(0));
          } catch (SendInterruptedException _) {
            // The interrupt has come while the mailbox was full.
          }
        });
        jitter();
        race.interruptLastThread();
      }
      case KILLED_SENDER -> {
        Step send =
            _ -> {
              target.send(new Note(0));
              target.send(new Note(1));
            };
        var sender = race.system.spawn(actor(send, IGNORE));
        jitter();
        sender.kill();
        awaitEnd(sender);
      }
    }
  }

  /// Senders retry `trySend`, while a receiver with signals in its mailbox makes room.
  @Scenario(
      promises = {"B-2", "B-3", "B-8"},
      seeds = 900)
  public static void trySendKeepsAllRoom() throws Exception {
    try (var race = new Race()) {
      Queue<Num> seen = log();
      int capacity = choose(1, 2, 3);
      Step tick = ctx -> ctx.schedule(new Note(0), moment());
      Actor<Msg> code =
          actor(tick, recording(seen))
              .bounded(capacity, choose(Overflow.BLOCK, Overflow.REJECT, Overflow.DROP_NEWEST));
      var target = race.system.spawn(code);
      for (int sender : List.of(0, 1, 2)) {
        race.forkAnywhere(() -> {
          for (int n = 0; n < 2; n++) {
            while (!target.trySend(new Num(sender, n))) {
              Thread.sleep(moment());
            }
          }
        });
      }
      race.join();
      await(() -> seen.size() == 6);
      checkOrder(seen, true);

      var gate = new Semaphore(0);
      target.send(new Do(_ -> gate.acquire()));
      await(gate::hasQueuedThreads);
      long room = IntStream.range(0, 5).filter(_ -> target.trySend(new Note(0))).count();
      check(room == capacity, "the capacity has changed", room);
      gate.release();
    }
  }

  private enum Detour {
    STASH,
    ADAPTER,
    SELECTIVE_RECEIVE
  }

  /// Messages take a detour in the mailbox, while the actor restarts or ends.
  @Scenario(
      promises = {"M-9", "H-3", "H-4", "AD-5", "R-10"},
      seeds = 1_200)
  public static void detourDuringEnd() throws Exception {
    try (var race = new Race()) {
      Queue<Num> seen = log();
      Queue<Num> dead = race.recordDeadLetters();
      Detour detour = choose(Detour.values());
      Ending ending = choose(NONE, STOP, KILL, CRASH);
      var entry = new CompletableFuture<ActorRef<? super Num>>();
      Actor<Msg> code =
          switch (detour) {
            case STASH -> Actor.handler(Msg.class, () -> new Stashing(entry, seen));
            case ADAPTER ->
                actor(ctx -> entry.complete(ctx.adapt(Num.class, it -> it)), recording(seen));
            case SELECTIVE_RECEIVE -> selecting(entry, seen);
          };
      if (detour != Detour.STASH && maybe("bounded")) {
        code = code.bounded(2, choose(Overflow.BLOCK, Overflow.DROP_OLDEST));
      }
      var target = race.system.spawn(code.supervised(RESTART));
      race.forkSenders(entry.join());
      race.forkEnd(target, ending);
      jitter();
      target.send(new Note(0));
      race.join();
      await(() -> Stream.concat(seen.stream(), dead.stream()).distinct().count() == 6);
      checkOrder(seen, false);
      check(
          seen.size() + dead.size() <= (ending.kills() ? 7 : 6),
          "a message is doubled",
          seen,
          dead);
    }
  }

  /// {@return a loop whose first run waits for a [Note] before it takes other messages}
  private static Actor<Msg> selecting(
      CompletableFuture<ActorRef<? super Num>> entry, Queue<Num> seen) {
    return (mailbox, ctx) -> {
      if (entry.complete(ctx.self())) {
        mailbox.receive(it -> it instanceof Note ? Selection.take(it) : Selection.skip(), moment());
      }
      for (Msg message : mailbox) {
        if (message instanceof Crash) {
          throw new PlannedCrash();
        }
        recording(seen).handle(message, ctx);
      }
    };
  }

  /// Its first run stashes all numbers until it gets a [Note].
  private static final class Stashing implements Handler<Msg> {
    private final CompletableFuture<ActorRef<? super Num>> entry;
    private final Queue<Num> seen;
    private @Nullable Stash<Msg> stash;

    Stashing(CompletableFuture<ActorRef<? super Num>> entry, Queue<Num> seen) {
      this.entry = entry;
      this.seen = seen;
    }

    @Override
    public void init(Context<Msg> ctx) {
      if (entry.complete(ctx.self())) {
        stash = Stash.of(ctx, 10);
      }
    }

    @Override
    public void handle(Msg message, Context<Msg> ctx) throws Exception {
      if (message instanceof Crash) {
        throw new PlannedCrash();
      } else if (stash == null) {
        recording(seen).handle(message, ctx);
      } else if (message instanceof Num) {
        stash.stash();
      } else {
        stash.unstashAll();
        stash = null;
      }
    }
  }

  /// The sweep of abandoned requests meets a receiver that wakes, new senders, and the end.
  @Scenario(
      promises = {"D-6", "M-9"},
      seeds = 900)
  public static void sweepAbandonedAsks() throws Exception {
    try (var race = new Race()) {
      Queue<Num> seen = log();
      Ending ending = choose(NONE, NONE, STOP, KILL);
      var gate = new Semaphore(0);
      var target = race.system.spawn(maybeBounded(actor(recording(seen)), 5));
      target.send(new Do(_ -> gate.acquire()));
      await(gate::hasQueuedThreads);
      int earlyMessages = choose(0, 1, 2);
      for (int n = 0; n < 3; n++) {
        var _ = target.askAsync(new Get(n), MILLISECOND);
        if (n < earlyMessages) {
          target.send(new Num(0, n));
        }
      }
      Thread.sleep(Duration.ofSeconds(1).plusNanos(900_000)); // until just before the sweep
      race.fork(() -> {
        jitter();
        jitter();
        gate.release();
      });
      race.fork(() -> {
        for (int n = 0; n < 2; n++) {
          jitter();
          target.send(new Num(1, n));
        }
      });
      race.forkEnd(target, ending);
      race.join();
      settle();

      long counted = seen.size() + race.deadLetterCount();
      checkOrder(seen, true);
      check(counted >= 5 + earlyMessages, "a message is lost", seen, race.system.counters());
      check(ending.kills() || counted == 5 + earlyMessages, "a message is doubled", seen);
      check(ending != NONE || seen.size() == 2 + earlyMessages, "a message was swept", seen);
    }
  }
}
