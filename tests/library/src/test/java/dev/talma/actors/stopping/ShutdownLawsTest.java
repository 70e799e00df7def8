package dev.talma.actors.stopping;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.TaskResult;
import dev.talma.UnfinishedWorkException;
import dev.talma.actors.contract.Style;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.durable.ActorId;
import dev.talma.observation.ActorSnapshot.State;
import dev.talma.otp.Task;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Closes generated batch programs, and keeps books of their items. A shutdown runs on real time, so the timeouts are short, and no
/// outcome depends on the speed of the machine. `ShutdownDeadlineTest` checks the times on a virtual
/// clock, and `JvmExitTest` checks the exit hook.
class ShutdownLawsTest {
  private static final Duration STOP = Duration.ofMillis(30);
  private static final Duration AGES = Duration.ofDays(1);

  /// How a stage of a pipeline passes an item on.
  enum Hop {
    SEND,
    ASYNC,
    TASK,
    CHILD,
    SELF,
    /// A durable actor counts the item, and sends it back after its commit.
    DURABLE,
    /// The stage has crashed at a bad message, and waits for its restart.
    BACK_OFF
  }

  /// For how long the store is down, from before the first item on.
  enum Outage {
    NONE,
    SHORT,
    ENDLESS
  }

  /// Something that never ends, and is no accepted work.
  enum Noise {
    FEED,
    FEED_WITH_ASYNC,
    TIMER,
    TIMER_WITH_ASYNC,
    POLL,
    SESSION,
    OPEN_ASK
  }

  record Never() implements Request<Never, String> {}

  record Count(ActorRef<String> stage) {}

  private static final ActorType<Count> COUNTER =
      ActorType.statefulFrom(
              "counter",
              Count.class,
              Integer.class,
              0,
              (n, count, _) -> {
                count.stage.send("done");
                return n + 1;
              })
          .durable();

  private static String work(int millis) throws InterruptedException {
    assertFalse(new CountDownLatch(1).await(millis, TimeUnit.MILLISECONDS));
    return "done";
  }

  private static String hang() throws InterruptedException {
    new CountDownLatch(1).await();
    return "never";
  }

  /// The books of a run: each item arrives in memory, or in the store.
  private static final class Books {
    private static final ActorType<String> LEDGER =
        ActorType.statefulFrom("ledger", String.class, Integer.class, 0, (n, _, _) -> n + 1)
            .durable();

    final MemoryStore store = new MemoryStore();
    private final AtomicInteger inMemory = new AtomicInteger();

    void enter(ActorSystem system, boolean isStored) {
      if (isStored) {
        system.actor(LEDGER, "main").send("item");
      } else {
        inMemory.incrementAndGet();
      }
    }

    int arrived() {
      return inMemory.get()
          + Integer.parseInt(store.state(new ActorId("ledger", "main")).orElse("0"));
    }
  }

  /// @param stopTimeout that of each spawned actor
  private record Program(
      Style style,
      List<Hop> hops,
      List<Noise> noises,
      int items,
      int millis,
      boolean isStored,
      Outage outage,
      Duration backOff,
      Duration stopTimeout) {
    /// @param canFinish whether each outage and each back-off ends, and each stop has enough time
    static Program of(long seed, boolean canFinish) {
      var random = new Random(seed * 7_919);
      return new Program(
          List.of(Style.values()).get(random.nextInt(Style.values().length)),
          some(random, Hop.values()),
          some(random, Noise.values()),
          1 + random.nextInt(4),
          random.nextInt(40),
          random.nextInt(3) > 0,
          List.of(Outage.values()).get(random.nextInt(canFinish ? 2 : 3)),
          canFinish || random.nextBoolean() ? STOP.dividedBy(3) : AGES,
          canFinish ? Duration.ofMinutes(1) : STOP);
    }

    private static <T> List<T> some(Random random, T[] all) {
      return random.ints(1 + random.nextInt(3), 0, all.length).mapToObj(i -> all[i]).toList();
    }

    boolean needsStore() {
      return isStored || hops.contains(Hop.DURABLE);
    }

    /// The later stages start later, so they would stop first.
    void start(ActorSystem system, Books books) {
      List<ActorRef<String>> stages = new ArrayList<>();
      for (Hop hop : hops) {
        int next = stages.size() + 1;
        Actor<String> stage = style.of((it, ctx) -> pass(hop, it, stages.get(next), ctx));
        stages.add(
            spawn(system, stage.supervised(Restart.always().backoff(Backoff.fixed(backOff)))));
      }
      stages.add(spawn(system, style.of((_, _) -> books.enter(system, isStored))));
      noises.forEach(noise -> startNoise(system, noise, stopTimeout));
      if (outage != Outage.NONE) {
        books.store.disconnect();
      }
      if (outage == Outage.SHORT) {
        CompletableFuture.delayedExecutor(3 * STOP.toMillis(), TimeUnit.MILLISECONDS)
            .execute(books.store::reconnect);
      }
      IntStream.range(0, hops.size())
          .filter(i -> hops.get(i) == Hop.BACK_OFF)
          .forEach(i -> stages.get(i).send("bad"));
      IntStream.range(0, items).forEach(_ -> stages.getFirst().send("item"));
    }

    private ActorRef<String> spawn(ActorSystem system, Actor<String> actor) {
      return system.spawn(actor.stopTimeout(stopTimeout));
    }

    private void pass(Hop hop, String item, ActorRef<String> next, Context<String> ctx)
        throws InterruptedException {
      if (item.equals("done")) {
        next.send("item");
        return;
      }
      ActorRef<String> self = ctx.self();
      switch (hop) {
        case SEND -> next.send(work(millis).replace("done", "item"));
        case BACK_OFF -> {
          if (item.equals("bad")) {
            throw new IllegalArgumentException(item);
          }
          next.send(item);
        }
        case DURABLE -> ctx.system().actor(COUNTER, self.name()).send(new Count(self));
        case SELF -> self.send(work(millis));
        case ASYNC -> ctx.async(() -> work(millis), TaskResult::orThrow);
        case CHILD -> ctx.spawn(style.<String>of((_, _) -> self.send(work(millis)))).send(item);
        case TASK -> {
          var _ =
              Task.asyncNolink(
                  ctx.system(),
                  () -> {
                    self.send(work(millis));
                    return true;
                  });
        }
      }
    }
  }

  private interface Spawner {
    ActorRef<String> spawn(Actor<String> actor);
  }

  private static void startNoise(ActorSystem system, Noise noise, Duration stopTimeout) {
    Spawner spawner = it -> system.spawn(it.stopTimeout(stopTimeout));
    boolean isAsync = noise == Noise.FEED_WITH_ASYNC || noise == Noise.TIMER_WITH_ASYNC;
    ActorRef<String> sink =
        spawner.spawn(
            Style.HANDLER.of((it, ctx) -> {
              if (isAsync && !it.equals("done")) {
                ctx.async(() -> work(5), _ -> "done");
              } else {
                work(isAsync ? 0 : 3);
              }
            }));
    switch (noise) {
      case FEED, FEED_WITH_ASYNC ->
          Thread.startVirtualThread(() -> {
            while (!TaskResult.of(() -> sink.awaitTermination(Duration.ofMillis(2))).orThrow()) {
              sink.send("reading");
            }
          });
      case TIMER, TIMER_WITH_ASYNC ->
          spawner.spawn(
              Actor.of(
                  String.class,
                  (mailbox, ctx) -> {
                    ctx.scheduleEvery("tick", Duration.ofMillis(2));
                    mailbox.forEach(sink::send);
                  }));
      case POLL ->
          spawner.spawn(
              Actor.of(
                  String.class,
                  (mailbox, ctx) -> {
                    Runnable poll = () -> ctx.async(() -> work(2), _ -> "news");
                    poll.run();
                    mailbox.forEach(_ -> poll.run());
                  }));
      case SESSION ->
          spawner
              .spawn(
                  Actor.of(String.class, (mailbox, _) -> mailbox.forEach(_ -> mailbox.poll(AGES))))
              .send("open");
      case OPEN_ASK -> {
        ActorRef<Never> silent = system.spawn(Style.HANDLER.of((it, ctx) -> ctx.deferReply(it)));
        Handler<String> asker = (_, ctx) -> ctx.ask(silent, new Never(), AGES, it -> it, _ -> "no");
        spawner.spawn(Style.HANDLER.of(asker)).send("ask");
      }
    }
  }

  static LongStream seeds() {
    long first = Long.getLong("talma.seed", 1);
    return LongStream.range(first, first + 12L * Integer.getInteger("talma.rounds", 1));
  }

  private static ActorSystem system(Duration timeout) {
    return ActorSystem.create("batch", s -> s.withStopTimeout(STOP).withShutdownTimeout(timeout));
  }

  private static ActorSystem system(Duration timeout, Books books) {
    return ActorSystem.create(
        "batch", s -> s.withStore(books.store).withStopTimeout(STOP).withShutdownTimeout(timeout));
  }

  /// The test would not end if a feed, a timer or a waiting actor extended the wait.
  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("CL-6")
  void longTimeoutFinishesAllAcceptedWorkAndWaitsForNothingElse(long seed) {
    Program program = Program.of(seed, /* canFinish= */ true);
    var books = new Books();
    try (ActorSystem system = system(AGES, books)) {
      program.start(system, books);
    }
    assertEquals(program.items, books.arrived(), program::toString);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("CL-8")
  void shortTimeoutFinishesAllAcceptedWorkOrThrows(long seed) throws InterruptedException {
    Program program = Program.of(seed, /* canFinish= */ false);
    var books = new Books();
    Duration timeout = Duration.ofMillis(new Random(seed * 7_919).nextInt(1, 300));
    ActorSystem system = program.needsStore() ? system(timeout, books) : system(timeout);
    program.start(system, books);
    boolean hasThrown = false;
    try {
      system.close();
    } catch (UnfinishedWorkException _) {
      hasThrown = true;
    }
    int arrived = books.arrived();
    assertTrue(hasThrown || arrived == program.items, () -> arrived + " items of " + program);
    // Only the last call of a store can outlast a tiny timeout.
    assertTrue(program.needsStore() ? system.awaitTermination(AGES) : system.isTerminated());
  }

  /// The rows take 12 s, which is longer than the first wait and a stop timeout together.
  @Test
  @Tag("long")
  @Tag("CL-6")
  void rowsThatAHandlerSendsThroughAnotherThreadAreAccepted() {
    var rows = new AtomicInteger();
    try (ActorSystem system = ActorSystem.create("batch", s -> s.withShutdownTimeout(AGES))) {
      ActorRef<String> writer =
          system.spawn(
              Style.HANDLER.of((_, _) -> {
                work(100);
                rows.incrementAndGet();
              }));
      Runnable parse = () -> IntStream.range(0, 120).forEach(_ -> writer.send("row"));
      system
          .spawn(
              Style.HANDLER.<String>of((_, _) -> {
                work(100);
                Thread.startVirtualThread(parse).join();
              }))
          .send("file");
    }
    assertEquals(120, rows.get());
  }

  @Test
  @Tag("CL-8")
  void messageToAnActorThatHadEndedBeforeIsNoLoss() throws InterruptedException {
    var done = new AtomicInteger();
    try (ActorSystem system = ActorSystem.create("batch", s -> s.withStopTimeout(STOP))) {
      ActorRef<String> gone = system.spawn(Style.HANDLER.of((_, _) -> {}));
      gone.kill();
      assertTrue(gone.awaitTermination(AGES));
      Handler<String> slow =
          (_, _) -> {
            Await.until(
                "the stop has begun",
                () ->
                    system.snapshot().children().stream()
                        .anyMatch(it -> it.state() == State.STOPPING));
            gone.send("finished");
            done.incrementAndGet();
          };
      system.spawn(Style.HANDLER.of(slow).stopTimeout(Duration.ofSeconds(9))).send("work");
    }
    assertEquals(1, done.get());
  }

  enum Endless {
    HANDLER,
    ASYNC,
    SENDS_TO_ITSELF;

    Actor<String> actor(CountDownLatch begun) {
      return Style.HANDLER.of((it, ctx) -> {
        begun.countDown();
        switch (this) {
          case HANDLER -> hang();
          case ASYNC -> ctx.async(ShutdownLawsTest::hang, _ -> "");
          case SENDS_TO_ITSELF -> ctx.self().send(work(1));
        }
      });
    }

    ActorRef<String> start(ActorSystem system, Duration stopTimeout) throws InterruptedException {
      var begun = new CountDownLatch(1);
      ActorRef<String> actor = system.spawn("endless", actor(begun).stopTimeout(stopTimeout));
      actor.send("go");
      begun.await();
      return actor;
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("CL-3")
  @Tag("CL-8")
  void closeBesideEndlessWorkThrowsOnceAndNamesTheActor(Endless work) throws InterruptedException {
    ActorSystem system = system(STOP.multipliedBy(5));
    work.start(system, STOP);
    var thrown = assertThrows(UnfinishedWorkException.class, system::close);
    assertTrue(String.valueOf(thrown.getMessage()).contains("1 actors, such as /endless."));
    assertTrue(system.isTerminated());
    system.close();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("CL-8")
  void eachWayOutOfTheExceptionWorks(Endless work) throws InterruptedException {
    try (ActorSystem killed = system(AGES);
        ActorSystem impatient = system(AGES);
        ActorSystem terminated = system(AGES);
        TestSystem test =
            TestSystem.create("test", t -> t.withSystem(s -> s.withStopTimeout(STOP)))) {
      work.start(killed, STOP).kill();
      work.start(impatient, Duration.ZERO);
      work.start(terminated, STOP);
      terminated.terminate();
      work.start(test, STOP);
      List.of(killed, impatient, terminated, test).forEach(ActorSystem::close);
      assertTrue(
          List.of(killed, impatient, terminated, test).stream()
              .allMatch(ActorSystem::isTerminated));
    }
  }

  /// The actor ends after its current message, and no other node can take the rest.
  @Test
  @Tag("gate")
  @Tag("CL-8")
  void lastNodeThrowsIfANamedActorLosesItsBacklog() {
    ActorType<String> converters =
        ActorType.of("converter", String.class, () -> Style.HANDLER.of((_, _) -> work(200)));
    var cluster =
        DevelopmentCluster.start(
            1, c -> c.withTypes(converters).withSystem(s -> s.withStopTimeout(STOP)));
    ActorSystem node = cluster.node(0);
    IntStream.range(0, 1_000).forEach(_ -> node.actor(converters, "a").send("file"));
    var thrown = assertThrows(UnfinishedWorkException.class, cluster::close);
    assertTrue(String.valueOf(thrown.getMessage()).contains("/converter:a"));
    assertTrue(node.isTerminated());
  }
}
