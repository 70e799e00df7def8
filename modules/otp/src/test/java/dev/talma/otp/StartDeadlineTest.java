package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests an actor that starts and stops other actors while it handles a request whose asker no
/// longer waits.
class StartDeadlineTest extends SupervisorFixture {
  private static final SupervisorSpec EMPTY = Supervisor.spec(Strategy.ONE_FOR_ONE);

  record Ask() implements Request<Ask, String> {}

  /// One call that starts or stops an actor.
  record Way(String name, Consumer<Scenery> use) {
    @Override
    public String toString() {
      return name;
    }
  }

  /// The objects that a call can use.
  record Scenery(
      Context<Ask> ctx,
      ActorRef<Supervisor.Message> sup,
      ActorRef<DynamicSupervisor.Message> dynamic,
      ActorRef<Command> session,
      TaskSupervisor tasks,
      ChildSpec<Command> spec) {}

  static List<Way> ways() {
    return List.of(
        new Way("start", s -> GenServer.start(s.ctx, "x", StartDeadlineTest::counter)),
        new Way("start link", s -> GenServer.startLink(s.ctx, "x", StartDeadlineTest::counter)),
        new Way("start a supervisor", s -> Supervisor.start(s.ctx, "x", EMPTY.withChild(s.spec))),
        new Way("start an agent", s -> Agent.start(s.ctx, "x", () -> 1)),
        new Way("start a registry", s -> Registry.unique(s.ctx, "x")),
        new Way("start a child", s -> Supervisor.startChild(s.sup, s.spec)),
        new Way("terminate a child", s -> Supervisor.terminateChild(s.sup, "a")),
        new Way("start a dynamic child", s -> DynamicSupervisor.startChild(s.dynamic, s.spec)),
        new Way("end a dynamic child", s -> DynamicSupervisor.terminateChild(s.dynamic, s.session)),
        new Way("start a task", s -> s.tasks.asyncNolink(() -> 1)),
        new Way("stop tasks", s -> s.tasks.stop()),
        new Way("stop a supervisor", s -> GenServer.stop(s.sup)));
  }

  private static Counter counter() {
    return new Counter();
  }

  @ParameterizedTest
  @MethodSource("ways")
  @Tag("GS-27")
  void startsAndStopsIgnoreDeadlineOfRequestInHand(Way way) {
    var sup = Supervisor.start(system, "sup", EMPTY.withChild(child("a")));
    var dynamic = DynamicSupervisor.start(system, "dynamic", DynamicSupervisor.spec());
    var session = DynamicSupervisor.startChild(dynamic, child("session"));
    var tasks = TaskSupervisor.start(system, "tasks");
    Gate gate = system.gate("the asker gives up");
    ActorRef<Ask> actor =
        system.spawn(
            "actor",
            Actor.handler(() ->
                (ask, ctx) -> {
                  gate.pass();
                  way.use.accept(new Scenery(ctx, sup, dynamic, session, tasks, child("late")));
                  log("done");
                }));
    var answer = actor.askAsync(new Ask(), Duration.ofSeconds(1));
    gate.awaitArrival();
    system.advance(Duration.ofSeconds(2), actor);
    assertThrows(CompletionException.class, answer::join);
    gate.open();
    awaitLog("done");
  }

  @Test
  @Tag("GS-27")
  void callOfSupervisorToItselfIsRefused() {
    var sup = Supervisor.start(system, "sup", EMPTY);
    var wanted =
        child("a")
            .withActor(actor -> {
              assertThrows(AskException.class, () -> Supervisor.startChild(sup, child("b")));
              return actor;
            });
    assertEquals("a", Supervisor.startChild(sup, wanted).name());
    assertStates(sup, "a running");
  }
}
