package dev.talma.durable.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.Supervision;
import dev.talma.SystemSettings;
import dev.talma.TalmaException;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.cluster.Timing;
import dev.talma.durable.overload.Jobs.Source;
import dev.talma.observation.Problem;
import dev.talma.store.MemoryStore;
import dev.talma.support.Rounds;
import dev.talma.testkit.Await;
import dev.talma.workflow.Retry;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Crosses each source of stored work with a burst, a hang, an outage and callers that repeat. All
/// work needs one actor, which first asks a tariff, and so can serve five requests a second. The
/// seed chooses the sizes, the times, the style and the supervision.
@Tag("gate")
class OverloadLawsTest {
  private static final long SEED = Long.getLong("talma.seed", 1);

  record Take() implements Request<Take, Integer> {}

  private final BusyClock clock = new BusyClock();
  private final MemoryStore store = new MemoryStore();
  private final List<ActorSystem> nodes = new ArrayList<>();
  private final AtomicInteger answered = new AtomicInteger();
  private final AtomicLong poolIsFreeAt = new AtomicLong();
  private volatile boolean hangs;
  private boolean wasReported;
  private int callers;

  private final ActorType<Take> tariff =
      ActorType.of(
          "tariff",
          Take.class,
          () ->
              Actor.<Take>handler(() ->
                  (take, ctx) -> {
                    do {
                      clock.pass(Duration.ofMillis(200));
                    } while (hangs);
                    ctx.reply(take, 7);
                  }));

  private final ActorType<Take> echo =
      ActorType.of(
          "echo", Take.class, () -> Actor.<Take>handler(() -> (take, ctx) -> ctx.reply(take, 0)));

  private ActorType<Take> stock(Supervision supervision) {
    return ActorType.of(
            "stock",
            Take.class,
            () ->
                Actor.<Take, Integer>stateful(
                        () -> 0,
                        (sold, take, ctx) -> {
                          ctx.reply(take, ctx.system().actor(tariff, "eu").ask(new Take()));
                          return sold + 1;
                        })
                    .supervised(supervision))
        .withState(Integer.class)
        .durable();
  }

  private void start(int count, ActorType<?>... types) {
    UnaryOperator<SystemSettings> settings = s -> s.withStore(store).withTimeSource(clock);
    if (count == 1) {
      nodes.add(ActorSystem.create("busy", s -> settings.apply(s).withTypes(types)));
      return;
    }
    var members =
        DevelopmentCluster.start(
                count, c -> c.withTiming(Timing.wan()).withTypes(types).withSystem(settings))
            .nodes();
    nodes.addAll(members);
    clock.watch(members);
  }

  @AfterEach
  void close() {
    hangs = false;
    store.reconnect();
    clock.watch(List.of());
    var closed = CompletableFuture.runAsync(() -> nodes.reversed().forEach(ActorSystem::close));
    while (!closed.isDone()) {
      clock.step();
    }
  }

  /// Lets a second pass.
  private void second() {
    for (int i = 0; i < 10; i++) {
      clock.step();
    }
    wasReported |= nodes.stream().anyMatch(Jobs::isOverloaded);
  }

  private void call(ActorType<Take> stock, int tries) {
    String id = "caller " + callers++;
    ActorSystem node = nodes.get(callers % nodes.size());
    Thread.startVirtualThread(() -> {
      for (int i = 0; i < tries; i++) {
        try {
          node.actor(stock, "tea").askOnce(id, new Take());
          answered.incrementAndGet();
          return;
        } catch (TalmaException _) {
          // the caller repeats at once
        }
      }
    });
  }

  /// By default, the sources run on one node and on two nodes in turn.
  static Stream<Arguments> cases() {
    return Stream.of(Source.values())
        .flatMap(source ->
            (source == Source.MESSAGE || source == Source.STEP ? Stream.of(2, 1) : Stream.of(1, 2))
                .limit(Rounds.size(1, 2))
                .flatMap(count ->
                    LongStream.range(0, Integer.getInteger("talma.rounds", 1))
                        .mapToObj(round -> Arguments.of(source, count, SEED + round))));
  }

  @ParameterizedTest(name = "{0} on {1} nodes, seed {2}")
  @MethodSource("cases")
  @Tag("rounds")
  @Tag("long")
  @Tag("OV-2")
  @Tag("OV-3")
  @Tag("OV-5")
  @Timeout(180)
  void busyDayFailsNoWorkAndEndsByItself(Source source, int count, long seed) {
    var random = new SplittableRandom(seed * 100 + source.name().hashCode() + count);
    ActorType<Take> stock =
        stock(
            List.of(Supervision.stop(), Restart.always(), Supervision.resume())
                .get(random.nextInt(3)));
    var jobs =
        new Jobs(
            source,
            random.nextBoolean(),
            (name, system) -> system.actor(stock, "tea").askOnce(name, new Take()));
    start(count, tariff, stock, jobs.actors, jobs.workflows.actors());
    // Each node has lanes of its own, so each needs this many jobs to fall behind.
    List<String> names = Jobs.names(count * random.nextInt(200, 300));
    int hang = random.nextInt(5, 20);
    int outage = random.nextInt(45, 60);

    jobs.submit(nodes.getFirst(), names);
    for (int second = 0; second < 70 || jobs.done.size() < names.size(); second++) {
      hangs = second >= hang && second < hang + 12;
      if (second == outage) {
        store.disconnect();
      } else if (second == outage + 6) {
        reconnect();
      }
      for (int i = second < 10 ? random.nextInt(20) : 1; i > 0; i--) {
        call(stock, 3);
      }
      second();
      assertEquals(Set.of(), jobs.undone);
      assertTrue(
          second < 400, () -> jobs.done.size() + " jobs are done; parked: " + store.countParked());
    }
    assertEquals(0, store.countParked());
    assertTrue(wasReported, "the overload was not reported");

    IntStream.range(0, 15).forEach(_ -> second());
    answered.set(0);
    for (int i = 0; i < 10; i++) {
      call(stock, 1);
      call(stock, 1);
      second();
    }
    second();
    assertEquals(20, answered.get(), "callers at half load");
    assertTrue(nodes.stream().noneMatch(Jobs::isOverloaded), "the problem is not over");
  }

  /// The calls of a store are repeated in real time, so the clock waits for them.
  private void reconnect() {
    store.reconnect();
    Await.until(
        "the outage is over",
        () ->
            nodes.stream()
                .flatMap(node -> node.problems().now().stream())
                .noneMatch(each -> each.kind().equals(Problem.Kind.STORE_DOWN)));
  }

  @Test
  @Tag("OV-3")
  @Tag("S-6")
  void actorAtThreeTimesItsCapacityAnswersAsManyAsItCan() {
    ActorType<Take> stock = stock(Restart.always());
    start(1, tariff, stock);
    for (int step = 0; step < 400; step++) {
      if (step == 200) {
        answered.set(0);
      }
      IntStream.rangeClosed(0, step % 2).forEach(_ -> call(stock, 1));
      clock.step();
    }
    assertTrue(answered.get() >= 80, answered + " of 100 possible replies");
  }

  @ParameterizedTest
  @EnumSource(names = {"MESSAGE", "STEP"})
  @Tag("OV-2")
  void receiverThatHangsForGoodCostsAttempts(Source source) {
    var jobs = new Jobs(source, false, (_, system) -> system.actor(tariff, "eu").ask(new Take()));
    start(1, tariff, jobs.actors, jobs.workflows.actors());
    hangs = true;
    jobs.submit(nodes.getFirst(), Jobs.names(10));
    clock.advanceUntil(
        "all have failed",
        Duration.ofSeconds(6),
        () -> jobs.undone.size() + store.countParked() == 10);
  }

  @Test
  @Tag("OV-2")
  void workThatHasStoredChangesWaitsForABusyActor() {
    var jobs =
        new Jobs(
            Source.MESSAGE,
            false,
            (_, system) -> {
              system.actor(echo, "log").send(new Take());
              system.actor(tariff, "eu").ask(new Take());
            });
    start(1, tariff, echo, jobs.actors);
    jobs.submit(nodes.getFirst(), Jobs.names(60));
    clock.advanceUntil(
        "all have ended", BusyClock.STEP, () -> jobs.done.size() + store.countParked() == 60);
    assertEquals(0, store.countParked());
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  @Tag("OV-7")
  void burstAtABusyPoolFailsNoWork(Source source) {
    var jobs = new Jobs(source, false, (_, _) -> usePool());
    start(1, jobs.actors, jobs.workflows.actors());
    jobs.submit(nodes.getFirst(), Jobs.names(300));
    while (jobs.done.size() < 300 && clock.seconds() < 1_000) {
      clock.step(Duration.ofSeconds(1));
    }
    assertEquals(
        List.of(300, 0, 0L), List.of(jobs.done.size(), jobs.undone.size(), store.countParked()));
  }

  @Test
  void stepWithASingleAttemptRunsOnceAlsoInAQueue() {
    var calls = new AtomicInteger();
    var mails =
        WorkflowType.resilient(
                "mail",
                String.class,
                Done.class,
                (_, flow) -> {
                  flow.run(
                      "send",
                      _ -> {
                        calls.incrementAndGet();
                        usePool();
                      },
                      Retry.upTo(1).thenFail());
                  return Done.DONE;
                })
            .withKeepTrying(Duration.ZERO);
    start(1, mails.actors());
    Jobs.names(50).forEach(name -> mails.on(nodes.getFirst(), name).start(name));
    IntStream.range(0, 20).forEach(_ -> clock.step(Duration.ofSeconds(1)));
    assertEquals(50, calls.get());
  }

  /// Uses the only connection of a pool for a second. The pool gives up after 10 s.
  private void usePool() throws InterruptedException, TimeoutException {
    long now = clock.seconds();
    long turn = poolIsFreeAt.getAndUpdate(it -> it - now < 10 ? Math.max(it, now) + 1 : it);
    clock.pass(Duration.ofSeconds(Math.clamp(turn - now + 1, 1, 10)));
    if (turn - now >= 10) {
      throw new TimeoutException("The pool has no connection");
    }
  }

  @Test
  @Tag("D-6")
  void burstThatFitsIsServedWholeAlsoAfterAnOverload() {
    ActorType<Take> stock = stock(Restart.always());
    start(1, tariff, stock);
    for (int step = 0; step < 160; step++) {
      if (step < 100) {
        call(stock, 1);
      }
      clock.step();
    }
    assertTrue(answered.getAndSet(0) < 100, "there was no overload");
    IntStream.range(0, 24).forEach(_ -> call(stock, 1));
    IntStream.range(0, 5).forEach(_ -> second());
    assertEquals(24, answered.get());
  }

  @Test
  @Tag("OV-7")
  void poolThatGivesUpSoonerThanItServesRefundsNothing() {
    var pool = new Semaphore(4);
    var jobs =
        new Jobs(
            Source.STEP,
            false,
            (_, _) -> {
              boolean isServed = pool.tryAcquire();
              clock.pass(Duration.ofSeconds(isServed ? 3 : 1));
              if (!isServed) {
                throw new TimeoutException("The pool has no connection");
              }
              pool.release();
            });
    start(1, jobs.workflows.actors());
    jobs.submit(nodes.getFirst(), Jobs.names(80));
    while (jobs.done.size() < 80 && clock.seconds() < 200) {
      clock.step(Duration.ofMillis(500));
    }
    assertEquals(List.of(80, 0), List.of(jobs.done.size(), jobs.undone.size()));
  }

  @Test
  @Tag("long")
  @Tag("DU-39")
  void blockedActorsHoldBackNoCallForAnotherName() {
    var service = new CountDownLatch(1);
    var blocked = new AtomicInteger();
    var jobs =
        new Jobs(
            Source.TRANSACTION,
            false,
            (name, _) -> {
              if (!name.equals("well")) {
                blocked.incrementAndGet();
                service.await();
              }
            });
    start(1, jobs.actors);
    try {
      jobs.submit(nodes.getFirst(), Jobs.names(700));
      clock.advanceUntil("all are blocked", BusyClock.STEP, () -> blocked.get() == 700);
      jobs.submit(nodes.getFirst(), Jobs.names(700));
      jobs.submit(nodes.getFirst(), List.of("well"));
      Await.until("the other name is served", () -> jobs.done.contains("well"));
    } finally {
      service.countDown();
    }
  }
}
