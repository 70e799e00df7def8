package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.Restart;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests tasks that are cancelled by a call, or because their owner ends.
class TaskCancelTest extends SupervisorFixture {

  interface Starter {
    Task<Integer> start(TaskSupervisor tasks, Context<?> ctx, Gate gate);
  }

  static Stream<List<Object>> ways() {
    List<Starter> starters =
        List.of(
            (tasks, ctx, gate) -> Task.async(ctx, () -> work(gate)),
            (tasks, ctx, gate) -> tasks.async(ctx, () -> work(gate)));
    List<Consumer<Task<?>>> cancels =
        List.of(
            Task::cancel,
            task -> task.shutdown(Duration.ZERO),
            task -> task.ref().kill(),
            task -> task.ref().stop());
    return starters.stream()
        .flatMap(starter -> cancels.stream().map(cancel -> List.<Object>of(starter, cancel)));
  }

  private static int work(Gate gate) throws InterruptedException {
    gate.pass();
    return 1;
  }

  @ParameterizedTest
  @MethodSource("ways")
  @SuppressWarnings("unchecked") // ways() creates the lists
  @Tag("TK-7")
  void actorThatCancelsItsTaskContinues(List<Object> way) {
    TaskSupervisor tasks = TaskSupervisor.start(system, "tasks");
    ActorRef<Command> owner = system.spawn("owner", child("owner").actor(new Start.Report()));
    Gate gate = system.gate("work");
    var started = new CompletableFuture<Task<Integer>>();
    owner.send(
        new Command.Run(ctx -> {
          Task<Integer> task = ((Starter) way.get(0)).start(tasks, ctx, gate);
          gate.awaitArrival();
          ((Consumer<Task<?>>) way.get(1)).accept(task);
          started.complete(task);
        }));
    ActorRef<?> task = started.join().ref();
    gate.open();
    awaitEnd(task);
    assertEquals("owner", owner.ask(new Command.GetId()));
    assertTrue(owner.isAlive());
  }

  /// This test runs on virtual time: if the stop waited for the work, the test would never end.
  @Test
  @Tag("TK-6")
  void restartOfOwnerInterruptsTaskAtOnce() {
    ActorRef<Command> owner =
        system.spawn(
            "owner", child("owner").actor(new Start.Report()).supervised(Restart.always()));
    var started = new CompletableFuture<Task<Integer>>();
    Gate gate = system.gate("work");
    owner.send(new Command.Run(ctx -> started.complete(Task.async(ctx, () -> work(gate)))));
    gate.awaitArrival();
    owner.send(Command.crash());
    assertEquals("owner", owner.ask(new Command.GetId()));
    assertFalse(started.join().ref().isAlive());
    expectLog("+owner", "-owner", "+owner");
  }

  @Test
  @Tag("TS-1")
  void endOfTaskSupervisorInterruptsTasksAtOnce() {
    Task<Integer> task;
    try (var scope = system.scope()) {
      TaskSupervisor tasks = TaskSupervisor.start(scope, "tasks");
      Gate gate = system.gate("work");
      task = tasks.asyncNolink(() -> work(gate));
      gate.awaitArrival();
    }
    assertFalse(task.ref().isAlive());
  }
}
