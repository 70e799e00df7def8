package dev.talma.workflows.repairs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.Outcome;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflows.WorkflowTestBase;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// An operator lets a failed or cancelled workflow run again under a new name.
@ParameterizedClass
@MethodSource("setups")
class StartOverTest extends WorkflowTestBase {
  sealed interface Customer {
    record Buy() implements Customer {}

    record Bought(Outcome<String> outcome) implements Customer {}
  }

  private final Set<String> keys = ConcurrentHashMap.newKeySet();

  private void charge(Workflow flow) {
    flow.run("charge", keys::add, StepOptions.undo((_, _) -> effect("refund")));
  }

  private static String soldOutAtFirst(String input, Workflow flow) {
    if (flow.name().equals("1")) {
      throw new WorkflowFailedException("sold out");
    }
    return input + " for " + flow.name();
  }

  private String rejection(String name, boolean isConfirmed) {
    return assertThrows(IllegalStateException.class, () -> job().startOver(name, isConfirmed))
        .getMessage();
  }

  @Test
  @Tag("WF-34")
  void cleanOrderStartsOverOnceWithNewKeys() {
    start((input, flow) -> {
      charge(flow);
      return soldOutAtFirst(input, flow);
    });
    await(Phase.FAILED, "sold out");
    job("taken").start("other").result(LONG);
    keys.clear();
    assertContains("is taken", rejection("taken", false));
    assertContains("another name", rejection("1", false));

    assertEquals("in for 2", job().startOver("2", false).result(LONG));
    crashAndRestart();
    assertEquals("in for 2", job().startOver("2", false).result(LONG));
    assertContains("job:2 has taken its place", rejection("3", true));
    assertContains(
        "started over",
        assertThrows(IllegalStateException.class, () -> job().withOverride().fork("3", "#3")));
    assertEquals(1, keys.size());
    assertEquals(Phase.FAILED, job().status().phase());
  }

  @Test
  @Tag("WF-34")
  void stepsThatMayStandNeedAConfirmation() {
    start((input, flow) -> {
      charge(flow);
      flow.pivot("paid");
      step(flow, "mail");
      flow.run("hold", _ -> {}, StepOptions.undo((_, _) -> {}));
      charge(flow);
      return soldOutAtFirst(input, flow);
    });
    await(Phase.FAILED, "sold out");
    assertContains(
        "run again: the step \"charge\", the step \"mail\". Check", rejection("2", false));
    assertEquals(Phase.NOT_STARTED, job("2").status().phase());

    assertEquals(
        Optional.empty(),
        Intervention.startOver(new ActorId("job", "1"), "2", true, "test").attempt(system()));
    assertEquals("in for 2", job("2").result(LONG));
    assertEquals(4, keys.size());
  }

  @Test
  @Tag("WF-34")
  void onlyAFailedOrCancelledWorkflowStartsOverAndGetsNoOldMessage() {
    code = (_, flow) -> flow.receive(Note.class).text() + flow.receive(Approved.class).by();
    assertContains("no such workflow", rejection("2", true));
    job().start("in").deliver("1", new Note("old "));
    await(Phase.WAITING, "Approved");
    assertContains("cancel it first", rejection("2", true));
    assertEquals(Cancellation.CANCELLED, job().cancel(LONG));

    var again = job().startOver("2", false);
    again.deliver("1", new Note("new "));
    again.deliver("2", new Approved("Ada"));
    assertEquals("new Ada", again.result(LONG));
    assertContains(
        "it is DONE", assertThrows(IllegalStateException.class, () -> again.startOver("3", true)));
  }

  @Test
  @Tag("WF-34")
  void durableActorGetsTheOutcomeOfTheNewStart() {
    code = StartOverTest::soldOutAtFirst;
    var customers =
        ActorType.of(
                "customer",
                Customer.class,
                () ->
                    Actor.<Customer, Integer>stateful(
                        () -> 0,
                        (state, message, ctx) -> {
                          switch (message) {
                            case Customer.Buy _ ->
                                type.start(ctx, "1", "tea", Customer.Bought::new);
                            case Customer.Bought(Outcome<String> outcome) ->
                                effect(outcome.result().orElse("nothing"));
                          }
                          return state;
                        }))
            .withState(Integer.class)
            .durable();
    otherTypes.add(customers);
    system().actor(customers, "ada").send(new Customer.Buy());
    awaitEffects("nothing");
    job().startOver("2", false);
    awaitEffects("nothing", "tea for 2");
  }

  private WorkflowType<String, String> parts(Workflow.Body<String, String> body) {
    var parts =
        WorkflowType.resilient("part", String.class, String.class, body)
            .withKeepTrying(Duration.ZERO);
    otherTypes.add(parts.actors());
    return parts;
  }

  /// Starts an order that awaits one child, and then fails.
  private void failAfter(WorkflowType<String, String> parts, StepOptions<String> declaration) {
    start((input, flow) ->
        soldOutAtFirst(flow.child(parts, flow.name() + "-part", input, declaration).get(), flow));
    await(Phase.FAILED, "");
  }

  private String chargeAndFailAtFirst(String input, Workflow flow) {
    flow.run(
        "charge",
        key -> {
          keys.add(key);
          if (keys.size() == 1) {
            throw new WorkflowFailedException("declined");
          }
        },
        StepOptions.undo((_, _) -> effect("refund")));
    return input;
  }

  @Test
  @Tag("WF-34")
  void doneChildNeedsAConfirmationAlthoughItsUndoHasRun() {
    failAfter(parts((_, flow) -> step(flow, "month")), StepOptions.undo((_, _) -> {}));
    assertContains("part:1-part", rejection("2", false));
    assertEquals("month for 2", job().startOver("2", true).result(LONG));
  }

  @Test
  @Tag("WF-34")
  void doneGrandchildOfAFailedChildNeedsAConfirmation() {
    var payouts =
        WorkflowType.resilient(
                "payout", String.class, String.class, (_, flow) -> step(flow, "payout"))
            .withKeepTrying(Duration.ZERO);
    otherTypes.add(payouts.actors());
    StepOptions<String> keep = StepOptions.undo((_, _) -> {});
    failAfter(
        parts((input, flow) -> {
          throw new WorkflowFailedException(flow.child(payouts, "first", input, keep).get());
        }),
        keep);
    assertContains("payout:first", rejection("2", false));
  }

  @Test
  @Tag("WF-34")
  void childThatHasFailedCleanlyNeedsNoConfirmation() {
    failAfter(parts(this::chargeAndFailAtFirst), StepOptions.undo((_, _) -> {}));
    assertEquals("in for 2", job().startOver("2", false).result(LONG));
  }

  @Test
  @Tag("WF-34")
  void childThatHasStartedOverNeedsAConfirmation() {
    var parts = parts(this::chargeAndFailAtFirst);
    failAfter(parts, StepOptions.independent());
    assertEquals("in", parts.on(system(), "1-part").startOver("again", true).result(LONG));
    assertContains("the workflow part:1-part", rejection("2", false));
  }

  @Test
  @Tag("WF-34")
  void childThatWasForkedNeedsAConfirmation() {
    var isFirst = new AtomicBoolean(true);
    var parts =
        parts((input, flow) -> {
          flow.run(
              "charge",
              _ -> {
                if (isFirst.getAndSet(false)) {
                  throw new StepRejectedException("declined");
                }
              });
          return input;
        });
    failAfter(parts, StepOptions.independent());
    assertEquals(
        "in", parts.on(system(), "1-part").withOverride().fork("again", "charge").result(LONG));
    assertContains("the workflow part:1-part", rejection("2", false));
  }
}
