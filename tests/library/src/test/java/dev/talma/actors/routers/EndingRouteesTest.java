package dev.talma.actors.routers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.otp.ChildSpec;
import dev.talma.otp.Strategy;
import dev.talma.otp.Supervisor;
import dev.talma.routing.Router;
import dev.talma.routing.Routing;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// What a [Router] does while a routee ends, and after its end.
class EndingRouteesTest {
  /// The reply is the name of the worker.
  record Job(int key) implements Request<Job, String> {}

  private static final Handler<Job> WORKER = (job, ctx) -> ctx.reply(job, ctx.self().name());
  private static final ChildSpec<Job> FIRST = ChildSpec.handler("first", () -> WORKER);
  private static final ChildSpec<Job> SECOND = ChildSpec.handler("second", () -> WORKER);

  private final TestSystem system =
      TestSystem.create("pools", s -> s.withVirtualTime().toleratingCrashes());

  @AfterEach
  void close() {
    system.close();
  }

  static List<Routing<Job>> routings() {
    return List.of(
        Routing.roundRobin(),
        Routing.random(1),
        Routing.leastLoaded(),
        Routing.byKey(Job::key),
        Routing.broadcast());
  }

  private static Set<String> workersOf(ActorRef<Job> router) {
    return IntStream.range(0, 30).mapToObj(Job::new).map(router::ask).collect(Collectors.toSet());
  }

  @ParameterizedTest
  @MethodSource("routings")
  @Tag("S-22")
  void routeesInTheirCleanUpsGetNoJob(Routing<Job> routing) {
    Gate closing = system.gate("the handler's clean-up");
    Gate flushing = system.gate("the loop's clean-up");
    class Slow implements Handler<Job> {
      @Override
      public void handle(Job job, Context<Job> ctx) {}

      @Override
      public void terminate(ExitReason reason, Context<Job> ctx) throws InterruptedException {
        closing.pass();
      }
    }
    ActorRef<Job> handler = system.spawn("handler", Actor.handler(Slow::new));
    ActorRef<Job> loop =
        system.spawn(
            "loop",
            (mailbox, _) -> {
              mailbox.forEach(_ -> {});
              flushing.pass();
            });
    ActorRef<Job> healthy = system.spawn("healthy", Actor.handler(() -> WORKER));
    var group = system.spawn(Router.group(List.of(handler, loop, healthy), routing));
    handler.stop();
    loop.stop();
    closing.awaitArrival();
    flushing.awaitArrival();
    assertEquals(Set.of("healthy"), workersOf(group));
    assertEquals(0, system.counters().deadLettersTotal());
    closing.open();
    flushing.open();
  }

  /// {@return a group whose first worker was killed and restarted}
  private ActorRef<Job> afterRestart(Strategy strategy, Routing<Job> routing) {
    var top =
        Supervisor.start(
            system, "top", Supervisor.spec(strategy).withChild(FIRST).withChild(SECOND));
    var first = Supervisor.child(system, top, FIRST);
    var second = Supervisor.child(system, top, SECOND);
    var group = system.spawn(Router.group(List.of(first, second), routing));
    assertEquals(Set.of("first", "second"), workersOf(group));
    first.kill();
    system.advance(Duration.ofMinutes(1));
    return group;
  }

  @ParameterizedTest
  @EnumSource
  @Tag("Z-3")
  void restartedWorkersRejoinTheirGroup(Strategy strategy) {
    assertEquals(
        Set.of("first", "second"), workersOf(afterRestart(strategy, Routing.roundRobin())));
  }

  @Test
  @Tag("Z-3")
  void workerRejoinsOnlyAfterItsInitializationCode() {
    Gate connecting = system.gate("the second start");
    var starts = new AtomicInteger();
    ChildSpec<Job> slow =
        ChildSpec.handler(
            "100%/slow",
            () ->
                new Handler<>() {
                  @Override
                  public void init(Context<Job> ctx) throws InterruptedException {
                    if (starts.incrementAndGet() > 1) {
                      connecting.pass();
                    }
                  }

                  @Override
                  public void handle(Job job, Context<Job> ctx) {
                    ctx.reply(job, "slow");
                  }
                });
    var spec = Supervisor.spec(Strategy.ONE_FOR_ONE).withChild(slow).withChild(SECOND);
    var top = Supervisor.start(system, "top", spec);
    var first = Supervisor.child(system, top, slow);
    var workers = List.of(first, Supervisor.child(system, top, SECOND));
    var group = system.spawn(Router.group(workers, Routing.<Job>roundRobin()));
    assertEquals(Set.of("slow", "second"), workersOf(group));

    first.kill();
    connecting.awaitArrival();
    assertEquals(Set.of("second"), workersOf(group));
    connecting.open();
    system.advance(Duration.ofSeconds(1));
    assertEquals(Set.of("slow", "second"), workersOf(group));
  }

  @Test
  @Tag("Z-3")
  void noWorkerRejoinsAGroupWithKeys() {
    assertEquals(
        Set.of("second"), workersOf(afterRestart(Strategy.ONE_FOR_ONE, Routing.byKey(Job::key))));
  }

  @Test
  @Tag("Z-3")
  void groupRepeatsALookupAtMostEveryHundredMillisecondsAndSurvivesItsFailure() {
    ActorRef<Job> late = system.spawn("late", Actor.handler(() -> WORKER));
    var lookups = new AtomicInteger();
    ActorRef<Job> via =
        system.via(
            "worker",
            () ->
                switch (lookups.incrementAndGet()) {
                  case 1 -> Optional.empty();
                  case 2 -> throw new IllegalStateException("the registry is down");
                  default -> Optional.of(late);
                });
    try (var log = new LoggedErrors(Level.WARN)) {
      var group = system.spawn(Router.group(List.of(via), Routing.roundRobin()));
      assertThrows(AskException.class, () -> group.ask(new Job(1)));
      system.advance(Duration.ofMillis(99));
      assertThrows(AskException.class, () -> group.ask(new Job(1)));
      assertEquals(2, lookups.get());
      system.advance(Duration.ofMillis(1));
      assertEquals(Set.of("late"), workersOf(group));
      assertEquals(3, lookups.get());
      assertEquals(1, log.all("could not look up the successor").size());
    }
  }
}
