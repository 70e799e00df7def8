package dev.talma.actors.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Restart;
import dev.talma.Selection;
import dev.talma.internal.dispatch.CoarseClock;
import dev.talma.spi.Metrics;
import dev.talma.store.MemoryStore;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestSystem;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflow.internal.model.Command;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Lets virtual time pass while an actor waits at a gate in the middle of a message.
class SlowMessagesTest {
  sealed interface Job {}

  record Work() implements Job {}

  record Crash() implements Job {}

  record StartTimer() implements Job {}

  record Tick() implements Job {}

  private final List<String> slow = new CopyOnWriteArrayList<>();
  private final TestSystem system =
      TestSystem.create(
          "shop",
          test ->
              test.withVirtualTime()
                  .toleratingCrashes()
                  .withSystem(s -> s.withStore(new MemoryStore()).withMetrics(this::recorder)));
  private final Gate gate = system.gate("work");

  @AfterEach
  void close() {
    system.close();
  }

  private Metrics.Recorder recorder(ActorSystem ignored) {
    return new Metrics.Recorder() {
      @Override
      public void slowMessage(String type, String message, Duration took) {
        slow.add(type + " " + message + " " + took.toMillis());
      }

      @Override
      public void typeStarted(String type, LongSupplier waiting) {}

      @Override
      public void asked(String type, Metrics.AskOutcome outcome, Duration took) {}

      @Override
      public void committed(int changes, boolean succeeded, Duration took) {}

      @Override
      public void end() {}
    };
  }

  private void handle(Job job, Context<Job> ctx) throws InterruptedException {
    if (job instanceof StartTimer) {
      ctx.timers().start("tick", new Tick(), Duration.ofHours(1));
      return;
    }
    gate.pass();
    if (job instanceof Crash) {
      throw new IllegalStateException("planned");
    }
  }

  private ActorType<Job> type(String name, boolean isLoop) {
    Actor<Job> handler = Actor.handler(() -> this::handle);
    Actor<Job> loop =
        (mailbox, ctx) -> {
          for (Job job : mailbox) {
            handle(job, ctx);
          }
        };
    return ActorType.of(
        name, Job.class, () -> (isLoop ? loop : handler).supervised(Restart.always()));
  }

  private void takes(long millis) {
    gate.awaitArrival();
    system.advance(Duration.ofMillis(millis));
    long passed = gate.passed();
    gate.letOnePass();
    gate.awaitPassed(passed + 1);
    system.settle();
  }

  private void send(ActorRef<Job> actor, Job job, long millis) {
    actor.send(job);
    takes(millis);
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  @Tag("V-20")
  void messagesAndTimersOverTenMillisecondsCount(boolean isLoop, boolean isDurable) {
    ActorType<Job> plain = type("cart", isLoop);
    ActorRef<Job> cart =
        system.actor(isDurable ? plain.withState(Integer.class).durable() : plain, "ada");
    send(cart, new Work(), 10);
    send(cart, new Work(), 11);
    cart.send(new StartTimer());
    system.advance(Duration.ofHours(1));
    takes(400);
    send(cart, new Crash(), 20);

    assertEquals(List.of("cart Work 11", "cart Tick 400", "cart Crash 20"), slow);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("V-20")
  void messageOverASecondIsLoggedOnceAMinuteForEachType(boolean isLoop) {
    ActorType<Job> carts = type("cart", isLoop);
    try (var log = new LoggedErrors("dev.talma", Level.INFO)) {
      send(system.actor(carts, "ada"), new Work(), 1_000);
      send(system.actor(carts, "ada"), new Work(), 1_001);
      send(system.actor(carts, "bob"), new Work(), 8_000);
      send(system.actor(type("order", isLoop), "one"), new Work(), 2_000);
      send(system.actor(carts, "eve"), new Work(), 50_000);

      assertEquals(
          List.of(
              "INFO Slow message: shop:/cart:ada needed 1001 ms for Work",
              "INFO Slow message: shop:/order:one needed 2000 ms for Work",
              "INFO Slow message: shop:/cart:eve needed 50000 ms for Work, after 1 slow messages of its"
                  + " type without a line"),
          log.lines("INFO Slow message"));
    }
  }

  @Test
  @Tag("V-20")
  void waitOfASelectiveReceiveDoesNotCount() {
    Actor<Job> loop =
        (mailbox, _) -> {
          for (Job _ : mailbox) {
            gate.pass();
            var _ =
                mailbox.receive(
                    it -> it instanceof Tick ? Selection.take(it) : Selection.skip(),
                    Duration.ofMinutes(1));
            gate.pass();
          }
        };
    ActorRef<Job> cart = system.actor(ActorType.of("cart", Job.class, () -> loop), "ada");
    send(cart, new Work(), 20);
    system.advance(Duration.ofSeconds(30));
    send(cart, new Tick(), 30);
    send(cart, new Work(), 0);
    system.advance(Duration.ofMinutes(1));
    takes(40);

    assertEquals(List.of("cart Work 20", "cart Tick 30", "cart Work 40"), slow);
  }

  @Test
  @Tag("V-20")
  void workAfterTheTimeoutOfAPollCounts() {
    Actor<Job> loop =
        (mailbox, _) -> {
          while (mailbox.poll(Duration.ofMinutes(1)).isPresent()) {
            gate.pass();
          }
          gate.pass();
        };
    send(system.actor(ActorType.of("cart", Job.class, () -> loop), "ada"), new Work(), 0);
    system.advance(Duration.ofMinutes(1));
    takes(50);

    assertEquals(List.of("cart Timeout 50"), slow);
  }

  @Test
  @Tag("V-20")
  void slowStepOfAWorkflowIsNoSlowMessage() {
    WorkflowType<String, String> export =
        WorkflowType.resilient(
            "export",
            String.class,
            String.class,
            (input, flow) ->
                flow.step(
                    "write",
                    String.class,
                    _ -> {
                      gate.pass();
                      return input;
                    }));
    var handle = export.on(system, "one").start("all");
    takes(5_000);

    assertEquals("all", handle.result(Duration.ofMinutes(1)));
    assertEquals(List.of(), slow);
  }

  @ParameterizedTest
  @ValueSource(strings = {"talma-observer", "order"})
  @Tag("V-20")
  void messagesOfTheObserverAndCommandsToAWorkflowAreNoSlowMessages(String name) {
    Object message = name.equals("order") ? new Command.Wake() : new Work();
    Actor<Object> waiting = Actor.handler(() -> (_, _) -> gate.pass());
    system.actor(ActorType.of(name, Object.class, () -> waiting), "one").send(message);
    takes(5_000);

    assertEquals(List.of(), slow);
  }

  /// The message lasts for 20 ms after the end of the tick in which it has begun.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("V-20")
  void slowMessageOfABusySystemIsReportedWithAtMostItsRealTime(boolean isLoop) {
    Handler<Job> work =
        (_, _) -> {
          CoarseClock.Tick tick = CoarseClock.current();
          Await.until("the tick has ended", () -> tick == null || tick != CoarseClock.current());
          long since = System.nanoTime();
          Await.until("20 ms are over", () -> System.nanoTime() - since > 20_000_000);
        };
    Actor<Job> handler = Actor.handler(() -> work);
    Actor<Job> actor = isLoop ? (mailbox, ctx) -> handler.run(mailbox, ctx) : handler;
    try (var real =
        TestSystem.create("real", t -> t.withSystem(s -> s.withMetrics(this::recorder)))) {
      var isOver = new AtomicBoolean();
      Handler<Job> keepsMonitorAwake =
          (tick, ctx) -> {
            if (!isOver.get()) {
              ctx.self().send(tick);
            }
          };
      real.spawn(Actor.handler(() -> keepsMonitorAwake)).send(new Tick());
      Await.until("the coarse clock runs", () -> CoarseClock.current() != null);

      long begin = System.nanoTime();
      real.actor(ActorType.of("worker", Job.class, () -> actor), "one").send(new Work());
      String line =
          Await.value(
                  "the message is reported",
                  () -> slow.stream().filter(it -> it.startsWith("worker ")).findAny(),
                  Optional::isPresent)
              .orElseThrow();
      long most = Duration.ofNanos(System.nanoTime() - begin).toMillis();
      isOver.set(true);

      long millis = Long.parseLong(line.substring("worker Work ".length()));
      assertTrue(millis > 10 && millis <= most, millis + " ms of at most " + most);
    }
  }
}
