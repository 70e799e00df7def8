package dev.talma.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Backoff;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.Restart;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests `settle` while many actors send each other messages. When `settle` returns, no actor may
/// have work left.
class IdleDetectorTest {
  private static final int ACTORS = 16;
  private static final int ROUNDS = 150;

  /// A message that actors pass on. Each actor that gets this message sends two further messages.
  private record Hop(int left, long seed) {}

  private final AtomicLong handled = new AtomicLong();
  private final List<ActorRef<Hop>> actors = new ArrayList<>();

  @Test
  void nothingIsLeftToDoWhenAllAreAtRest() {
    long seed = Long.getLong("talma.seed", 1);
    try (var system = TestSystem.create("hops", s -> s.withPatience(Duration.ofSeconds(20)))) {
      spawnAll(system, CrashScript.onDemand());
      var random = new SplittableRandom(seed);
      long expected = 0;
      for (int round = 0; round < ROUNDS; round++) {
        expected += sendSome(random);
        system.settle();
        assertEquals(expected, handled.get(), "round " + round + ", seed " + seed);
        assertEquals(expected, system.counters().handled(), "round " + round + ", seed " + seed);
      }
    }
  }

  @Test
  void norWhenTheyCrashAndRestartInBetween() {
    long seed = Long.getLong("talma.seed", 1);
    try (var system =
        TestSystem.create(
            "crashes", s -> s.withVirtualTime().withPatience(Duration.ofSeconds(20)))) {
      var script = CrashScript.random(0.01, seed);
      spawnAll(system, script);
      var random = new SplittableRandom(seed);
      for (int round = 0; round < ROUNDS; round++) {
        sendSome(random);
        system.advance(Duration.ofMinutes(1));
        long steps = script.steps();
        assertEquals(steps - script.crashes(), handled.get(), "round " + round + ", seed " + seed);
        assertEquals(
            handled.get(), system.counters().handled(), "round " + round + ", seed " + seed);
        assertEquals(
            script.crashes(),
            system.counters().deadLettersTotal(),
            "round " + round + ", seed " + seed);
        assertEquals(
            script.crashes(), system.counters().restarts(), "round " + round + ", seed " + seed);
        assertEquals(0, actors.stream().mapToInt(ActorRef::waiting).sum());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void busyActorAtAGateExcusesOneRunningActor(boolean isLoop) {
    var isDone = new AtomicBoolean();
    try (var system = TestSystem.create("gates")) {
      var context = new TestContext(system, Duration.ofSeconds(20));
      Gate gate = context.gate("held");
      ActorRef<String> busy = start(system, isLoop, (_, _) -> gate.pass());
      ActorRef<String> _ = start(system, isLoop, (_, _) -> gate.pass());
      gate.awaitArrivals(2);
      Handler<String> spin =
          (_, _) -> {
            while (!isDone.get()) {
              Thread.yield();
            }
          };
      ActorRef<String> running = start(system, isLoop, spin);
      try {
        context.settle(busy, running);
        assertFalse(context.isIdle(List.of()));
        assertTrue(context.isIdle(List.of(busy)));

        TestContext impatient = context.with(Duration.ofMillis(50));
        ActorRef<String> second = start(system, isLoop, spin);
        var error = assertThrows(ExpectationError.class, () -> impatient.settle(busy));
        assertTrue(error.getMessage().contains(second.path()), error.getMessage());

        isDone.set(true);
        context.settle(busy);
      } finally {
        isDone.set(true);
        gate.open();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void actorThatIsBlockedByABusyActorAtAGateNeedNotBeNamed(boolean isLoop) {
    try (var system = TestSystem.create("gates")) {
      Gate gate = system.gate("held");
      var hasPassed = new CountDownLatch(1);
      ActorRef<String> busy =
          start(
              system,
              isLoop,
              (_, _) -> {
                gate.pass();
                hasPassed.countDown();
              });
      ActorRef<String> _ = start(system, isLoop, (_, _) -> hasPassed.await());
      gate.awaitArrival();

      system.settle(busy);
      assertEquals(1, hasPassed.getCount());
    }
  }

  /// The patience exceeds the time limit of a test, so the test fails if `advance` uses it up.
  @Test
  void advanceDoesNotWaitForAParentThatRestartsAfterItsBusyChild() {
    try (var system =
        TestSystem.create(
            "shop",
            s -> s.withVirtualTime().toleratingCrashes().withPatience(Duration.ofHours(1)))) {
      Gate gate = system.gate("printer");
      Handler<String> shop =
          (order, ctx) -> {
            if (order.isEmpty()) {
              throw new IllegalArgumentException("planned");
            }
            ctx.spawn("printer", Actor.<String>handler(() -> (_, _) -> gate.pass())).send(order);
          };
      var parent = system.spawn("shop", Actor.handler(() -> shop).supervised(Restart.always()));
      system.spawn(
          Actor.stateful(
              String.class,
              ctx -> {
                var _ = ctx.scheduleEvery("tick", Duration.ofSeconds(1));
                return 0L;
              },
              (_, _, _) -> handled.incrementAndGet()));
      parent.send("invoice");
      gate.awaitArrival();
      system.settle();
      ActorRef<?> printer = system.find("/shop/printer").orElseThrow();
      parent.send("");
      Await.until("the parent has crashed", () -> system.counters().crashes() == 1);

      system.advance(Duration.ofSeconds(4), printer);

      Await.until("the timer has fired four times", () -> handled.get() == 4);
    }
  }

  /// Each timer wakes one of many idle actors, which sends a chain of messages through the others.
  @Test
  void advanceWaitsAtEachInstantForActorsThatWereIdleAtTheLastOne() {
    try (var system = TestSystem.create("hops", TestSettings::withVirtualTime)) {
      spawnAll(system, CrashScript.onDemand());
      List<Long> seen = new CopyOnWriteArrayList<>();
      int instants = 200;
      for (int number = 1; number <= instants; number++) {
        Duration delay = Duration.ofSeconds(number);
        boolean hasTimer = number % 2 == 0;
        Actor<String> sleeper =
            (mailbox, ctx) -> {
              if (hasTimer) {
                var _ = ctx.schedule("wake", delay);
                var _ = mailbox.take();
              } else {
                var _ = mailbox.poll(delay);
              }
              seen.add(handled.get());
              ctx.system()
                  .spawn(Actor.<Hop>handler(() -> (hop, _) -> actors.getFirst().send(hop)))
                  .send(new Hop(3, 1));
            };
        system.spawn(sleeper);
      }

      system.advance(Duration.ofSeconds(instants));

      long ofOne = handled.get() / instants;
      assertTrue(ofOne > 1, "hops for each instant");
      assertEquals(LongStream.range(0, instants).map(n -> n * ofOne).boxed().toList(), seen);
    }
  }

  /// The code that depends on a future runs on a thread that is no actor.
  @Test
  void settleWaitsForTheThreadsThatCompleteFutures() {
    record Get() implements Request<Get, Integer> {}
    try (var system = TestSystem.create("futures", TestSettings::withVirtualTime)) {
      ActorRef<Object> counter =
          system.spawn(Actor.handler(() -> (_, _) -> handled.incrementAndGet()));
      for (int round = 1; round <= 1_000; round++) {
        ActorRef<Get> brief =
            system.spawn(
                Actor.handler(() ->
                    (get, ctx) -> {
                      ctx.reply(get, 1);
                      ctx.stop();
                    }));
        var _ = brief.onExit().thenAccept(counter::send);
        var _ = brief.askAsync(new Get()).thenAccept(counter::send);
        system.settle();
        assertEquals(2L * round, handled.get());
      }
    }
  }

  /// {@return a new actor that has got one message}
  private static ActorRef<String> start(TestSystem system, boolean isLoop, Handler<String> code) {
    Actor<String> handler = Actor.handler(() -> code);
    ActorRef<String> actor =
        system.spawn(isLoop ? (mailbox, ctx) -> handler.run(mailbox, ctx) : handler);
    actor.send("begin");
    return actor;
  }

  private void spawnAll(TestSystem system, CrashScript script) {
    for (int i = 0; i < ACTORS; i++) {
      Actor<Hop> actor =
          i % 2 == 0
              ? Actor.handler(() -> (hop, ctx) -> handle(hop, script))
              : (mailbox, ctx) -> {
                for (Hop hop : mailbox) {
                  handle(hop, script);
                }
              };
      actors.add(
          system.spawn(
              "a" + i,
              actor.supervised(
                  Restart.always()
                      .backoff(Backoff.between(Duration.ZERO, Duration.ofSeconds(5))))));
    }
  }

  private void handle(Hop hop, CrashScript script) {
    script.step();
    handled.incrementAndGet();
    if (hop.left() > 0) {
      var random = new SplittableRandom(hop.seed());
      for (int i = 0; i < 2; i++) {
        actors.get(random.nextInt(ACTORS)).send(new Hop(hop.left() - 1, random.nextLong()));
      }
    }
  }

  /// {@return how many messages the actors get because of this call} The call sends up to four
  /// messages, and each of them can cause further messages.
  private long sendSome(SplittableRandom random) {
    long total = 0;
    for (int i = random.nextInt(4); i >= 0; i--) {
      int depth = random.nextInt(8);
      actors.get(random.nextInt(ACTORS)).send(new Hop(depth, random.nextLong()));
      total += (1L << (depth + 1)) - 1;
    }
    return total;
  }
}
