package dev.talma.observer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.durable.StoreAdmin;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.Limit;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflow.inspect.CallList;
import dev.talma.workflow.inspect.Inspection;
import dev.talma.workflow.inspect.LiveStep;
import dev.talma.workflow.inspect.Step;
import dev.talma.workflow.inspect.Summary;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A tool reports only a change as done, and states only the times that it knows.
class TrueReportsTest {
  private static final ActorId ORDER = new ActorId("order", "A");
  private static final Limit DAILY = Limit.of("depot").withRate(1, Duration.ofDays(1));
  private static final Intervention RETRY = Intervention.retryNow(ORDER, "ada");
  private static final Intervention CANCEL =
      new Intervention(Intervention.Action.CANCEL, "order", "A", "ada");

  private final CompletableFuture<Void> depot = new CompletableFuture<>();
  private final AtomicInteger attempts = new AtomicInteger();
  private volatile boolean isBroken = true;

  private final WorkflowType<String, String> orders =
      WorkflowType.resilient("order", String.class, String.class, this::order);
  private final VirtualTime time = new VirtualTime();
  private final ActorSystem shop =
      ActorSystem.create(
          "shop",
          s ->
              s.withStore(new MemoryStore())
                  .withTimeSource(time)
                  .withTypes(orders.actors(), DAILY.actors()));
  private final StoreAdmin store = shop.settings().store().orElseThrow().admin().orElseThrow();

  private String order(String kind, Workflow flow) {
    switch (kind) {
      case "bug" -> {
        flow.run("reserve", _ -> {});
        if (isBroken) {
          throw new IllegalStateException("coupon is null");
        }
        flow.run("store", _ -> store());
      }
      case "step" -> flow.run("store", _ -> store(), Retry.upTo(1).thenWaitForHelp());
      case "outage" -> flow.run("store", Retry.upTo(1), _ -> store());
      case "failing undo" -> {
        flow.run("charge", _ -> {}, StepOptions.undo((_, _) -> store()));
        flow.sleep("rest", Duration.ofDays(1));
      }
      case "limit" -> flow.run("store", _ -> store(), StepOptions.limit(DAILY));
      case "parallel limit" ->
          flow.async("store", String.class, _ -> store(), StepOptions.limit(DAILY)).get();
      case "changed" -> {
        flow.run(isBroken ? "old" : "new", _ -> {});
        throw new IllegalStateException("coupon is null");
      }
      case "first" -> {
        if (isBroken) {
          throw new IllegalStateException("coupon is null");
        }
        flow.run("store", _ -> store());
      }
      case "parallel" ->
          flow.async("store", String.class, _ -> store(), Retry.upTo(1).thenWaitForHelp()).get();
      default -> {
        flow.run("reserve", _ -> {}, StepOptions.undo((_, _) -> depot.join()));
        flow.run(
            "charge",
            _ -> {},
            StepOptions.undo((_, _) -> {
              if (isBroken) {
                throw new WorkflowFailedException("no refund");
              }
              store();
            }));
        flow.sleep("rest", Duration.ofDays(1));
      }
    }
    return kind;
  }

  private String store() throws IOException {
    if (isBroken) {
      throw new IOException("no room");
    }
    attempts.incrementAndGet();
    depot.join();
    return "shelf";
  }

  @AfterEach
  void closeShop() {
    depot.complete(null);
    shop.close();
  }

  private Inspection read() {
    return Inspection.read(store, ORDER).orElseThrow();
  }

  private void await(Phase phase) {
    Await.untilPasses(() -> assertEquals(phase, read().status().phase()));
  }

  private void start(String kind, Phase phase) {
    var _ = orders.on(shop, "A").start(kind);
    await(phase);
  }

  private void awaitAttempt(String name) {
    Await.untilPasses(() ->
        assertEquals(List.of(name), LiveStep.running(shop).stream().map(LiveStep::name).toList()));
  }

  private void repair() {
    isBroken = false;
    assertEquals(Optional.empty(), RETRY.attempt(shop));
    awaitAttempt("store");
  }

  private void assertRejected(String why, Intervention change) {
    String answer = change.attempt(shop).orElse("done");
    assertTrue(answer.contains(why), answer);
  }

  /// {@return the last call, as the page gets it}
  private Step lastCall() {
    Reply.Workflow shown = new WorkflowReader(shop).shown(store, ORDER, read());
    return lastCall(shown.facts().orElseThrow().calls().orElseThrow());
  }

  private static Step lastCall(CallList calls) {
    Step call = calls.lines().getLast().call();
    assertEquals("store", call.name());
    return call;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void stepAfterARepairDoesNotCountTheTimeOfTheBug(boolean isAbandoned) {
    start("bug", Phase.STUCK);
    time.advance(Duration.ofSeconds(20));
    Instant repaired = time.now();
    repair();
    time.advance(Duration.ofSeconds(3));
    assertEquals(Optional.of(repaired), lastCall().begin());
    assertEquals(Optional.empty(), lastCall(read().calls(store)).begin(), "on another node");
    assertEquals(List.of(), read().running());
    if (isAbandoned) {
      orders.on(shop, "A").abandon();
      await(Phase.ABANDONED);
      assertEquals(Optional.empty(), lastCall().millis());
      assertTrue(lastCall().key().isPresent());
    } else {
      depot.complete(null);
      await(Phase.DONE);
      assertEquals(Optional.of(3_000L), lastCall().millis());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"limit", "parallel limit"})
  void retryOfAFailedStepThatWaitsForAPermitIsNotDone(String kind) {
    var _ = orders.on(shop, "A").start(kind);
    Await.untilPasses(() -> assertEquals(Optional.empty(), RETRY.attempt(shop)));
    Await.untilPasses(() -> assertEquals(1, DAILY.status(shop).waiting()));

    Await.untilPasses(() -> assertTrue(read().status().detail().contains("a permit")));
    assertRejected("waits for a limit", RETRY);
  }

  private Summary.Row summary() {
    return Summary.read(store, Optional.empty()).getFirst();
  }

  @ParameterizedTest
  @CsvSource({"bug, false", "bug, true", "first, false"})
  void stepAfterARepairAndACrashHasNoTime(String kind, boolean fails) {
    start(kind, Phase.STUCK);
    time.advance(Duration.ofSeconds(20));
    repair();
    Await.until("the step has begun", () -> attempts.get() == 1);
    shop.actor(orders.actors(), "A").kill();
    Await.until(
        "the step runs again",
        () -> {
          time.advance(Duration.ofSeconds(1));
          return attempts.get() == 2;
        });
    assertEquals(Optional.of("step store"), summary().call());
    assertEquals(Optional.empty(), summary().oldest());
    assertEquals(List.of(), read().running());
    if (fails) {
      depot.completeExceptionally(new IOException("no room"));
      Await.until("the step has failed", () -> read().status().phase() == Phase.WAITING);
      assertEquals(Optional.empty(), summary().oldest());
    } else {
      depot.complete(null);
      await(Phase.DONE);
    }
    assertEquals(Optional.empty(), lastCall().begin());
    assertEquals(Optional.empty(), lastCall().millis());
  }

  @Test
  void skippedUndoKeepsItsTimesAndAttempts() {
    start("failing undo", Phase.WAITING);
    Instant began = time.now();
    assertTrue(CANCEL.carryOut(shop));
    for (int failed = 1; failed < 5; failed++) {
      int expected = failed;
      Await.untilPasses(() ->
          assertEquals(
              List.of(expected), read().timeline().open().stream().map(Step::attempts).toList()));
      time.advance(Duration.between(time.now(), read().status().until().orElseThrow()));
    }
    await(Phase.STUCK);
    time.advance(Duration.ofSeconds(20));
    assertEquals(5, read().timeline().open().getFirst().attempts());
    assertTrue(Intervention.skipUndo("order", "A", "charge", "ada").carryOut(shop));
    Step undo = endedUndo();
    assertEquals("skipped", undo.outcome());
    assertEquals(Optional.of(began), undo.begin());
    assertEquals(Optional.of(time.now().toEpochMilli() - began.toEpochMilli()), undo.millis());
    assertEquals(5, undo.attempts());
  }

  private Step endedUndo() {
    return read().timeline().steps().stream()
        .filter(it -> it.kind().equals("undo") && it.name().equals("charge"))
        .findAny()
        .orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void undoThatEndsItsAttemptsShowsNoCountOfThem(boolean isSkipped) {
    start("undo", Phase.WAITING);
    assertTrue(CANCEL.carryOut(shop));
    await(Phase.STUCK);
    assertEquals(0, read().timeline().open().getFirst().attempts());
    if (isSkipped) {
      assertTrue(Intervention.skipUndo("order", "A", "charge", "ada").carryOut(shop));
    } else {
      isBroken = false;
      assertEquals(Optional.empty(), RETRY.attempt(shop));
      awaitAttempt("charge");
      assertEquals(0, LiveStep.running(shop).getFirst().attempt());
    }
    depot.complete(null);
    await(Phase.CANCELLED);
    assertEquals(0, endedUndo().attempts());
  }

  @ParameterizedTest
  @ValueSource(strings = {"step", "parallel"})
  void retryIsNotDoneWhileItsAttemptRuns(String kind) {
    start(kind, Phase.STUCK);
    repair();
    assertRejected("is already running", RETRY);
  }

  @Test
  void retryIsNotDoneWhileAStuckWorkflowTriesAgainByItself() {
    start("outage", Phase.STUCK);
    isBroken = false;
    time.advance(Duration.between(time.now(), read().status().until().orElseThrow()));
    awaitAttempt("store");
    assertRejected("is already running", RETRY);
  }

  @Test
  void repeatedCancellationOfChangedCodeIsNotDoneAndNotOffered() {
    start("changed", Phase.STUCK);
    isBroken = false;
    assertTrue(CANCEL.carryOut(shop));
    Await.until("the code differs", () -> read().status().detail().contains("new"));
    assertRejected("has already been asked to cancel", CANCEL);
    assertTrue(read().offers().remedies().stream().noneMatch(it -> it.action().equals("cancel")));
  }

  @Test
  void retryIsNotDoneIfNoStepHasFailed() {
    start("undo", Phase.WAITING);
    assertRejected("has no failed step", RETRY);
  }

  @Test
  void repeatedCancellationIsNotDone() {
    isBroken = false;
    start("bug", Phase.RUNNING);
    awaitAttempt("store");
    assertEquals(Optional.empty(), CANCEL.attempt(shop));
    assertRejected("has already been asked to cancel", CANCEL);
  }

  @Test
  void repeatedSkipAndCancellationDuringTheUndosAreNotDone() {
    start("undo", Phase.WAITING);
    assertTrue(CANCEL.carryOut(shop));
    await(Phase.STUCK);
    Intervention skip = Intervention.skipUndo("order", "A", "charge", "ada");
    assertTrue(skip.carryOut(shop));
    awaitAttempt("reserve");
    assertFalse(skip.carryOut(shop));
    assertRejected("has already been asked to cancel", CANCEL);
  }
}
