package dev.talma.durable.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.admin.Bound;
import dev.talma.durable.overload.Jobs.Source;
import dev.talma.observation.Gauge;
import dev.talma.spi.Metrics;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Ten jobs of a type with `withMaxRunning(3)` block until the test lets them go.
class MaxRunningTest {
  private final BusyClock clock = new BusyClock();
  private final CountDownLatch service = new CountDownLatch(1);
  private final AtomicInteger running = new AtomicInteger();
  private final AtomicInteger peak = new AtomicInteger();
  private final Map<String, DoubleSupplier> gauges = new ConcurrentHashMap<>();
  private Jobs jobs;
  private ActorSystem system;

  private void work() throws InterruptedException {
    peak.accumulateAndGet(running.incrementAndGet(), Math::max);
    service.await();
    running.decrementAndGet();
  }

  private void start(Source source) {
    jobs = new Jobs(source, source == Source.TRANSACTION, (_, _) -> work());
    Metrics metrics = _ -> recorder();
    system =
        ActorSystem.create(
            "bounded",
            s ->
                s.withStore(new MemoryStore())
                    .withTimeSource(clock)
                    .withMetrics(metrics)
                    .withTypes(
                        jobs.actors.withMaxRunning(3), jobs.workflows.withMaxRunning(3).actors()));
    jobs.submit(system, Jobs.names(10));
  }

  private Metrics.Recorder recorder() {
    return (Metrics.Recorder)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Metrics.Recorder.class},
            (_, method, arguments) -> {
              if (method.getName().equals("gaugeStarted")) {
                gauges.put(
                    ((Gauge) arguments[0]).name() + " " + arguments[1],
                    (DoubleSupplier) arguments[2]);
              }
              return null;
            });
  }

  private double gauge(String name) {
    return gauges.getOrDefault(name, () -> Double.NaN).getAsDouble();
  }

  private void advanceUntil(String what, BooleanSupplier condition) {
    clock.advanceUntil(what, Duration.ofMillis(500), condition);
  }

  @AfterEach
  void close() {
    service.countDown();
    system.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"REMINDER", "MESSAGE", "TRANSACTION", "STEP"})
  @Tag("OV-5")
  @Tag("OV-8")
  void plannedQueueShowsInTheGaugesAndIsNoProblem(Source source) {
    start(source);
    String type = source == Source.STEP ? "order" : "job";
    advanceUntil("the queue has lasted", () -> clock.seconds() > 20);
    assertEquals(List.of(), system.problems().now());
    advanceUntil(
        "the gauges show the bound",
        () ->
            gauge("talma.bound.setting " + type) == 3 && gauge("talma.bound.waiting " + type) == 7);
    assertEquals(0, gauge("talma.bound.heap " + type));
    service.countDown();
    advanceUntil(
        "all are done", () -> jobs.done.size() == 10 && gauge("talma.bound.waiting " + type) == 0);
    assertEquals(3, peak.get());
  }

  @ParameterizedTest
  @EnumSource(names = {"REMINDER", "MESSAGE", "TRANSACTION"})
  @Tag("OV-8")
  void asksGoAheadOfWaitingWorkAndDoNotLiftTheBound(Source source) {
    start(source);
    advanceUntil("seven wait", () -> gauge("talma.bound.waiting job") == 7);
    var answered = new AtomicInteger();
    for (String name : Jobs.names(10)) {
      var _ =
          system
              .actor(jobs.actors, name)
              .askAsync(new Jobs.SendTo(List.of()), Duration.ofDays(1))
              .thenRun(answered::incrementAndGet);
    }
    Await.until("the seven waiting actors answer", () -> answered.get() == 7);
    service.countDown();
    advanceUntil("all are done", () -> jobs.done.size() == 10);
    assertEquals(3, peak.get());
  }

  @Test
  @Tag("OV-5")
  void movingQueueOfRemindersIsNotOverdue() {
    jobs = new Jobs(Source.REMINDER, false, (_, _) -> clock.pass(Duration.ofSeconds(20)));
    startWithOneSlot(jobs.actors);
    jobs.submit(system, Jobs.names(4));
    advanceUntil("all are done", () -> jobs.done.size() == 4 || !problems().isEmpty());
    assertEquals(List.of(), problems());
  }

  @Test
  @Tag("OV-5")
  void remindersBehindWorkThatHangsAreOverdue() {
    start(Source.REMINDER);
    advanceUntil("the problem", () -> !problems().isEmpty());
    assertEquals(List.of("overdue_reminders"), problems());
  }

  private List<String> problems() {
    return system.problems().now().stream().map(it -> it.kind().name()).toList();
  }

  @ParameterizedTest
  @CsvSource({"1, 100, 3, true", "2, 1, 3, false", "12, 100, 15, false"})
  @Tag("OV-5")
  void slowMessagesAreAnOverloadOnlyInAnUnplannedQueue(
      int receivers, int slots, int seconds, boolean isOverload) {
    var handled = new AtomicInteger();
    jobs =
        new Jobs(
            Source.MESSAGE,
            false,
            (_, _) -> {
              clock.pass(Duration.ofSeconds(seconds));
              handled.incrementAndGet();
            });
    var type = jobs.actors.withMaxRunning(slots);
    system =
        ActorSystem.create(
            "slow", s -> s.withStore(new MemoryStore()).withTimeSource(clock).withTypes(type));
    for (int i = 0; i < 12; i++) {
      jobs.submit(system, List.of("n" + i % receivers));
      clock.step(Duration.ofSeconds(1));
    }
    advanceUntil("all are handled", () -> handled.get() == 12);
    assertEquals(isOverload, Jobs.isOverloaded(system));
  }

  private void startWithOneSlot(ActorType<?> type) {
    system =
        ActorSystem.create(
            "bounded",
            s ->
                s.withStore(new MemoryStore())
                    .withTimeSource(clock)
                    .withTypes(type.withMaxRunning(1)));
  }

  private boolean areWaiting(int count) {
    return Bound.in(system).stream().anyMatch(it -> it.running() == 1 && it.waiting() == count);
  }

  @ParameterizedTest
  @CsvSource({"REMINDER, false", "REMINDER, true", "MESSAGE, false", "MESSAGE, true"})
  @Tag("OV-8")
  void workKeepsItsPositionWhileItsActorAnswersAsks(Source source, boolean areLoops) {
    List<String> order = new CopyOnWriteArrayList<>();
    jobs =
        new Jobs(
            source,
            areLoops,
            (name, _) -> {
              service.await();
              order.add(name);
            });
    startWithOneSlot(jobs.actors);
    List<String> names = Jobs.names(4);
    for (String name : names) {
      jobs.submit(system, List.of(name));
      advanceUntil(name + " has arrived", () -> areWaiting(names.indexOf(name)));
    }
    for (String name : List.of("n2", "n1", "n1")) {
      system.actor(jobs.actors, name).ask(new Jobs.SendTo(List.of()));
      Await.until("its work waits again", () -> areWaiting(3));
    }
    service.countDown();
    Await.untilPasses(() -> assertEquals(names, order));
  }

  sealed interface Account {}

  record Deposit(int cents) implements Account {}

  record Audit() implements Account {}

  record Balance() implements Account, Request<Account, Integer> {}

  record Tell(String account, Account message) implements Request<Tell, Integer> {}

  @Test
  @Tag("OV-8")
  void askOfAnActorDoesNotOvertakeItsStoredMessage() {
    Handler<Account> account =
        (message, ctx) -> {
          int balance = ctx.saved(Integer.class).orElse(0);
          switch (message) {
            case Deposit(int cents) -> ctx.save(balance + cents);
            case Audit() -> work();
            case Balance request -> ctx.reply(request, balance);
          }
        };
    var accounts =
        ActorType.of("account", Account.class, () -> Actor.handler(() -> account))
            .withState(Integer.class)
            .durable()
            .withMaxRunning(1);
    Handler<Tell> teller =
        (tell, ctx) -> {
          var target = ctx.system().actor(accounts, tell.account);
          target.send(tell.message);
          ctx.stored();
          ctx.reply(tell, tell.message instanceof Deposit ? target.ask(new Balance()) : 0);
        };
    var tellers =
        ActorType.of("teller", Tell.class, () -> Actor.handler(() -> teller))
            .withState(Integer.class)
            .durable();
    system =
        ActorSystem.create(
            "bounded",
            s -> s.withStore(new MemoryStore()).withTimeSource(clock).withTypes(accounts, tellers));
    assertEquals(0, system.actor(tellers, "1").ask(new Tell("other", new Audit())));
    Await.until("the audit has the only slot", () -> running.get() == 1);
    assertEquals(100, system.actor(tellers, "2").ask(new Tell("ada", new Deposit(100))));
  }

  sealed interface Entry {}

  record Due(int number) implements Entry {}

  record Plan(List<Integer> numbers) implements Entry, Request<Entry, Done> {}

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("OV-8")
  void asksDoNotChangeTheOrderOfAnActorsReminders(boolean isLoop) {
    List<Integer> order = new CopyOnWriteArrayList<>();
    Handler<Entry> calendar =
        (entry, ctx) -> {
          switch (entry) {
            case Due(int number) -> {
              service.await();
              order.add(number);
            }
            case Plan plan -> {
              plan.numbers.forEach(n -> ctx.remind("day " + n, Duration.ofSeconds(n), new Due(n)));
              ctx.reply(plan);
            }
          }
        };
    Actor<Entry> loop =
        (mailbox, ctx) -> {
          for (Entry entry : mailbox) {
            calendar.handle(entry, ctx);
          }
        };
    var type =
        ActorType.of("calendar", Entry.class, () -> isLoop ? loop : Actor.handler(() -> calendar))
            .withState(Integer.class)
            .durable();
    startWithOneSlot(type);
    system.actor(type, "busy").ask(new Plan(List.of(1)));
    advanceUntil("the slot is taken", () -> areWaiting(0));
    system.actor(type, "polled").ask(new Plan(List.of(2, 3, 4, 5, 6)));
    for (int second = 0; second < 9; second++) {
      clock.step(Duration.ofSeconds(1));
      system.actor(type, "polled").ask(new Plan(List.of()));
    }
    service.countDown();
    Await.untilPasses(() -> assertEquals(List.of(1, 2, 3, 4, 5, 6), order));
  }
}
