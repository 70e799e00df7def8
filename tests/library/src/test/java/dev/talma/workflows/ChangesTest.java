package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.store.Stores;
import dev.talma.testkit.Gate;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A deploy replaces a step behind `flow.changed`.
@ParameterizedClass
@MethodSource("setups")
@Tag("WF-12")
class ChangesTest extends WorkflowTestBase {
  private final Gate gate = Gate.closed("step", PATIENCE);
  private final Map<String, String> charges = new ConcurrentHashMap<>();

  private String charge(Workflow flow, String provider) {
    flow.run(
        provider,
        key -> {
          charges.put(key, provider);
          gate.pass();
        });
    return provider;
  }

  private String changed(Workflow flow) {
    return charge(flow, flow.changed("provider") ? "new" : "old");
  }

  private void assertOneChargeAfterDeploy(Workflow.Body<String, String> body, String provider) {
    code = body;
    gate.open();
    assertEquals(provider, job().result(LONG));
    assertEquals(List.of(provider), List.copyOf(charges.values()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void firstStepThatWasCutOffKeepsTheOldWay(boolean crashes) {
    start((_, flow) -> charge(flow, "old"));
    gate.awaitArrival();
    end(crashes);
    assertOneChargeAfterDeploy((_, flow) -> changed(flow), "old");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void laterStepThatWasCutOffKeepsTheOldWay(boolean crashes) {
    start((_, flow) -> step(flow, "a").substring(1) + charge(flow, "old"));
    gate.awaitArrival();
    end(crashes);
    assertOneChargeAfterDeploy((_, flow) -> step(flow, "a").substring(1) + changed(flow), "old");
  }

  private void end(boolean crashes) {
    if (crashes) {
      crash();
    } else {
      close();
    }
  }

  @Test
  void firstStepWithoutCommitOfItsOwnKeepsTheOldWay() {
    code = (input, flow) -> input.equals("in") ? charge(flow, "old") : step(flow, input);
    assertEquals("a", job("earlier").start("a").result(LONG));
    job().start("in");
    gate.awaitArrival();
    crash();
    assertOneChargeAfterDeploy((_, flow) -> changed(flow), "old");
  }

  @Test
  void stuckStepKeepsTheOldWay() {
    start((_, flow) -> flow.step("old", String.class, key -> charges.put(key, "old")));
    await(Phase.STUCK, "has returned null");
    crash();
    code = (_, flow) -> changed(flow);
    assertOneChargeAfterDeploy(code, "old");
  }

  @Test
  void newCodeThatCrashesBeforeItsChangeTakesTheNewWay() {
    Gate before = Gate.closed("function", PATIENCE);
    start((_, flow) -> {
      before.pass();
      return changed(flow);
    });
    before.awaitArrival();
    crash();
    assertOneChargeAfterDeploy((_, flow) -> changed(flow), "new");
  }

  @Test
  void stepThatShutdownHasNotBegunTakesTheNewWay() throws InterruptedException {
    start((_, flow) -> charge(flow, "first") + charge(flow, "old"));
    gate.awaitArrival();
    Thread closer = Thread.ofVirtual().start(system()::close);
    awaitStoppingStep(system());
    gate.open();
    assertTrue(closer.join(PATIENCE));
    crash();
    charges.clear();
    assertOneChargeAfterDeploy(
        (_, flow) -> charge(flow, "first").substring(5) + changed(flow), "new");
  }

  @Test
  void stuckFunctionThatBeginsItsStepAndCrashesKeepsTheOldWay() {
    start((_, flow) -> "" + Integer.parseInt(step(flow, "a")));
    WorkflowStatus stuck = await(Phase.STUCK, "NumberFormatException");
    code = (_, flow) -> step(flow, "a").substring(1) + charge(flow, "old");
    pass(stuck);
    gate.awaitArrival();
    crash();
    assertOneChargeAfterDeploy((_, flow) -> step(flow, "a").substring(1) + changed(flow), "old");
  }

  @Test
  void oneNameGivesOneAnswer() {
    start((_, flow) -> step(flow, "old") + flow.receive(Note.class).text() + step(flow, "old"));
    await(Phase.WAITING, "Note");
    code =
        (_, flow) ->
            step(flow, flow.changed("way") ? "new" : "old")
                + flow.receive(Note.class).text()
                + step(flow, flow.changed("way") ? "new" : "old");
    job().deliver("1", new Note(" "));
    assertEquals("old old", job().result(LONG));
    job("2").start("in").deliver("1", new Note(" "));
    assertEquals("new new", job("2").result(LONG));
  }

  @Test
  void stateWithoutFrontierIsStuckUntilTheCodeAnswers() throws SQLException {
    stores = () -> Stores.sharedSqlite(folder.resolve("jobs.db"));
    start((_, flow) -> charge(flow, "old"));
    gate.awaitArrival();
    crash();
    try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("jobs.db"));
        Statement sql = file.createStatement()) {
      sql.executeUpdate("update talma_state set body = json_remove(body, '$.frontier')");
    }
    code = (_, flow) -> changed(flow);
    WorkflowStatus stuck = await(Phase.STUCK, "has not stored whether the step after the change");
    code = (_, flow) -> charge(flow, flow.changed("provider", false) ? "new" : "old");
    pass(stuck);
    assertOneChargeAfterDeploy(code, "old");
  }

  private void pay(String key) throws InterruptedException {
    charges.put(key, "paid");
    gate.pass();
  }

  private String renamed(Workflow flow) {
    if (flow.changed("pay")) {
      flow.run("pay", key -> pay(key));
    } else {
      flow.run("charge", key -> pay(key));
    }
    return "paid";
  }

  @Test
  void renameBehindChangedKeepsTheKeyOfAFirstStepThatWasCutOff() {
    start((_, flow) -> {
      flow.run("charge", this::pay);
      return "paid";
    });
    gate.awaitArrival();
    crash();
    assertOneChargeAfterDeploy((_, flow) -> renamed(flow), "paid");
  }

  private String printLabel(String sku) {
    return effect("label of " + sku);
  }

  private String labels(List<String> skus, Workflow flow) {
    List<String> labels = new ArrayList<>();
    for (String sku : skus) {
      labels.add(flow.step("label " + sku, String.class, _ -> printLabel(sku)));
    }
    return labels + flow.receive(Note.class).text();
  }

  @Test
  @Tag("WF-11")
  void loopWhoseStepsHaveTheNamesOfTheirItemsIsStuckInAnotherOrder() {
    start((_, flow) -> labels(List.of("tea", "cup"), flow));
    await(Phase.WAITING, "Note");
    code = (_, flow) -> labels(List.of("cup", "tea"), flow);
    crashAndRestart();
    job().deliver("1", new Note("go"));
    await(Phase.STUCK, "the step \"label tea\" where the code has the step \"label cup\"");
  }

  @Test
  @Tag("WF-11")
  void stepThatCrashHasCutOffCannotBeRenamedOrRemoved() {
    var begun = new CompletableFuture<Boolean>();
    start((_, flow) -> {
      step(flow, "check");
      flow.run("charge", _ -> new CountDownLatch(begun.complete(true) ? 1 : 0).await());
      return "paid";
    });
    begun.join();
    crash();
    code = (_, flow) -> step(flow, "check") + step(flow, "charge card");
    await(
        Phase.STUCK,
        "\"charge\", which may have begun, where the code has the step \"charge card\"");
    code = (_, flow) -> step(flow, "check");
    job().retry();
    await(Phase.STUCK, "where the code has its end");
    code = (_, flow) -> step(flow, "check") + step(flow, "charge");
    job().retry();
    assertEquals("checkcharge", job().result(LONG));
  }
}
