package dev.talma.workflows.repairs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActionLog;
import dev.talma.durable.ActorId;
import dev.talma.durable.Attachments;
import dev.talma.durable.Change;
import dev.talma.durable.Intervention;
import dev.talma.durable.Loaded;
import dev.talma.durable.Remarks;
import dev.talma.durable.Store;
import dev.talma.durable.StoreAdmin;
import dev.talma.testkit.Await;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.inspect.Inspection;
import dev.talma.workflow.inspect.WorkflowFilter;
import dev.talma.workflows.WorkflowTestBase;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// The record of what operators have done.
@ParameterizedClass
@MethodSource("setups")
class ActionLogTest extends WorkflowTestBase {
  private static final ActorId JOB = new ActorId("job", "1");
  private static final Intervention CANCEL =
      new Intervention(Intervention.Action.CANCEL, "job", "1", "night shift");

  private Store store() {
    return system().settings().store().orElseThrow();
  }

  private StoreAdmin admin() {
    return store().admin().orElseThrow();
  }

  private List<ActionLog.Entry> actions() {
    return admin().actions().orElseThrow().last(Optional.of(JOB), 100).reversed();
  }

  private void cancelStuckJob() {
    start((input, flow) -> {
      flow.run(
          "invoice",
          _ -> {
            throw new IOException("unknown tax number \0");
          },
          Retry.upTo(1).thenWaitForHelp());
      return input;
    });
    await(Phase.STUCK, "tax");
    assertTrue(CANCEL.withReason("ticket 815").carryOut(system()));
    await(Phase.CANCELLED, "");
  }

  @Test
  void recordOutlastsACrashAndHasRejections() {
    cancelStuckJob();
    assertFalse(CANCEL.carryOut(system()));
    assertTrue(Intervention.startOver(JOB, "2", true, "day shift").carryOut(system()));
    crashAndRestart();

    assertEquals(
        List.of(
            "night shift cancel DONE ticket 815",
            "night shift cancel REFUSED ",
            "day shift start-over DONE "),
        actions().stream()
            .map(it -> String.join(" ", it.operator(), it.verb(), it.outcome().name(), it.reason()))
            .toList());
    ActionLog.Entry first = actions().getFirst();
    assertEquals(time.now(), first.time());
    assertContains("waits for help: java.io.IOException: unknown tax number \0", first.before());
    assertContains("ActionLogTest", first.trace());
    assertTrue(Inspection.read(admin(), JOB).orElseThrow().isObjectOf(first));
  }

  @Test
  void erasureClearsTheTextsAndNextWorkflowInheritsNothing() {
    cancelStuckJob();
    assertTrue(Intervention.erase(JOB, "privacy").carryOut(system()));

    assertEquals(
        List.of("night shift", "privacy"),
        actions().stream().map(ActionLog.Entry::operator).toList());
    assertFalse(actions().toString().matches("(?s).*(tax|ticket|job:1).*"), actions()::toString);
    assertFalse(admin().hasData(JOB));
    job().start("again");
    assertTrue(
        actions().stream().noneMatch(Inspection.read(admin(), JOB).orElseThrow()::isObjectOf));
  }

  @Test
  void cancellationKeepsEachErrorOfEachChild() {
    start((input, flow) -> {
      if (flow.name().equals("1")) {
        return child(flow, type, "child", input).get();
      }
      StepOptions<String> once = Retry.upTo(1).thenWaitForHelp();
      flow.all(
          flow.async("a", String.class, _ -> refuse("no road"), once),
          flow.async("b", String.class, _ -> refuse("no rail"), once));
      return input;
    });
    for (String cause : List.of("no road", "NO RAIL", "a strike")) {
      var filter =
          new WorkflowFilter(
              Optional.empty(),
              Optional.empty(),
              "",
              Optional.empty(),
              Optional.empty(),
              Optional.of(cause));
      Await.until(
          "the filter finds " + cause,
          PATIENCE,
          () -> filter.page(admin(), WorkflowFilter.START, 9).rows().size() == 1);
    }
    await(Phase.WAITING, "child");
    assertTrue(CANCEL.carryOut(system()));
    await(Phase.CANCELLED, "");

    Supplier<ActionLog.Entry> ofChild =
        () ->
            admin()
                .actions()
                .orElseThrow()
                .last(Optional.of(new ActorId("job", "child")), 1)
                .getFirst();
    List.of("night shift", "no road", "no rail").forEach(it -> assertContains(it, ofChild.get()));
    assertTrue(system().erase(type.actors(), "1"));
    assertEquals("", ofChild.get().what());
  }

  private static String refuse(String why) throws IOException {
    throw new IOException(why, new IOException("a strike"));
  }

  @Test
  void recordStaysAsLongAsItsWorkflow() {
    cancelStuckJob();
    assertEquals(1, actionsAfterDays(91));
    boolean _ = store().ended().deleteUntil("job", time.now());
    assertEquals(0, actionsAfterDays(93));
  }

  @Test
  void recordOutlastsItsWorkflowForNinetyDays() {
    cancelStuckJob();
    boolean _ = store().ended().deleteUntil("job", time.now());
    assertEquals(1, actionsAfterDays(89));
    assertTrue(admin().hasData(JOB));
    assertEquals(0, actionsAfterDays(90));
  }

  @Test
  void recordDoesNotStayForALaterWorkflowThatMentionsItsId() {
    cancelStuckJob();
    String id = actions().getFirst().instance();
    boolean _ = store().ended().deleteUntil("job", time.now());
    replaceState("{\"result\":{\"id\":\"%s\"},\"id\":\"another\"}".formatted(id));
    assertEquals(0, actionsAfterDays(91));
  }

  @Test
  void recordStaysWhereverItsWorkflowHasTheId() {
    cancelStuckJob();
    String id = actions().getFirst().instance();
    replaceState("{\"long\":\"%s\",\"id\":\"%s\"}".formatted("x".repeat(1_000), id));
    assertEquals(1, actionsAfterDays(91));
    replaceState("{\"long\":\"%s\",\"id\":\"another\"}".formatted("x".repeat(1_000)));
    assertEquals(0, actionsAfterDays(93));
  }

  private void replaceState(String json) {
    Loaded loaded = store().load(List.of(JOB), time.now(), 100).getFirst();
    var change =
        new Change(
            JOB,
            loaded.epoch(),
            loaded.revision() + 1,
            new Change.StateChange.Replaced(json),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of());
    assertEquals(
        List.of(new Store.Outcome.Stored()),
        store().commit(List.of(change), List.of(Remarks.none()), List.of(Attachments.none())));
  }

  private int actionsAfterDays(int days) {
    boolean _ = store().clean(Instant.EPOCH, Instant.EPOCH, time.now().plus(Duration.ofDays(days)));
    return actions().size();
  }
}
