package dev.talma.durable.reminders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.SystemSettings;
import dev.talma.TalmaException;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.durable.ActorId;
import dev.talma.durable.Desk;
import dev.talma.durable.ParkedWork;
import dev.talma.durable.StoredTimer;
import dev.talma.durable.overload.ClockDriver;
import dev.talma.observation.Problem;
import dev.talma.spi.Schedule;
import dev.talma.store.MemoryStore;
import dev.talma.support.FirstSetupIsQuick;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// One version of a program has the message `Renew`, and another version lacks it.
@ParameterizedClass
@EnumSource
@SuppressWarnings("SameNameButDifferent") // the versions of one protocol have the same names
@FirstSetupIsQuick
class UnreadableRemindersTest {
  private static final Duration DAY = Duration.ofDays(1);
  private static final ActorId ANN = new ActorId("member", "ann");

  interface With {
    sealed interface Member {}

    record Run() implements Member, Request<Member, Boolean> {}

    record Greet() implements Member {}

    record Renew() implements Member {}
  }

  interface Without {
    sealed interface Member {}

    record Run() implements Member, Request<Member, Boolean> {}

    record Greet() implements Member {}
  }

  /// No module can read this schedule from its text.
  private record Daily(String text) implements Schedule {
    @Override
    public Optional<Instant> nextAfter(Instant time) {
      return Optional.of(time.plus(DAY));
    }
  }

  @Parameter Desk.Setup setup;

  private final MemoryStore store = new MemoryStore();
  private final VirtualTime time = new VirtualTime();
  private final List<String> handled = new CopyOnWriteArrayList<>();
  private volatile Consumer<Context<Object>> atStart = _ -> {};
  private volatile Consumer<Context<Object>> code = _ -> {};
  private volatile boolean failRenewals;
  private ActorSystem system;
  private Runnable askToRun;

  @AfterEach
  void close() {
    if (system != null) {
      system.close();
    }
  }

  private void deployWith() {
    deploy(With.Member.class, new With.Run());
  }

  private void deployWithout() {
    deploy(Without.Member.class, new Without.Run());
  }

  private <M> void deploy(Class<M> protocol, Request<M, Boolean> run) {
    close();
    ActorType<M> type =
        ActorType.<M>of(ANN.type(), protocol, () -> actor(protocol, run))
            .withState(Integer.class)
            .durable()
            .withConstantInitialState();
    UnaryOperator<SystemSettings> settings = s -> s.withStore(store).withTimeSource(time);
    system =
        setup.name().endsWith("CLUSTER")
            ? DevelopmentCluster.start(1, node -> node.withTypes(type).withSystem(settings)).node(0)
            : ActorSystem.create("club", s -> settings.apply(s).withTypes(type));
    askToRun =
        () -> {
          ActorRef<M> ann = system.actor(type, ANN.name());
          assertTrue(ann.askAsync(run, DAY.multipliedBy(100)).join());
        };
  }

  private <M> Actor<M> actor(Class<M> protocol, Request<M, Boolean> run) {
    if (setup.name().startsWith("HANDLER")) {
      return Actor.<M, Integer>stateful(
          protocol,
          ctx -> {
            atStart.accept(untyped(ctx));
            return 0;
          },
          (state, message, ctx) -> {
            handle(message, run, ctx);
            return state;
          });
    }
    return (mailbox, ctx) -> {
      atStart.accept(untyped(ctx));
      for (M message : mailbox) {
        handle(message, run, ctx);
      }
    };
  }

  @SuppressWarnings("unchecked") // each test uses the messages of the deployed version
  private static Context<Object> untyped(Context<?> ctx) {
    return (Context<Object>) ctx;
  }

  @SuppressWarnings("unchecked") // the message equals the request
  private <M> void handle(M message, Request<M, Boolean> run, Context<M> ctx) {
    if (message.equals(run)) {
      code.accept(untyped(ctx));
      ctx.reply((Request<M, Boolean>) message, true);
    } else if (failRenewals) {
      throw new IllegalStateException("the bank is down");
    } else {
      handled.add(message.getClass().getSimpleName());
    }
  }

  private void run(Consumer<Context<Object>> wanted) {
    code = wanted;
    askToRun.run();
  }

  private void eventually(Runnable check) {
    new ClockDriver(time).jumpUntil(Duration.ofSeconds(1), check);
  }

  private List<String> problems() {
    return system.problems().now().stream()
        .filter(it -> it.kind().equals(Problem.Kind.UNREADABLE_REMINDERS))
        .map(Problem::detail)
        .toList();
  }

  private List<String> storedKeys() {
    return store.read(ANN).stream()
        .flatMap(it -> it.timers().stream())
        .map(StoredTimer::key)
        .sorted()
        .toList();
  }

  private ParkedWork.Item awaitParked() {
    eventually(() -> assertEquals(1, system.parkedWork().count()));
    return system.parkedWork().list(1).getFirst();
  }

  private void setRenewalAndRemoveItsClass() {
    deployWith();
    run(ctx -> ctx.remind("renew", DAY, new With.Renew()));
    deployWithout();
  }

  @Test
  @Tag("DU-44")
  void actorRunsAndTheReminderStaysForAVersionThatKnowsIt() {
    setRenewalAndRemoveItsClass();
    run(ctx -> ctx.remind("greet", Duration.ofHours(1), new Without.Greet()));
    run(ctx -> {
      assertEquals(Optional.empty(), ctx.reminder("renew"));
      assertEquals(List.of("greet"), ctx.reminders().stream().map(Context.Reminder::key).toList());
    });
    assertTrue(problems().getFirst().contains("\"renew\" of " + ANN), problems()::toString);
    time.advance(Duration.ofHours(1));
    eventually(() -> assertEquals(List.of("renew"), storedKeys()));
    assertEquals(0, system.parkedWork().count());

    deployWith();
    run(_ -> {});
    assertEquals(List.of(), problems());
    time.advance(DAY);
    eventually(() -> assertEquals(List.of("Greet", "Renew"), handled));
  }

  @Test
  @Tag("DU-44")
  void actorCanCancelTheReminderWhichEndsTheProblem() {
    setRenewalAndRemoveItsClass();
    run(_ -> {});
    assertEquals(1, problems().size());
    run(ctx -> ctx.cancelReminder("renew"));
    assertEquals(List.of(), storedKeys());
    eventually(() -> assertEquals(List.of(), problems()));
  }

  @Test
  @Tag("DU-44")
  void dueReminderIsParkedAndAVersionThatKnowsItCanRetryIt() {
    setRenewalAndRemoveItsClass();
    time.advance(DAY);
    ParkedWork.Item parked = awaitParked();
    assertTrue(parked.error().contains("there is a Renew"), parked.error());
    assertThrows(TalmaException.class, () -> system.parkedWork().retry(parked.id()));
    run(_ -> {});
    assertEquals(0, system.counters().crashes());
    assertEquals(List.of(), storedKeys());

    deployWith();
    assertTrue(system.parkedWork().retry(parked.id()));
    eventually(() -> assertEquals(List.of("Renew"), handled));
  }

  @Test
  @Tag("DU-44")
  void retriedItemThatCannotBeReadIsParkedAgain() {
    setRenewalAndRemoveItsClass();
    time.advance(DAY);
    String id = awaitParked().id();
    deployWith();
    failRenewals = true;
    assertTrue(system.parkedWork().retry(id));
    Await.until("the retry is stored", () -> system.parkedWork().count() == 0);

    deployWithout();
    run(_ -> {});
    assertEquals(id, awaitParked().id());
  }

  @Test
  @Tag("DU-44")
  void periodicReminderParksItsPeriodAndContinues() {
    deployWith();
    run(ctx -> ctx.remindEvery("renew", DAY, new With.Renew()));
    deployWithout();
    run(_ -> {});
    time.advance(DAY);
    awaitParked();
    deployWith();
    time.advance(DAY);
    eventually(() -> assertEquals(List.of("Renew"), handled));
  }

  @Test
  @Tag("DU-44")
  void startCodeReplacesTheMessageOfAPeriodicReminder() {
    atStart = ctx -> ctx.remindEvery("daily", DAY, new With.Renew());
    deployWith();
    run(_ -> {});
    close();
    atStart = ctx -> ctx.remindEvery("daily", DAY, new Without.Greet());
    deployWithout();
    run(_ -> {});
    time.advance(DAY);
    eventually(() -> assertEquals(List.of("Greet"), handled));
    assertEquals(0, system.parkedWork().count());
  }

  @Test
  @Tag("DU-44")
  void startCodeReplacesTheMessageOfAPeriodicReminderThatIsDueAlready() {
    atStart = ctx -> ctx.remindEvery("daily", DAY, new With.Renew());
    deployWith();
    run(_ -> {});
    Instant due = store.read(ANN).orElseThrow().timers().getFirst().due();
    close();
    time.advance(DAY.plusHours(1));
    atStart = ctx -> ctx.remindEvery("daily", DAY, new Without.Greet());
    deployWithout();
    eventually(() -> assertEquals(List.of("Greet"), handled));
    run(_ -> {});
    assertEquals(due.plus(DAY), store.read(ANN).orElseThrow().timers().getFirst().due());
    assertEquals(0, system.parkedWork().count());
  }

  @Test
  @Tag("DU-44")
  void dueReminderWithAnUnknownScheduleStaysStored() {
    deployWith();
    run(ctx -> ctx.remindOn("daily", new Daily("moon"), new With.Greet()));
    close();
    time.advance(DAY.multipliedBy(2));
    deployWith();
    run(_ -> {});
    eventually(() -> assertTrue(problems().toString().contains("No module knows the schedule")));
    time.advance(Duration.ofMinutes(2));
    run(_ -> {});
    assertEquals(List.of("daily"), storedKeys());
    assertEquals(List.of(), handled);
    assertEquals(0, system.counters().crashes());
  }
}
