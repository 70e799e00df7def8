package dev.talma.actors.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.MailboxFullException;
import dev.talma.Overflow;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Style;
import dev.talma.observation.Counters;
import dev.talma.otp.GenServer;
import dev.talma.otp.InitResult;
import dev.talma.spi.Metrics;
import dev.talma.spi.Metrics.AskOutcome;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

/// Tests what the object of `SystemSettings.withMetrics` gets to know.
@BothStyles
class MetricsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private sealed interface Job {
    record Work(int fate) implements Job {}

    record Block(CountDownLatch until) implements Job {}

    record Answer(boolean answers) implements Job, Request<Job, String> {}

    record Fail() implements Job, Request<Job, String> {}
  }

  /// Records the calls.
  private static final class Calls implements Metrics, Metrics.Recorder {
    final LinkedBlockingQueue<String> asks = new LinkedBlockingQueue<>();
    final LinkedBlockingQueue<String> life = new LinkedBlockingQueue<>();
    final Map<String, LongSupplier> waiting = new ConcurrentHashMap<>();

    @Override
    public Recorder begin(ActorSystem system) {
      life.add("begin " + system.name());
      return this;
    }

    @Override
    public void typeStarted(String type, LongSupplier messages) {
      assertNull(waiting.put(type, messages));
    }

    @Override
    public void end() {
      life.add("end");
    }

    @Override
    public void asked(String type, AskOutcome outcome, Duration took) {
      asks.add(type + " " + outcome + (took.isNegative() ? " before it began" : ""));
    }

    @Override
    public void committed(int changes, boolean succeeded, Duration took) {
      throw new IllegalStateException("there is no store");
    }
  }

  @Parameter Style style;
  private final Calls calls = new Calls();
  private ActorSystem system;

  @BeforeEach
  void createSystem() {
    system = ActorSystem.create("shop", s -> s.withMetrics(calls));
  }

  @AfterEach
  void closeSystem() {
    system.close();
  }

  private Actor<Job> worker() {
    return style.of(MetricsTest::work);
  }

  private static void work(Job job, Context<Job> ctx) throws InterruptedException {
    switch (job) {
      case Job.Work(int fate) when fate == 0 -> ctx.stopNow();
      case Job.Work(int fate) when fate < 4 -> throw new IllegalStateException("on purpose");
      case Job.Work _ -> {}
      case Job.Block(CountDownLatch until) -> until.await();
      case Job.Answer request when request.answers() -> ctx.reply(request, "yes");
      case Job.Answer _ -> {}
      case Job.Fail request -> ctx.fail(request, new IllegalStateException("on purpose"));
    }
  }

  private void awaitWaiting(String type, long expected) {
    Await.untilPasses(
        PATIENCE, () -> assertEquals(expected, system.counters().waiting().getOrDefault(type, 0L)));
  }

  @Test
  @Tag("V-12")
  void waitingMessagesAreCountedForEachType() {
    ActorType<Job> named = ActorType.of("worker", Job.class, this::worker);
    CountDownLatch open = new CountDownLatch(1);
    for (String name : List.of("a", "b")) {
      ActorRef<Job> actor = system.actor(named, name);
      actor.send(new Job.Block(open));
      for (int i = 0; i < 10; i++) {
        actor.send(new Job.Work(9));
      }
    }
    ActorRef<Job> other = system.spawn("other", Actor.<Job, Integer>stateful(() -> 0, this::count));
    other.send(new Job.Block(open));
    other.send(new Job.Work(9));
    awaitWaiting("worker", 20);
    assertEquals(20, calls.waiting.get("worker").getAsLong());
    awaitWaiting(MetricsTest.class.getName(), 1);
    open.countDown();
    awaitWaiting("worker", 0);
    awaitWaiting(MetricsTest.class.getName(), 0);
  }

  private int count(int sum, Job job, Context<Job> ctx) throws InterruptedException {
    work(job, ctx);
    return sum + 1;
  }

  private static final class Server extends GenServer<Job, Integer> {
    @Override
    protected InitResult<Integer> init() {
      return ok(0);
    }
  }

  @Test
  @Tag("V-12")
  void typeOfServerIsClassOfItsCode() {
    ActorRef<Job> _ = GenServer.start(system, "server", Server::new);
    assertEquals(Set.of(MetricsTest.class.getName()), system.counters().waiting().keySet());
  }

  @Test
  @Tag("V-12")
  void noMessageWaitsAfterStorm() throws Exception {
    long seed = Long.getLong("talma.seed", 1);
    SplittableRandom random = new SplittableRandom(seed);
    List<ActorRef<Job>> actors = new ArrayList<>();
    for (int round = 0; round < 10; round++) {
      for (Overflow overflow :
          List.of(Overflow.REJECT, Overflow.DROP_NEWEST, Overflow.DROP_OLDEST)) {
        actors.add(system.spawn(worker().bounded(16, overflow).supervised(Restart.upTo(2))));
      }
      actors.add(system.spawn(worker().supervised(Restart.upTo(2))));
    }
    List<Thread> senders = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      SplittableRandom fates = random.split();
      senders.add(Thread.ofVirtual().start(() -> sendAll(actors, fates)));
    }
    for (Thread sender : senders) {
      sender.join();
    }
    actors.getFirst().kill();
    Await.untilPasses(
        PATIENCE,
        () -> {
          Counters counters = system.counters();
          assertEquals(
              0,
              counters.waiting().values().stream().mapToLong(Long::longValue).sum(),
              "seed " + seed + ", " + counters);
        });
  }

  private static void sendAll(List<ActorRef<Job>> actors, SplittableRandom fates) {
    for (int n = 0; n < 250; n++) {
      for (ActorRef<Job> actor : actors) {
        try {
          actor.send(new Job.Work(fates.nextInt(500)));
        } catch (MailboxFullException full) {
          Thread.yield();
        }
      }
    }
  }

  @Test
  @Tag("V-12")
  void eachAskIsReportedOnceWithItsOutcome() throws InterruptedException {
    ActorType<Job> named = ActorType.of("worker", Job.class, this::worker);
    ActorRef<Job> actor = system.actor(named, "a");
    assertEquals("yes", actor.ask(new Job.Answer(true)));
    assertEquals("yes", actor.askAsync(new Job.Answer(true)).join());
    fails(actor, new Job.Answer(false));
    fails(actor, new Job.Fail());
    CountDownLatch open = new CountDownLatch(1);
    actor.send(new Job.Block(open));
    actor.askAsync(new Job.Answer(true), Duration.ofMillis(1)).exceptionally(_ -> "late").join();
    open.countDown();
    actor.stop();
    assertEquals(true, actor.awaitTermination(PATIENCE));
    List<String> expected =
        List.of(
            "worker ANSWERED",
            "worker ANSWERED",
            "worker NOT_ANSWERED",
            "worker FAILED",
            "worker TIMED_OUT");
    for (String each : expected) {
      assertEquals(each, calls.asks.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS));
    }
    assertEquals(List.of(), List.copyOf(calls.asks));
  }

  @Test
  @Tag("V-12")
  void askWithoutDeadlineIsNotReported() {
    ActorRef<Job> actor = system.actor(ActorType.of("worker", Job.class, this::worker), "a");
    Duration never = ChronoUnit.FOREVER.getDuration();
    assertEquals("yes", actor.ask(new Job.Answer(true), never));
    assertEquals("yes", actor.ask(new Job.Answer(true)));
    Await.untilPasses(() -> assertEquals(List.of("worker ANSWERED"), List.copyOf(calls.asks)));
  }

  private static void fails(ActorRef<Job> actor, Request<Job, String> request) {
    try {
      throw new AssertionError(actor.ask(request));
    } catch (AskException expected) {
      Thread.onSpinWait();
    }
  }

  @Test
  @Tag("V-12")
  void beginAndEndOfSystemAreReportedOnce() {
    system.close();
    system.close();
    assertEquals(List.of("begin shop", "end"), List.copyOf(calls.life));
  }
}
