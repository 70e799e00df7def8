package dev.talma.actors.stress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.observation.ActorSnapshot;
import dev.talma.observation.Counters;
import dev.talma.observation.SystemEvent;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests that no message disappears without a trace. Sends a million messages to many kinds of
/// actors, which crash, stop, restart, get killed and are replaced. At the end, the system's
/// counters must agree with the test's own records of each message.
///
/// `-Dtalma.seed=N` sets the random seed, which the name of the test shows. `-Dtalma.rounds=N` sets
/// the number of seeds. `-Dtalma.quick` sends a tenth of the messages.
@Tag("gate")
@Tag("soak")
class ConservationTest {
  private static final int MESSAGES =
      System.getProperty("talma.quick") == null ? 1_000_000 : 100_000;
  private static final int SENDERS = 8;
  private static final Duration PATIENCE = Duration.ofSeconds(40);

  /// The stop timeout is short, so that actors often exceed it, for example while they wait for
  /// room in the mailbox of an actor that is about to end.
  private final ActorSystem system =
      ActorSystem.create(
          "conservation",
          s -> s.withStopTimeout(Duration.ofMillis(50)).withShutdownTimeout(PATIENCE));

  /// The actor system of the event listeners. The listeners need a system of their own, because
  /// they must still run when the last actors of the tested system end.
  private final ActorSystem listeners = ActorSystem.create("listeners");

  private final LongAdder started = new LongAdder();
  private final LongAdder stopped = new LongAdder();

  static LongStream seeds() {
    long first = Long.getLong("talma.seed", System.nanoTime());
    return LongStream.range(first, first + Integer.getInteger("talma.rounds", 1));
  }

  @AfterEach
  void close() {
    system.close();
    listeners.close();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void everyMessageIsHandledOrDeadLetterDespiteCrashesAndKills(long seed) throws Exception {
    Ledger ledger = new Ledger(MESSAGES);
    listen(ledger);
    Crowd crowd = new Crowd(system, ledger, seed);
    for (Thread sender : senders(crowd, new CountDownLatch(1))) {
      sender.join();
    }
    assertBalance(crowd, seed);
    assertEquals(MESSAGES, ledger.used());
    assertOnlyTheExpectedLive(crowd);

    system.close();
    assertBalance(crowd, seed);
    assertEquals(0, system.counters().live());
    tell(seed);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void everyMessageIsHandledOrDeadLetterWhenSystemCloses(long seed) throws Exception {
    Ledger ledger = new Ledger(MESSAGES / 4);
    listen(ledger);
    Crowd crowd = new Crowd(system, ledger, seed);
    CountDownLatch half = new CountDownLatch(MESSAGES / 8);
    List<Thread> senders = senders(crowd, half);
    half.await();
    system.close();
    assertEquals(0, system.counters().live());
    for (Thread sender : senders) {
      sender.join();
    }
    assertBalance(crowd, seed);
    assertEquals(0, system.counters().live());
    tell(seed);
  }

  private void tell(long seed) {
    System.out.println("conservation, seed " + seed + ": " + system.counters());
  }

  private void listen(Ledger ledger) {
    ActorRef<SystemEvent> listener =
        listeners.spawn(
            Actor.handler(() ->
                (event, ctx) -> {
                  switch (event) {
                    case SystemEvent.DeadLettered(var letter)
                        when letter.message() instanceof Job job ->
                        ledger.dead(job.id(), letter.reason());
                    case SystemEvent.Started _ -> started.increment();
                    case SystemEvent.Stopped _ -> stopped.increment();
                    default -> {}
                  }
                }));
    system.subscribe(SystemEvent.class, listener);
  }

  // --- sending

  private static List<Thread> senders(Crowd crowd, CountDownLatch progress) {
    List<Thread> senders = new ArrayList<>();
    for (int i = 0; i < SENDERS; i++) {
      SplittableRandom random = crowd.random();
      Thread.Builder builder = i % 2 == 0 ? Thread.ofPlatform() : Thread.ofVirtual();
      senders.add(builder.start(() -> send(crowd, random, progress)));
    }
    return senders;
  }

  private static void send(Crowd crowd, SplittableRandom random, CountDownLatch progress) {
    for (int used = 0; used < crowd.ledger.size(); used = crowd.ledger.used()) {
      int place = random.nextInt(Crowd.PLACES);
      int dice = random.nextInt(1_000);
      if (dice == 0) {
        crowd.shake(random);
      } else if (dice < 100) {
        crowd.refill(place);
      }
      MessageTracker.Address to =
          new MessageTracker.Address(crowd.at(place), Crowd.blocks(place), false);
      if (dice < 10) { // this blocks the sender for a moment
        crowd.tracker.ask(to, random.nextInt(), Duration.ofMillis(random.nextInt(1, 40)));
      } else if (dice < 100) {
        crowd.tracker.askAsync(
            to,
            random.nextInt(),
            Duration.ofMillis(random.nextInt(1, 1_000)),
            random.nextInt(8) == 0);
      } else {
        crowd.tracker.send(to.ref(), random.nextInt());
      }
      crowd.tracker.giveDeferred();
      progress.countDown();
    }
  }

  // --- the checks at the end

  private void assertBalance(Crowd crowd, long seed) {
    Await.untilPasses(
        PATIENCE,
        () -> {
          while (crowd.tracker.giveDeferred()) {
            Thread.onSpinWait();
          }
          Counters counters = system.counters();
          Ledger.Balance balance = crowd.ledger.balance();
          String what = "seed " + seed + "\n" + counters + "\n" + balance;
          assertEquals(List.of(), balance.wrong(), what);
          assertEquals(List.of(), balance.open(), what);
          assertEquals(List.of(), crowd.tracker.wrongAnswers(), what);
          assertEquals(balance.handled(), counters.handled(), what);
          assertEquals(balance.dead(), counters.deadLetters(), what);
          assertEquals(balance.rejected(), counters.rejected(), what);
          assertEquals(balance.accepted(), counters.handled() + counters.deadLettersTotal(), what);
          assertEquals(started.sum(), counters.started(), what);
          assertEquals(started.sum() - stopped.sum(), counters.live(), what);
          assertLateReplies(crowd.tracker, counters, what);
        });
  }

  /// Checks that the system has counted every reply without an asker as late. If an asker has
  /// cancelled its ask, the test cannot know whether the reply came first. For this reason, the
  /// test knows only a lower and an upper bound for the number of late replies.
  private static void assertLateReplies(MessageTracker tracker, Counters counters, String what) {
    long unheard = tracker.given.sum() - tracker.got.sum();
    assertTrue(
        unheard - tracker.cancelled.sum() <= counters.lateReplies()
            && counters.lateReplies() <= unheard,
        () ->
            "%s late replies, but no asker got %s replies\n%s"
                .formatted(counters.lateReplies(), unheard, what));
  }

  private void assertOnlyTheExpectedLive(Crowd crowd) {
    Await.untilPasses(
        PATIENCE,
        () -> {
          assertEquals(List.of(), crowd.lingering());
          ActorSnapshot top = system.snapshot();
          Set<String> living = new TreeSet<>();
          top.children().forEach(each -> living.add(each.path()));
          Set<String> expected = new TreeSet<>();
          for (int place = 0; place < Crowd.PLACES; place++) {
            // if a named actor ends before it has handled all its messages, the system starts it
            // again
            String path = crowd.at(place).path();
            if (system.find(path).isPresent()) {
              expected.add(path);
            }
          }
          assertEquals(expected, living);
          assertEquals(count(top) - 1, system.counters().live());
        });
  }

  private static long count(ActorSnapshot snapshot) {
    return 1 + snapshot.children().stream().mapToLong(ConservationTest::count).sum();
  }
}
