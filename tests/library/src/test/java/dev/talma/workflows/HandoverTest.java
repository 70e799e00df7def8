package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.durable.ActorId;
import dev.talma.durable.Storage;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.workflow.Promise;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowCancelledException;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Long steps during a deploy: only the step stays on its node, and everything else goes on.
@ParameterizedClass
@MethodSource("clusters")
@Tag("long")
class HandoverTest extends WorkflowTestBase {
  private static final List<String> NAMES = IntStream.range(0, 16).mapToObj(i -> "w" + i).toList();
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Retry PATIENT = Retry.standard().withTimeout(HOUR);

  record Where() implements Request<Where, String> {}

  private static final ActorType<Where> DESK =
      ActorType.of(
              "desk",
              Where.class,
              () ->
                  Actor.<Where, Integer>stateful(
                      () -> 0,
                      (count, where, ctx) -> {
                        ctx.reply(where, ctx.system().name());
                        return count + 1;
                      }))
          .withState(Integer.class)
          .durable();

  private final Gate gate = Gate.closed("step", PATIENCE);
  private final Set<String> interrupted = ConcurrentHashMap.newKeySet();

  static Stream<Setup> clusters() {
    return MovingWorkflowsTest.clusters();
  }

  @BeforeEach
  void addDesk() {
    otherTypes.add(DESK);
  }

  @AfterEach
  void openGate() {
    gate.open();
  }

  private String run(
      Workflow flow, boolean isParallel, StepOptions<String> options, Workflow.Step<String> work) {
    return isParallel
        ? flow.async("work", String.class, work, options).get()
        : flow.step("work", String.class, work, options);
  }

  private String waitAtGate(String name) throws InterruptedException {
    String _ = effect(name);
    try {
      gate.pass();
      return name;
    } catch (InterruptedException interrupt) {
      interrupted.add(name);
      throw interrupt;
    }
  }

  private void startAll() {
    NAMES.forEach(name -> job(name).start("long"));
    gate.awaitArrivals(NAMES.size());
  }

  /// {@return the workflows that move to a new node}
  private List<String> join() {
    Cluster second = cluster.add();
    List<String> moved = NAMES.stream().filter(name -> owns(second, name)).toList();
    assertFalse(moved.isEmpty());
    moved.forEach(name -> await(type.on(second, name), Phase.RUNNING, "work"));
    return moved;
  }

  private static boolean owns(ActorSystem node, String name) {
    return Storage.of(node).isLocal(new ActorId("job", name));
  }

  /// Moves the clock no faster than the heartbeats of moved steps travel, which takes real time.
  private void passSeconds(int seconds) {
    for (int i = 0; i <= 2 * seconds; i++) {
      Await.until(
          "the heartbeats are answered",
          PATIENCE,
          () ->
              system().snapshot().children().stream()
                  .allMatch(it -> it.path().contains("job") || it.path().contains(":")));
      time.advance(Duration.ofMillis(i < 2 * seconds ? 500 : 0));
    }
  }

  private CompletableFuture<?> beginClose(Cluster node) {
    var closed = CompletableFuture.runAsync(node::close, Thread::startVirtualThread);
    awaitStoppingStep(node);
    return closed;
  }

  private void assertEachRanOnce() {
    NAMES.forEach(name -> assertEquals(1, Collections.frequency(effects, name), name));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("WF-19")
  void joinCutsOffNoStep(boolean isParallel) {
    type = type.withStopTimeout(Duration.ofSeconds(1));
    code =
        (_, flow) ->
            run(flow, isParallel, StepOptions.retry(PATIENT), _ -> waitAtGate(flow.name()));
    startAll();
    List<String> _ = join();
    passSeconds(40);
    gate.open();
    NAMES.forEach(name -> assertEquals(name, job(name).result(LONG)));
    assertEquals(Set.of(), interrupted);
    assertEachRanOnce();
  }

  @ParameterizedTest
  @CsvSource({"false,false", "false,true", "true,false", "true,true"})
  @Tag("WF-19")
  void cancelAndAbandonReachAMovedStep(boolean isParallel, boolean abandons) {
    StepOptions<String> options = StepOptions.<String>retry(PATIENT).interruptible();
    code = (_, flow) -> run(flow, isParallel, options, _ -> waitAtGate(flow.name()));
    startAll();
    List<String> moved = join();
    List<String> ended = moved.subList(1, moved.size());
    for (String name : ended) {
      if (abandons) {
        job(name).abandon();
      } else {
        job(name).cancel();
      }
    }
    passSeconds(1);
    Await.untilPasses(PATIENCE, () -> assertEquals(Set.copyOf(ended), interrupted));
    ended.forEach(name -> await(job(name), abandons ? Phase.ABANDONED : Phase.CANCELLED, ""));
    gate.open();
    assertEquals(moved.getFirst(), job(moved.getFirst()).result(LONG));
    assertEachRanOnce();
  }

  @Test
  @Tag("WF-19")
  void cancelLetsAMovedStepFinishUnlessItIsInterruptible() {
    code =
        (_, flow) ->
            run(flow, false, StepOptions.retry(PATIENT), _ -> waitAtGate(flow.name()))
                + step(flow, "next");
    startAll();
    List<String> _ = join();
    NAMES.forEach(name -> job(name).cancel());
    passSeconds(3);
    gate.open();
    NAMES.forEach(name -> await(job(name), Phase.CANCELLED, ""));
    assertEquals(Set.of(), interrupted);
    assertEquals(NAMES.size(), effects.size(), effects::toString);
  }

  @Test
  @Tag("WF-28")
  void cancellationThatTheFunctionCatchesReachesAMovedStep() {
    StepOptions<String> options = StepOptions.<String>retry(PATIENT).interruptible();
    code =
        (_, flow) -> {
          var _ = flow.async("work", String.class, _ -> waitAtGate(flow.name()), options);
          try {
            return flow.receive(Note.class).text();
          } catch (WorkflowCancelledException _) {
            return flow.receive(Note.class).text();
          }
        };
    startAll();
    List<String> _ = join();
    NAMES.forEach(name -> job(name).cancel());
    advanceUntil("each step is interrupted", () -> interrupted.size() == NAMES.size());
  }

  /// The second node has the workflows, and the heartbeats of the first one end.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("WF-19")
  void stepsOfAKilledNodeDoNotWaitForItsStopTimeout(boolean isParallel) {
    runLongStepsOnTheFirstNode(isParallel);
    List<String> moved = join();
    passSeconds(1);
    Instant killed = time.now();
    cluster.crash(cluster.node(0));
    advanceUntil(
        "the moved steps run again",
        () -> moved.stream().allMatch(name -> Collections.frequency(effects, name) == 2));
    assertTrue(time.now().isAfter(killed.plusSeconds(15)), time.now()::toString);
    assertTrue(time.now().isBefore(killed.plus(HOUR.dividedBy(2))), time.now()::toString);
  }

  @Test
  @Tag("WF-28")
  void cancelledPromiseInterruptsAMovedStep() {
    code =
        (_, flow) -> {
          Promise<String> work =
              flow.async(
                  "work", String.class, _ -> waitAtGate(flow.name()), StepOptions.retry(PATIENT));
          String text = flow.receive(Note.class).text();
          work.cancel();
          return text;
        };
    startAll();
    List<String> _ = join();
    NAMES.forEach(name -> job(name).deliver("1", new Note("enough")));
    advanceUntil("each step is interrupted", () -> interrupted.size() == NAMES.size());
    NAMES.forEach(name -> assertEquals("enough", job(name).result(LONG)));
    assertEachRanOnce();
  }

  @ParameterizedTest
  @CsvSource({"false,1", "true,1", "false,2", "true,2"})
  @Tag("WF-19")
  void failedAttemptOfAMovedStepCounts(boolean isParallel, int attempts) {
    StepOptions<String> options = Retry.upTo(attempts).withTimeout(HOUR).thenFail();
    code =
        (_, flow) -> {
          try {
            return run(
                flow,
                isParallel,
                options,
                _ -> {
                  throw new IOException(waitAtGate(flow.name()));
                });
          } catch (StepFailedException _) {
            return "declined";
          }
        };
    startAll();
    List<String> _ = join();
    gate.open();
    for (String name : NAMES) {
      advanceUntil(name + " is done", () -> job(name).status().phase() == Phase.DONE);
      assertEquals("declined", job(name).result(LONG));
      assertEquals(attempts, Collections.frequency(effects, name), name);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("WF-19")
  void finalFailureOnAClosingNodeMovesWithItsWorkflow(boolean isParallel) {
    type = type.withStopTimeout(HOUR);
    code =
        (_, flow) ->
            run(
                flow,
                isParallel,
                StepOptions.retry(PATIENT),
                _ -> {
                  throw new WorkflowFailedException(waitAtGate(flow.name()));
                });
    startAll();
    List<String> _ = join();
    Cluster second = cluster.node(1);
    var closed = beginClose(cluster.node(0));
    gate.open();
    var _ = closed.join();
    NAMES.forEach(name -> await(type.on(second, name), Phase.FAILED, name));
    assertEachRanOnce();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("WF-19")
  void stepsOfAKilledClosingNodeRunAgainAtItsRemoval(boolean isParallel)
      throws InterruptedException {
    type = type.withStopTimeout(HOUR);
    code =
        (_, flow) ->
            run(flow, isParallel, StepOptions.retry(PATIENT), _ -> waitAtGate(flow.name()));
    var _ = system();
    Cluster first = cluster.node(0);
    Cluster second = cluster.add();
    startAll();
    List<String> moving = NAMES.stream().filter(name -> owns(second, name)).toList();
    assertFalse(moving.isEmpty());
    var _ = second.lock("ends with the membership", PATIENCE).orElseThrow();
    var _ = beginClose(second);
    Await.until("the handover", PATIENCE, () -> moving.stream().allMatch(it -> owns(first, it)));
    moving.forEach(name -> await(job(name), Phase.RUNNING, "work"));
    Await.until(
        "the first heartbeats are answered",
        PATIENCE,
        () ->
            second.snapshot().children().stream()
                .allMatch(it -> it.path().contains("job") || it.path().contains(":")));
    cluster.crash(second);
    Await.until("the removal", PATIENCE, () -> first.view().orElseThrow().leases().isEmpty());
    time.advance(Duration.ofSeconds(1));
    Await.until(
        "the steps run again",
        PATIENCE,
        () -> moving.stream().allMatch(name -> Collections.frequency(effects, name) == 2));
  }

  /// Each long step asks an actor after its wait.
  private void runLongStepsOnTheFirstNode(boolean isParallel) {
    type = type.withStopTimeout(HOUR);
    code =
        (input, flow) ->
            input.equals("short")
                ? step(flow, "short")
                : run(
                    flow,
                    isParallel,
                    StepOptions.retry(PATIENT),
                    _ -> {
                      String name = waitAtGate(flow.name());
                      return flow.system().actor(DESK, name).ask(new Where());
                    });
    startAll();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("WF-19")
  void closingNodeKeepsOnlyItsRunningSteps(boolean isParallel) {
    runLongStepsOnTheFirstNode(isParallel);
    Cluster old = cluster.node(0);
    Cluster next = cluster.add();
    CompletableFuture<?> closed = beginClose(old);
    Await.until(
        "the new node owns all",
        PATIENCE,
        () -> NAMES.stream().allMatch(name -> owns(next, name) && !owns(old, name)));

    for (String name : NAMES) {
      assertEquals("short", type.on(next, "short-" + name).start("short").result(LONG));
      assertEquals(next.name(), next.actor(DESK, name).ask(new Where()));
    }
    assertFalse(closed.isDone());

    gate.open();
    closed.join();
    NAMES.forEach(name -> assertEquals(next.name(), type.on(next, name).result(LONG)));
    assertEachRanOnce();
  }

  /// The second node has taken over, and then closes, too. It has no running step, so it ends first.
  @Test
  @Tag("WF-19")
  void resultsAreStoredWhenAllNodesClose() {
    runLongStepsOnTheFirstNode(false);
    Cluster old = cluster.node(0);
    Cluster next = cluster.add();
    CompletableFuture<?> closed = beginClose(old);
    Await.until("the move", PATIENCE, () -> NAMES.stream().allMatch(name -> owns(next, name)));
    next.close();
    assertTrue(NAMES.stream().allMatch(name -> owns(old, name)));

    gate.open();
    closed.join();
    crashAndRestart();
    NAMES.forEach(name -> assertEquals(old.name(), job(name).result(LONG)));
    assertEachRanOnce();
  }

  @Test
  @Tag("WF-21")
  void stopTimeoutEndsTheStepsOfAClosingNode() {
    code =
        (_, flow) ->
            run(
                flow,
                false,
                StepOptions.retry(PATIENT),
                _ -> interrupted.contains(flow.name()) ? "again" : waitAtGate(flow.name()));
    startAll();
    Cluster old = cluster.node(0);
    Cluster next = cluster.add();
    CompletableFuture<?> closed = beginClose(old);
    advanceUntil("the node has closed", closed::isDone);
    assertEquals(Set.copyOf(NAMES), interrupted);
    gate.open();
    NAMES.forEach(name -> await(type.on(next, name), Phase.DONE, ""));
  }
}
