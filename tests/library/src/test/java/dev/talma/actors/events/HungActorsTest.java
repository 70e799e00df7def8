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
import dev.talma.Selection;
import dev.talma.internal.LocalSystem;
import dev.talma.observation.Gauge;
import dev.talma.spi.Metrics;
import dev.talma.store.MemoryStore;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestSystem;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Lets virtual time pass while actors wait at a gate. The checks follow the machine's clock, so the tests
/// run them.
class HungActorsTest {
  record Poll() {}

  private final Map<String, DoubleSupplier> gauges = new ConcurrentHashMap<>();
  private final LoggedErrors log = new LoggedErrors("dev.talma", Level.INFO);
  private final TestSystem system =
      TestSystem.create(
          "shop",
          t ->
              t.withVirtualTime()
                  .withSystem(s -> s.withStore(new MemoryStore()).withMetrics(this::recorder)));
  private final Gate gate = system.gate("socket");

  @AfterEach
  void close() {
    gate.open();
    system.close();
    log.close();
  }

  private Metrics.Recorder recorder(ActorSystem ignored) {
    return new Metrics.Recorder() {
      @Override
      public void gaugeStarted(Gauge gauge, String subject, DoubleSupplier value) {
        gauges.put(gauge.name() + " " + subject, value);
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

  private ActorType<Poll> rates(boolean isLoop) {
    Actor<Poll> handler = Actor.handler(() -> (_, _) -> gate.pass());
    Actor<Poll> loop = (mailbox, ctx) -> handler.run(mailbox, ctx);
    return ActorType.of("rates", Poll.class, () -> isLoop ? loop : handler);
  }

  /// {@return the seconds until the next check}
  private long checkAfter(int seconds) {
    system.advance(Duration.ofSeconds(seconds));
    LocalSystem local = LocalSystem.of(system);
    return Duration.ofNanos(Objects.requireNonNull(local.telemetry).hungActors.check(local))
        .toSeconds();
  }

  private double gauge(String name) {
    return Objects.requireNonNull(gauges.get("talma.actors." + name + " rates")).getAsDouble();
  }

  private List<String> lines() {
    return log.lines("INFO Hung actor").stream()
        .map(it -> it.replaceFirst(", at .*\\)", ""))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("V-23")
  void actorInOneMessageForThirtySecondsIsLoggedOnceAndCounted(boolean isLoop) {
    system.advance(Duration.ofSeconds(3));
    ActorRef<Poll> eur = system.actor(rates(isLoop), "eur");
    eur.send(new Poll());
    gate.awaitArrival();
    assertEquals(5, checkAfter(27));
    assertEquals(0, gauge("hung"));

    checkAfter(5);
    assertEquals(1, gauge("hung"));
    checkAfter(600);
    assertEquals(List.of("INFO Hung actor: shop:/rates:eur has been in Poll for 32 s"), lines());
    assertTrue(log.lines("INFO Hung actor").getFirst().contains("(HungActorsTest.java:"));
    assertEquals(List.of(), system.problems().now());

    gate.open();
    assertEquals(25, checkAfter(5), "without a busy actor, the next check is the next walk");
    assertEquals(0, gauge("hung"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("V-23")
  void actorThatHangsInItsInitializationCodeIsHung(boolean isLoop) {
    Actor<Poll> handler =
        Actor.handler(() ->
            new Handler<>() {
              @Override
              public void init(Context<Poll> ctx) throws InterruptedException {
                gate.pass();
              }

              @Override
              public void handle(Poll poll, Context<Poll> ctx) {}
            });
    Actor<Poll> loop = (mailbox, ctx) -> handler.run(mailbox, ctx);
    system
        .actor(ActorType.of("rates", Poll.class, () -> isLoop ? loop : handler), "eur")
        .send(new Poll());
    gate.awaitArrival();
    checkAfter(30);
    assertEquals(1, gauge("hung"));
    assertEquals(
        List.of("INFO Hung actor: shop:/rates:eur has been in its initialization code for 30 s"),
        lines());

    gate.open();
    checkAfter(5);
    assertEquals(0, gauge("hung"));
  }

  @Test
  @Tag("V-23")
  void loopThatNeedsNoMailboxIsNotHung() {
    Actor<Poll> producer = (_, _) -> gate.pass();
    system.spawn(producer);
    gate.awaitArrival();
    checkAfter(35);
    assertEquals(List.of(), lines());
  }

  @Test
  @Tag("V-23")
  void typeGetsOneLineAMinute() {
    ActorType<Poll> rates = rates(false);
    system.actor(rates, "eur").send(new Poll());
    system.actor(rates, "usd").send(new Poll());
    checkAfter(30);
    checkAfter(55);
    assertEquals(2, gauge("hung"));
    assertEquals(1, lines().size());
    checkAfter(5);
    assertEquals(
        List.of(
            "INFO Hung actor: shop:/rates:eur has been in Poll for 30 s. Further hung actors of its type: 1",
            "INFO Hung actor: shop:/rates:usd has been in Poll for 90 s. Further hung actors of its type: 1"),
        lines());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("V-23")
  void actorThatIsAlwaysInAnotherMessageIsNotHung(boolean isLoop) {
    ActorRef<Poll> eur = system.actor(rates(isLoop), "eur");
    for (int i = 1; i <= 6; i++) {
      eur.send(new Poll());
      checkAfter(20);
      gate.letOnePass();
      gate.awaitPassed(i);
    }
    assertEquals(List.of(), lines());
  }

  @Test
  @Tag("V-23")
  void waitsInAReceiveAndStepsOfWorkflowsDoNotCount() {
    Actor<Poll> receiving =
        (mailbox, _) -> {
          for (Poll _ : mailbox) {
            var _ = mailbox.poll(Duration.ofSeconds(40));
            var _ = mailbox.receive(_ -> Selection.skip());
          }
        };
    system.spawn(receiving).send(new Poll());
    WorkflowType<String, String> export =
        WorkflowType.resilient(
            "export",
            String.class,
            String.class,
            (input, flow) -> {
              flow.run("write", _ -> gate.pass());
              return input;
            });
    var _ = export.on(system, "one").start("all");
    gate.awaitArrival();
    checkAfter(35);
    checkAfter(60);
    assertEquals(List.of(), lines());
  }

  @Test
  @Tag("V-12")
  void gaugeCountsTheLivingActorsOfEachType() {
    gate.open();
    ActorType<Poll> rates = rates(false);
    List.of("eur", "usd", "yen").forEach(name -> system.actor(rates, name).send(new Poll()));
    system.settle();
    assertEquals(3, gauge("live.by.type"));
    system.actor(rates, "eur").stop();
    system.actor(rates, "usd").kill();
    system.settle();
    assertEquals(1, gauge("live.by.type"));
  }

  @Test
  @Tag("long")
  @Tag("V-23")
  @Timeout(180)
  void checksRunByThemselves() {
    var socket = new CountDownLatch(1);
    try (var real = ActorSystem.create("real", s -> s.withMetrics(this::recorder))) {
      real.spawn("sms", Actor.<Poll>handler(() -> (_, _) -> socket.await())).send(new Poll());
      Await.until("the actor is logged", Duration.ofMinutes(2), () -> !lines().isEmpty());
      socket.countDown();
      assertTrue(lines().getFirst().contains("real:/sms has been in Poll"), lines().toString());
    }
  }
}
