package dev.talma.upgrade;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.testkit.Await;
import dev.talma.upgrade.Jobs.Approved;
import dev.talma.upgrade.Jobs.Attempt;
import dev.talma.upgrade.Jobs.Note;
import dev.talma.upgrade.Jobs.Plan;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Goes on with the workflows that [OpenWork] has left open in each release. A result says which
/// code has run each step: `old` or `new`.
@ParameterizedClass
@MethodSource("databases")
@Tag("long")
class ReleasedWorkflowsTest extends ReleasedDatabase {
  private final Instant lastWrite = time.now();
  private final List<Attempt> attempts = new CopyOnWriteArrayList<>();
  private final Jobs jobs = new Jobs(this::call);
  private List<Attempt> oldAttempts;
  private volatile String failingStep = "";

  static List<Path> databases() throws IOException {
    return since(2);
  }

  private String call(Attempt attempt) throws IOException {
    attempts.add(attempt);
    if (attempt.step().equals(failingStep)) {
      throw new IOException("the service is still down");
    }
    return "new";
  }

  @BeforeEach
  void readOldAttempts() throws IOException {
    oldAttempts = Files.readAllLines(attemptsOf(released)).stream().map(Attempt::parse).toList();
  }

  @AfterEach
  void eachStepKeepsAKeyOfItsOwn() {
    List<Attempt> all = Stream.concat(oldAttempts.stream(), attempts.stream()).distinct().toList();
    all.stream()
        .collect(
            groupingBy(each -> each.workflow() + " " + each.step(), mapping(Attempt::key, toSet())))
        .forEach((step, keys) -> assertEquals(1, keys.size(), step + " has the keys " + keys));
    assertEquals(all.size(), all.stream().map(Attempt::key).distinct().count(), all::toString);
  }

  private void startAfter(Duration outage) {
    startAfter(
        outage, jobs.type.actors(), jobs.limited.actors(), jobs.closed.actors(), jobs.clients);
  }

  private WorkflowHandle<Plan, List<String>> job(String name) {
    return jobs.type.on(system, name);
  }

  /// Reads only the store, so the workflow has to go on without a caller.
  private void awaitPhase(WorkflowType<?, ?> type, String name, Phase phase) {
    advanceUntil(() ->
        assertTrue(type.list(system, phase, "", 100).contains(name), name + " is not " + phase));
  }

  private void awaitResult(String name, String... lines) {
    awaitResult(jobs.type, name, lines);
  }

  private void awaitResult(WorkflowType<Plan, List<String>> type, String name, String... lines) {
    awaitPhase(type, name, Phase.DONE);
    assertEquals(List.of(lines), type.on(system, name).result(PATIENCE));
  }

  private List<String> newSteps(String workflow) {
    return attempts.stream()
        .filter(each -> each.workflow().equals(workflow))
        .map(Attempt::step)
        .toList();
  }

  private void assertNewSteps(String workflow, String... steps) {
    assertEquals(List.of(steps), newSteps(workflow));
  }

  /// Checks a workflow with [Plan#WORK] whose second part had begun, but had no result.
  private void awaitRestOfWork(WorkflowType<Plan, List<String>> type, String name) {
    awaitResult(type, name, "first by old", "part-1 by old", "part-2 by new", "last by new");
    assertNewSteps(name, "part-2", "last");
    assertOldKey(name, "part-2");
  }

  private void assertOldKey(String workflow, String step) {
    Attempt again =
        attempts.stream()
            .filter(each -> each.workflow().equals(workflow) && each.step().equals(step))
            .findFirst()
            .orElseThrow();
    assertTrue(oldAttempts.contains(again), () -> "the release had another key than " + again);
  }

  @Test
  void endedWorkflowKeepsItsResultAndItsInput() {
    startAfter(MINUTE);
    job("ended").start(Plan.NOTHING);
    assertThrows(IllegalStateException.class, () -> job("ended").start(Plan.SLEEP));
    awaitResult("ended", "first by old", "last by old");
    assertNewSteps("ended");

    startAfter(Duration.ofDays(30));
    advanceUntil(() -> assertEquals(Phase.NOT_STARTED, job("ended").status().phase()));
  }

  @Test
  void sleepEndsAtItsStoredTime() {
    startAfter(Jobs.SLEEP.minus(MINUTE));
    assertEquals(Optional.of(lastWrite.plus(Jobs.SLEEP)), job("asleep").status().until());
    assertNewSteps("asleep");
    startAfter(MINUTE);
    awaitResult("asleep", "first by old", "last by new");
    assertNewSteps("asleep", "last");
  }

  @Test
  void earlyMessageIsReceivedAfterTheAwaitedOne() {
    startAfter(MINUTE);
    job("receiving").deliver("note 1", new Note("an early note")); // a repeat, which is ignored
    assertThrows(
        IllegalStateException.class,
        () -> job("receiving").deliver("note 1", new Note("another note")));
    job("receiving").deliver("mail 1", new Approved("Ada"));
    awaitResult("receiving", "first by old", "approved by Ada", "an early note", "last by new");
    assertNewSteps("receiving", "last");
  }

  @Test
  void failedStepIsTriedAgainAtItsStoredTime() {
    startAfter(MINUTE);
    assertEquals(Optional.of(lastWrite.plus(HOUR)), job("retrying").status().until());
    assertNewSteps("retrying");
    startAfter(HOUR);
    awaitRestOfWork(jobs.type, "retrying");
  }

  @Test
  void failedAttemptStillCounts() {
    failingStep = "part-2";
    startAfter(HOUR);
    advanceUntil(() -> assertNewSteps("retrying", "part-2"));
    time.advance(Duration.between(time.now(), awaitDeadline(job("retrying"))));
    awaitPhase(jobs.type, "retrying", Phase.FAILED);
    assertNewSteps("retrying", "part-2", "part-2"); // the second and the last of three
  }

  private Instant awaitDeadline(WorkflowHandle<?, ?> job) {
    return Await.value(
            job + " waits",
            PATIENCE,
            () -> job.status().until().filter(time.now()::isBefore),
            Optional::isPresent)
        .orElseThrow();
  }

  @Test
  void stepThatACloseHasCutOffRunsAgain() {
    startAfter(MINUTE);
    awaitRestOfWork(jobs.closed, "closed");
  }

  @Test
  void stepThatACrashHasCutOffRunsAgain() {
    startAfter(MINUTE);
    awaitRestOfWork(jobs.type, "crashed");
  }

  @Test
  void storedReplyFailureAndTimeoutAreReplayed() {
    startAfter(MINUTE);
    job("paid").deliver("note 1", new Note("too late"));
    finishPayment("paid", "declined by old");
    assertNewSteps("paid", "last");
  }

  @Test
  void askWhoseReplyACrashHasLostIsNotHandledAgain() {
    startAfter(MINUTE);
    finishPayment("paying", "declined by new");
    assertNewSteps("paying", "tip", "last");
  }

  private void finishPayment(String name, String tip) {
    job(name).deliver("mail 1", new Approved("Ada"));
    awaitResult(
        name, "first by old", "balance 5", tip, "no note", "approved by Ada", "last by new");
    assertEquals(
        List.of("payment"),
        system.actor(Wallet.TYPE, Jobs.tillOf(name)).ask(new Wallet.Read()).entries());
  }

  @Test
  void cancellationRunsTheRegisteredUndos() {
    startAfter(MINUTE);
    job("booked").cancel();
    awaitPhase(jobs.type, "booked", Phase.CANCELLED);
    assertNewSteps("booked", "undo-car", "undo-hotel", "undo-flight");
  }

  @Test
  void undosGoOnWithTheFailedUndo() {
    startAfter(MINUTE);
    awaitPhase(jobs.closed, "undoing", Phase.FAILED);
    assertNewSteps("undoing", "undo-hotel", "undo-flight");
    assertOldKey("undoing", "undo-hotel");
    assertEquals("no visa", jobs.closed.on(system, "undoing").status().detail());
  }

  @Test
  void waitingParentGetsTheEndOfItsOpenChild() {
    startAfter(MINUTE);
    job(Jobs.childOf("parent")).deliver("mail 1", new Approved("Ada"));
    awaitResult(
        "parent",
        "first by old",
        "child [first by old, approved by Ada, last by new]",
        "last by new");
    assertNewSteps("parent", "last");
    assertNewSteps(Jobs.childOf("parent"), "last");
  }

  @Test
  void parentGetsTheEndOfAChildThatEndedBeforeItWasAwaited() {
    startAfter(MINUTE);
    finishLateParent();
  }

  @Test
  void parentGetsTheEndOfAChildThatWasDeletedSince() {
    startAfter(Duration.ofDays(31));
    advanceUntil(
        () -> assertEquals(Phase.NOT_STARTED, job(Jobs.childOf("late-parent")).status().phase()));
    finishLateParent();
  }

  private void finishLateParent() {
    job("late-parent").deliver("mail 1", new Approved("Ada"));
    awaitResult(
        "late-parent",
        "first by old",
        "approved by Ada",
        "child [first by old, last by old]",
        "last by new");
    assertNewSteps("late-parent", "last");
    assertNewSteps(Jobs.childOf("late-parent"));
  }

  @Test
  void changedKeepsItsAnswer() {
    startAfter(MINUTE);
    job("changed").deliver("mail 1", new Approved("Ada"));
    job("unchanged").deliver("mail 1", new Approved("Ada"));
    awaitResult("changed", "first by old", "check by old", "approved by Ada", "last by new");
    awaitResult("unchanged", "first by old", "approved by Ada", "last by new");
    assertNewSteps("changed", "last");
    assertNewSteps("unchanged", "last");
  }

  @Test
  void stuckWorkflowSaysWhyAndGoesOnWithMendedCode() {
    startAfter(Duration.ZERO);
    WorkflowStatus status = job("stuck").status();
    assertEquals(Phase.STUCK, status.phase());
    assertTrue(status.detail().contains("a bug"), status::toString);
    startAfter(MINUTE);
    awaitResult("stuck", "first by old", "last by new");
    assertNewSteps("stuck", "last");
  }

  @Test
  void queuedWorkflowGetsItsTurn() {
    assertEquals(
        Set.of(),
        oldAttempts.stream().filter(each -> each.workflow().equals("queued")).collect(toSet()));
    startAfter(MINUTE);
    awaitRestOfWork(jobs.limited, "admitted");
    awaitResult(jobs.limited, "queued", "first by new", "last by new");
    assertNewSteps("queued", "first", "last");
  }

  @Test
  void startingActorGetsTheOutcomeOnce() {
    List<String> outcomes = List.of("ordered [first by old, approved by Ada, last by new]");
    startAfter(MINUTE);
    job("ordered").deliver("mail 1", new Approved("Ada"));
    advanceUntil(() -> assertEquals(outcomes, outcomesOf("grace")));
    assertNewSteps("ordered", "last");
    startAfter(MINUTE);
    assertEquals(Phase.DONE, job("ordered").status().phase());
    assertEquals(outcomes, outcomesOf("grace"));
  }

  private List<String> outcomesOf(String client) {
    return system.actor(jobs.clients, client).ask(new Jobs.Client.Read()).all();
  }
}
