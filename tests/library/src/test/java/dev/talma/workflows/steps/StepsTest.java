package dev.talma.workflows.steps;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorSystem;
import dev.talma.durable.ActorId;
import dev.talma.durable.Spy;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.durable.ValueType;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflows.WorkflowTestBase;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("setups")
class StepsTest extends WorkflowTestBase {
  record Room(int number, Set<String> extras) {}

  private final List<String> keys = new CopyOnWriteArrayList<>();
  private final Gate gate = Gate.closed("step", PATIENCE);

  private String blocked(Workflow flow, String name) {
    return flow.step(
        name,
        String.class,
        key -> {
          keys.add(key);
          gate.pass();
          return effect(name);
        });
  }

  @Test
  @Tag("WF-1")
  void repeatedCallsChangeNothingAndAnotherInputIsRefused() {
    start((input, flow) -> step(flow, input) + flow.receive(Note.class) + flow.receive(Note.class));
    job().deliver("a", new Note("first"));
    crashAndRestart();
    job().start("in").deliver("a", new Note("first"));
    assertContains(
        "job:1 was started with another input",
        assertThrows(IllegalStateException.class, () -> job().start("other")));
    job().deliver("b", new Note("second"));
    assertEquals("inNote[text=first]Note[text=second]", job().result(LONG));
    job().start("in").deliver("b", new Note("second"));
    job().cancel();
    job().abandon();
    assertEquals(Phase.DONE, job().status().phase());
  }

  @Test
  @Tag("WF-1")
  void equalInputsWithAnotherOrderAreTheSame() {
    var sets =
        WorkflowType.resilient("sets", Room.class, Integer.class, (room, _) -> room.number());
    otherTypes.add(sets.actors());
    sets.on(system(), "1").start(new Room(7, new LinkedHashSet<>(List.of("bed", "bath"))));
    var again = new Room(7, new LinkedHashSet<>(List.of("bath", "bed")));
    assertEquals(7, sets.on(system(), "1").start(again).result(LONG));
  }

  @Test
  @Tag("WF-1")
  void workflowThatWasNotStartedRefusesCalls() {
    assertEquals(Phase.NOT_STARTED, job().status().phase());
    List<Runnable> calls =
        List.of(
            job()::cancel,
            job()::abandon,
            () -> job().result(LONG),
            () -> job().deliver("a", new Note("")));
    for (Runnable call : calls) {
      assertContains("job:1 was not started", assertThrows(IllegalStateException.class, call::run));
    }
  }

  @Test
  @Tag("WF-2")
  @Tag("WF-3")
  void afterCrashOnlyTheUnfinishedStepRunsAgainWithItsKey() {
    start((_, flow) -> step(flow, "a") + blocked(flow, "b") + blocked(flow, "b"));
    gate.awaitArrival();
    assertEquals("RUNNING: the step \"b\"", job().status().toString());
    crashAndRestart();
    gate.open();
    awaitEffects("a", "b", "b"); // without any caller
    assertEquals("abb", job().result(LONG));
    assertEquals(keys.get(0), keys.get(1));
    assertNotEquals(keys.get(1), keys.get(2));
    assertEquals("abb", job("2").start("in").result(LONG));
    assertEquals(4, Set.copyOf(keys).size());
  }

  @Test
  @Tag("WF-3")
  void nextStepBeginsAfterTheCommit() {
    AtomicBoolean isDown = new AtomicBoolean();
    AtomicInteger refused = new AtomicInteger();
    Supplier<Store> real = stores;
    stores =
        () ->
            Spy.on(
                real.get(),
                (method, _, call) -> {
                  if (method.equals("commit") && isDown.get() && refused.incrementAndGet() > 0) {
                    throw new StoreException("an injected outage");
                  }
                  return call.run();
                });
    start((_, flow) -> blocked(flow, "a") + step(flow, "b"));
    gate.awaitArrival();
    isDown.set(true);
    gate.open();
    Await.until("the commit has failed twice", PATIENCE, () -> refused.get() >= 2);
    assertEquals(List.of("a"), effects);
    isDown.set(false);
    assertEquals("ab", job().result(LONG));
    assertEquals(List.of("a", "b"), effects);
  }

  @Test
  @Tag("WF-5")
  @Tag("WF-6")
  void attemptsSurviveCrashesAndEndAfterFive() {
    start((_, flow) -> {
      try {
        flow.run(
            "mail",
            key -> {
              keys.add(key);
              throw new IOException("attempt " + keys.size());
            },
            Retry.standard().thenFail());
        return "sent";
      } catch (StepFailedException failed) {
        effect(failed.exception() + " " + failed.reason() + " " + failed.getCause());
        flow.sleep("replay", Duration.ofDays(1));
        throw failed;
      }
    });
    for (int attempt = 1; attempt < 5; attempt++) {
      WorkflowStatus wait = await(Phase.WAITING, "IOException: attempt " + attempt);
      double seconds = Duration.between(time.now(), wait.until().orElseThrow()).toMillis() / 1e3;
      assertEquals(1 << (attempt - 1), seconds, 0.21 * (1 << (attempt - 1)));
      if (attempt == 2) {
        crashAndRestart();
        assertEquals(wait, job().status());
      }
      pass(wait);
    }
    pass(await(Phase.WAITING, "replay"));
    assertContains(
        "FAILED: The step \"mail\" has failed: java.io.IOException: attempt 5",
        assertThrows(WorkflowFailedException.class, () -> job().result(LONG)));
    assertEquals(Collections.nCopies(2, "java.io.IOException attempt 5 null"), effects);
    assertEquals(Collections.nCopies(5, keys.getFirst()), keys);
  }

  @Test
  @Tag("WF-5")
  void workflowFailedExceptionEndsTheAttempts() {
    start((_, flow) ->
        flow.step(
            "charge",
            String.class,
            _ -> {
              throw new WorkflowFailedException(effect("declined"));
            }));
    await(Phase.FAILED, "The step \"charge\" has failed: declined");
    assertEquals(List.of("declined"), effects);
  }

  @Test
  @Tag("WF-5")
  void attemptThatIgnoresItsInterruptFailsAtItsTimeLimit() {
    type = type.withMaxRunning(1); // the hanging attempt must give its place back
    Semaphore release = new Semaphore(0);
    start((_, flow) ->
        flow.step(
            "slow",
            String.class,
            _ -> {
              effect("attempt");
              if (effects.size() == 1) {
                release.acquireUninterruptibly();
                return "late";
              }
              return "second";
            }));
    awaitEffects("attempt");
    time.advance(Duration.ofMinutes(5));
    pass(await(Phase.WAITING, "TimeoutException"));
    assertEquals("second", job().result(LONG));
    release.release();
    assertEquals("second", job().result(LONG));
  }

  @Test
  @Tag("WF-5")
  void interruptOfShutdownIsNoFailedAttempt() {
    start((_, flow) -> {
      flow.run("once", Retry.upTo(1), _ -> gate.pass());
      return "done";
    });
    gate.awaitArrival();
    ActorSystem closing = system();
    closing.terminate();
    clock()
        .advanceUntil(
            Duration.ofSeconds(1),
            () -> assertEquals(0, gate.waiting(), "the step is interrupted"));
    crashAndRestart();
    gate.open();
    assertEquals("done", job().result(LONG));
  }

  @Test
  @Tag("WF-6")
  void firstRunSeesDecodedResults() {
    List<Room> made = new ArrayList<>(List.of(new Room(7, new HashSet<>(Set.of("bed")))));
    List<List<Room>> seen = new CopyOnWriteArrayList<>();
    start((_, flow) -> {
      seen.add(flow.step("rooms", ValueType.listOf(Room.class), _ -> made));
      var named = new ValueType<Map<String, Room>>() {};
      Room room = flow.step("map", named, _ -> Map.of("a", made.getFirst())).get("a");
      flow.sleep("replay", Duration.ofHours(1));
      return "room " + room.number();
    });
    WorkflowStatus wait = await(Phase.WAITING, "replay");
    made.clear();
    pass(wait);
    assertEquals("room 7", job().result(LONG));
    assertEquals(Collections.nCopies(2, List.of(new Room(7, Set.of("bed")))), seen);
  }

  @Test
  @Tag("WF-13")
  void limitHoldsDuringRecoveryAndIgnoresWaitingWorkflows() {
    type = type.withMaxRunning(2);
    AtomicInteger running = new AtomicInteger();
    AtomicInteger most = new AtomicInteger();
    code =
        (input, flow) -> {
          if (input.equals("sleeper")) {
            flow.sleep("long", Duration.ofDays(1));
          }
          flow.run(
              "work",
              _ -> {
                most.accumulateAndGet(running.incrementAndGet(), Math::max);
                try {
                  gate.pass();
                } finally {
                  running.decrementAndGet();
                }
              });
          return input;
        };
    for (int i = 0; i < 3; i++) {
      await(job("sleeper " + i).start("sleeper"), Phase.WAITING, "long");
    }
    IntStream.range(0, 6).forEach(i -> job("worker " + i).start("worker"));
    Await.until("two steps run", PATIENCE, () -> gate.waiting() == 2);
    crash();
    Await.until("the steps are interrupted", PATIENCE, () -> running.get() == 0);
    IntStream.range(0, 6).forEach(i -> await(job("worker " + i), Phase.RUNNING, ""));
    Await.until("two steps run", PATIENCE, () -> gate.waiting() == 2);
    assertEquals(2, most.get());
    job("worker 0").abandon(); // running or queued, it must give its place back
    gate.open();
    IntStream.range(1, 6).forEach(i -> assertEquals("worker", job("worker " + i).result(LONG)));
    Await.until("the abandoned step has ended", PATIENCE, () -> running.get() == 0);
    most.set(0); // an abandoned step gives its place back before it notices its interrupt
    gate.shut();
    job("x").start("worker");
    job("y").start("worker");
    Await.until("two steps run", PATIENCE, () -> gate.waiting() == 2);
    assertEquals(2, most.get());
  }

  @Test
  @Tag("WF-15")
  void runsWithoutProgressAreDelayed() {
    start((_, flow) -> {
      flow.run(
          "deadly",
          _ -> {
            if (effect("run") != null && effects.size() <= 5) {
              flow.system().actor(type.actors(), flow.name()).kill();
              new CountDownLatch(1).await();
            }
          });
      return "survived";
    });
    awaitEffects("run", "run", "run", "run"); // each kill starts the next run
    WorkflowStatus wait = await(Phase.WAITING, "after 4 runs without progress");
    assertEquals(Optional.of(time.now().plusSeconds(2)), wait.until());
    pass(wait);
    wait = await(Phase.WAITING, "after 5 runs without progress");
    assertEquals(Optional.of(time.now().plusSeconds(4)), wait.until());
    pass(wait);
    assertEquals("survived", job().result(LONG));
  }

  @Test
  void stepLeavesStateAsItIs() {
    ActorId id = new ActorId("job", "1");
    var store = system().settings().store().orElseThrow();
    start(
            (_, flow) -> {
              for (String name : List.of("a", "b", "c")) {
                flow.run(name, _ -> effect(store.read(id).orElseThrow().state().orElseThrow()));
              }
              return "done";
            })
        .result(LONG);
    assertEquals(List.of(effects.getFirst(), effects.getFirst(), effects.getFirst()), effects);
  }
}
