package dev.talma.workflows.calls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.durable.ActorId;
import dev.talma.testkit.Gate;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.Limit;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflows.WorkflowTestBase;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Where the pivots and permits of children meet those of their parents.
@ParameterizedClass
@MethodSource("setups")
@Tag("WF-31")
class ChildrenTest extends WorkflowTestBase {
  private final Gate gate = Gate.closed("step", PATIENCE);

  @AfterEach
  void openGate() {
    gate.open();
  }

  private void charge(Workflow flow) {
    flow.run("charge", _ -> effect("charge"), StepOptions.undo((_, _) -> effect("refund")));
  }

  private String ship(Workflow flow) {
    flow.pivot("handed over");
    step(flow, "ship");
    return flow.receive(Note.class).text();
  }

  @Test
  void undosOfParentFollowThoseOfItsChildAndEndedChildProtectsNoLaterUndo() {
    start((input, flow) ->
        switch (input) {
          case "in" -> {
            child(flow, type, "mail", "mail");
            charge(flow);
            flow.receive(Approved.class);
            yield child(flow, type, "child", "room").get();
          }
          case "mail" -> {
            flow.pivot("sent");
            yield "sent";
          }
          default -> {
            flow.undo("room", _ -> effect("room is free"));
            yield flow.receive(Note.class).text();
          }
        });
    await(job("mail"), Phase.DONE, "");
    await(Phase.WAITING, "Approved");
    job().deliver("1", new Approved("Ada"));
    await(job("child"), Phase.WAITING, "Note");
    advanceUntil("the parent has the end of the mail", () -> entries().contains("ENDED"));
    assertEquals(Cancellation.CANCELLED, job().cancel(LONG));
    assertEquals(List.of("charge", "room is free", "refund"), effects);
  }

  private String entries() {
    var id = new ActorId("job", "1");
    return system().settings().store().orElseThrow().entries(id, 0, 99).toString();
  }

  @Test
  void parentsAreStuckOnlyWhileTheyHoldAllPermits() {
    Limit scans = Limit.of("scans").withMaxRunning(2);
    otherTypes.add(scans.actors());
    type = type.withLimit(_ -> scans);
    code =
        (input, flow) ->
            flow.receive(Note.class).text().equals("leaf") || input.equals("leaf")
                ? "end"
                : child(flow, type, flow.name() + "/sub", "leaf").get();
    await(job("a").start("in"), Phase.WAITING, "Note");
    await(job("b").start("in"), Phase.WAITING, "Note");
    job("a").deliver("1", new Note("folder"));
    await(job("a/sub"), Phase.WAITING, "a permit");
    for (int audit = 0; audit < 10; audit++) { // b can still end by itself
      time.advance(Duration.ofSeconds(2));
      await(job("a"), Phase.WAITING, "a/sub");
    }
    job("b").deliver("1", new Note("folder"));
    advanceUntil("both are stuck", () -> type.list(system(), Phase.STUCK, "", 9).size() == 2);
    crashAndRestart();
    await(job("a"), Phase.STUCK, "a permit of the limit \"scans\", whose holders all wait");
    scans.withMaxRunning(3).applyTo(system());
    job("a/sub").deliver("1", new Note("leaf"));
    job("b/sub").deliver("1", new Note("leaf"));
    assertEquals("endend", job("a").result(LONG) + job("b").result(LONG));
  }
}
