package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.talma.upgrade.Jobs.Approved;
import dev.talma.upgrade.Jobs.Attempt;
import dev.talma.upgrade.Orders.Plan;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Goes on with the workflows that [OpenOrders] has left open in each release. A result says which
/// code has run each step: `old` or `new`. The attempts of a fork have the name of its origin.
@ParameterizedClass
@MethodSource("databases")
@Tag("long")
class ReleasedFormat3Test extends ReleasedDatabase {
  private final List<Attempt> attempts = new CopyOnWriteArrayList<>();
  private final Orders orders = new Orders(this::call);
  private List<Attempt> oldAttempts;
  private volatile CountDownLatch bankIsOpen = new CountDownLatch(0);

  static List<Path> databases() throws IOException {
    return since(3);
  }

  private String call(Attempt attempt) throws InterruptedException {
    attempts.add(attempt);
    if (attempt.step().equals("pay")) {
      bankIsOpen.await();
    }
    return "new";
  }

  @BeforeEach
  void readOldAttempts() throws IOException {
    oldAttempts =
        Files.readAllLines(orderAttemptsOf(released)).stream().map(Attempt::parse).toList();
  }

  @Test
  void parallelStepsGoOnEachByItself() {
    start(MINUTE);
    advanceUntil(() -> assertNewSteps("parallel", "risk"));
    start(HOUR);
    awaitResult("parallel", "stock by old", "risk by new", "tax by new");
    assertNewSteps("parallel", "risk", "tax");
    assertOldKey("parallel", "risk");
    assertOldKey("parallel", "tax");
  }

  @Test
  void cancellationUndoesEachParallelStep() {
    start(MINUTE);
    advanceUntil(() -> assertNewSteps("parallel", "risk"));
    order("parallel").cancel();
    awaitPhase(orders.type, "parallel", Phase.CANCELLED);
    assertEquals(
        List.of("block-tax", "risk", "undo-risk", "undo-stock"),
        newSteps("parallel").stream().sorted().toList());
    assertUnusedKey("parallel", "undo-stock");
  }

  @Test
  void messageWinsBeforeTheStoredTimeOfItsRival() {
    start(Orders.OFFER.minus(HOUR));
    approve("offered");
    awaitResult("offered", "approved by Ada");
  }

  @Test
  void timerWinsAtItsStoredTime() {
    start(Orders.OFFER);
    awaitResult("offered", "too late");
  }

  @Test
  void promiseGetsTheResultOfItsChild() {
    start(MINUTE);
    approve(Jobs.childOf("family"));
    awaitResult("family", "child [charge by old, ship by old, approved by Ada]");
    assertNewSteps(Jobs.childOf("family"));
  }

  @Test
  void cancellationReachesTheChild() {
    start(MINUTE);
    order("family").cancel();
    awaitPhase(orders.type, Jobs.childOf("family"), Phase.CANCELLED);
    awaitPhase(orders.type, "family", Phase.CANCELLED);
    assertNewSteps(Jobs.childOf("family"), "undo-charge");
  }

  @Test
  void storedPivotRefusesACancellation() {
    start(MINUTE);
    assertThrows(IllegalStateException.class, order("pivoted")::cancel);
    approve("pivoted");
    awaitResult("pivoted", "charge by old", "ship by old", "approved by Ada");
    assertNewSteps("pivoted");
  }

  @Test
  void stuckStepAfterAPivotGoesOnWithItsKey() {
    start(MINUTE);
    assertThrows(IllegalStateException.class, order("pivot-stuck")::cancel);
    order("pivot-stuck").retry();
    finishShipping("pivot-stuck");
  }

  @Test
  void stuckStepWaitsForHelpAndKeepsItsKey() {
    start(HOUR);
    awaitResult("importing", "imported from page 3"); // the system has looked for stored work
    assertEquals(Phase.STUCK, order("helpless").status().phase());
    assertEquals("ship", order("helpless").cause().orElseThrow().step());
    assertNewSteps("helpless");
    order("helpless").retry();
    finishShipping("helpless");
  }

  private void finishShipping(String name) {
    approve(name);
    awaitResult(name, "charge by old", "ship by new", "approved by Ada");
    assertNewSteps(name, "ship");
    assertOldKey(name, "ship");
  }

  @Test
  void cancelledStuckWorkflowUndoesItsSteps() {
    start(MINUTE);
    order("helpless").cancel();
    awaitPhase(orders.type, "helpless", Phase.CANCELLED);
    assertNewSteps("helpless", "undo-charge");
    assertUnusedKey("helpless", "undo-charge");
  }

  @Test
  void forkGetsTheMessagesOfItsOrigin() {
    start(MINUTE);
    approve("origin");
    awaitResult("fork", "charge by old", "ship by old", "approved by Ada");
    assertNewSteps("origin");
  }

  @Test
  void forkUndoesTheStepOfItsOrigin() {
    start(MINUTE);
    order("fork").cancel();
    awaitPhase(orders.type, "fork", Phase.CANCELLED);
    assertNewSteps("origin", "undo-charge");
    assertUnusedKey("origin", "undo-charge");
  }

  @Test
  void newForkKeepsTheKeyOfAFailedStep() {
    start(MINUTE);
    WorkflowHandle<?, ?> _ = order("helpless").withOverride().fork("second", "ship");
    approve("second");
    awaitResult("second", "charge by old", "ship by new", "approved by Ada");
    assertNewSteps("helpless", "ship");
    assertOldKey("helpless", "ship");
  }

  @Test
  void refundedWorkflowCannotBeForkedButStartsOverWithNewKeys() {
    start(MINUTE);
    assertThrows(
        IllegalStateException.class, () -> order("declined").withOverride().fork("second", "ship"));
    WorkflowHandle<?, ?> _ = order("declined").startOver("second", true);
    approve("second");
    awaitResult("second", "charge by new", "ship by new", "approved by Ada");
  }

  @Test
  void restartedWorkflowContinuesAndItsForkKeepsItsKeys() throws IOException {
    assumeRestarted();
    start(MINUTE);
    WorkflowHandle<?, ?> _ = order("restarted").withOverride().fork("second", "ship");
    approve("restarted");
    awaitResult("second", "charge by old", "ship by new", "approved by Ada");
    assertNewSteps("restarted", "ship");
    Attempt last =
        oldAttempts.stream()
            .filter(it -> it.workflow().equals("restarted") && it.step().equals("ship"))
            .toList()
            .getLast();
    assertEquals(Set.of(last.key()), keys(attempts, "restarted", "ship"));
  }

  private void assumeRestarted() throws IOException {
    assumeFalse(since(9).contains(released), "this release restarts no workflow");
  }

  @Test
  void undoOfARestartedWorkflowHasAnotherKeyThanItsFirstUndo() throws IOException {
    assumeRestarted();
    start(MINUTE);
    order("restarted").cancel();
    awaitPhase(orders.type, "restarted", Phase.CANCELLED);
    assertNewSteps("restarted", "undo-charge");
    assertEquals(1, keys(oldAttempts, "restarted", "undo-charge").size());
    assertUnusedKey("restarted", "undo-charge");
  }

  @Test
  void stepGoesOnAtItsCheckpoint() {
    start(MINUTE);
    awaitResult("importing", "imported from page 3");
    assertNewSteps("importing", "page-3", "page-4");
    assertOldKey("importing", "page-3");
    assertEquals(Optional.of(Orders.PAGES), order("importing").progress(Integer.class));
  }

  @Test
  void holderKeepsItsPermitAndTheBacklogItsOrder() {
    bankIsOpen = new CountDownLatch(1);
    start(MINUTE);
    try {
      advanceUntil(() -> assertNewSteps("holder", "pay"));
      assertEquals(1, orders.bank.status(system).running());
      assertEquals(3, orders.bank.status(system).waiting());
      assertEquals(List.of("holder"), payers());
    } finally {
      bankIsOpen.countDown();
    }
    List<String> all = List.of("holder", "urgent", "waiter-b", "waiter-a");
    all.forEach(name -> awaitResult(name, "pay by new"));
    assertEquals(all, payers());
    assertOldKey("holder", "pay");
    advanceUntil(() -> assertEquals(0, orders.bank.status(system).running()));
  }

  private List<String> payers() {
    return attempts.stream().filter(it -> it.step().equals("pay")).map(Attempt::workflow).toList();
  }

  @Test
  void queuedWorkflowGetsThePermitOfAnEndedOne() {
    start(MINUTE);
    orders.limited.on(system, "next").deliver("mail 1", new Approved("Ada"));
    assertEquals(1, orders.desk.status(system).waiting());
    assertNewSteps("next");
    orders.limited.on(system, "served").deliver("mail 1", new Approved("Ada"));
    awaitResult(orders.limited, "served", "charge by old", "ship by old", "approved by Ada");
    awaitResult(orders.limited, "next", "charge by new", "ship by new", "approved by Ada");
    assertNewSteps("served");
    assertNewSteps("next", "charge", "ship");
  }

  private void start(Duration outage) {
    startAfter(outage, orders.types());
  }

  private WorkflowHandle<Plan, List<String>> order(String name) {
    return orders.type.on(system, name);
  }

  private void approve(String name) {
    order(name).deliver("mail 1", new Approved("Ada"));
  }

  /// Reads only the store, so the workflow has to go on without a caller.
  private void awaitPhase(WorkflowType<?, ?> type, String name, Phase phase) {
    advanceUntil(() ->
        assertTrue(type.list(system, phase, "", 100).contains(name), name + " is not " + phase));
  }

  private void awaitResult(String name, String... lines) {
    awaitResult(orders.type, name, lines);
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

  private static Set<String> keys(List<Attempt> all, String workflow, String step) {
    return Set.copyOf(
        all.stream()
            .filter(each -> each.workflow().equals(workflow) && each.step().equals(step))
            .map(Attempt::key)
            .toList());
  }

  private void assertOldKey(String workflow, String step) {
    assertEquals(1, keys(attempts, workflow, step).size());
    assertEquals(keys(oldAttempts, workflow, step), keys(attempts, workflow, step));
  }

  private void assertUnusedKey(String workflow, String step) {
    Set<String> keys = keys(attempts, workflow, step);
    assertEquals(1, keys.size());
    assertFalse(
        oldAttempts.stream().anyMatch(each -> keys.contains(each.key())),
        () -> "the release has used the key of " + step + ": " + keys);
  }
}
