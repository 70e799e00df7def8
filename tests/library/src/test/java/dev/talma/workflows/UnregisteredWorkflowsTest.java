package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorSystem;
import dev.talma.AskException;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass(allowZeroInvocations = true) // a tier can have none of these set-ups
@MethodSource("databases")
class UnregisteredWorkflowsTest extends ActorCallsTestBase {
  private static final String REJECTION =
      "The type \"trial\" is not registered, so its workflows would not continue after a restart";

  private final WorkflowType<String, String> trials =
      WorkflowType.resilient("trial", String.class, String.class, (in, _) -> in);

  static Stream<Setup> databases() {
    return eachStore().filter(it -> it == Setup.SQLITE || it == Setup.POSTGRES);
  }

  @Test
  @Tag("WF-48")
  void handleAndActorCannotStartAnUnregisteredType() {
    var trial = trials.on(system(), "ada");
    assertContains(REJECTION, assertThrows(IllegalStateException.class, () -> trial.start("in")));
    assertContains(
        REJECTION,
        assertThrows(AskException.class, () -> inActor(ctx -> trials.start(ctx, "ada", "in"))));
    assertEquals(Phase.NOT_STARTED, trial.status().phase());
  }

  @Test
  @Tag("WF-48")
  void parentIsStuckUntilTheTypeOfItsChildIsRegistered() {
    StepOptions<String> options = Retry.upTo(1).thenFail().withUndo((_, _) -> effect("undo"));
    start((in, flow) -> flow.child(trials, "ada", in, options).get());
    await(Phase.STUCK, REJECTION);
    otherTypes.add(trials.actors());
    crashAndRestart();
    advanceUntil("the parent has ended", () -> job().status().phase().isEnded());
    assertEquals("in", job().result(LONG));
    assertEquals(List.of(), effects);
  }

  @Test
  @Tag("WF-48")
  void jobStartsAWorkflowThatOnlyItsServiceHasRegistered() {
    job("first").start("in");
    close();
    try (var nightly = ActorSystem.create("nightly", s -> s.withStore(stores.get()))) {
      type.on(nightly, "1").start("in");
    }
    job().deliver("end", new Note("done"));
    assertEquals("done", job().result(LONG));
  }

  @Test
  @Tag("WF-48")
  void storeInMemoryNeedsNoRegistration() {
    try (var test = ActorSystem.create("test", s -> s.withStore(new MemoryStore()))) {
      assertEquals("in", trials.on(test, "ada").start("in").result(LONG));
    }
  }
}
