package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Context;
import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("eachStore")
class LivesTest extends ActorCallsTestBase {
  private void ride(Context<Event> ctx) {
    type.start(ctx, "1", "Mill Lane", Ended::new);
  }

  private void finish(String name) {
    awaitDelivery();
    job(name).deliver("end", new Note("arrived"));
    assertEquals("arrived", job(name).result(LONG));
    awaitDelivery(name);
  }

  private void expire() {
    awaitDelivery();
    close();
    time.advance(EXPIRY.plus(Duration.ofHours(1)));
  }

  private void assertParkedWithoutOutcome() {
    assertContains("before an erasure, an expiry or deleteState", awaitOneParked().error());
    awaitDelivery("1");
    assertEquals(List.of("1 DONE"), outcomes);
  }

  @Test
  @Tag("WF-44")
  void outcomeDoesNotStoreAnErasedActorAgain() {
    inActor(this::ride);
    assertTrue(system().erase(riders, "ada"));
    crashAndRestart();
    finish("1");
    assertEquals(List.of(), outcomes);
    assertEquals(List.of(), system().names(riders, "", 9));
    assertNothingParked();
  }

  @Test
  @Tag("WF-44")
  void outcomeWhoseCommitFollowsTheErasureDoesNotStoreTheActorAgain() {
    inActor(this::ride);
    awaitDelivery();
    Gate gate = Gate.closed("the outcome", PATIENCE);
    BEFORE_OUTCOME.set(gate);
    var end = CompletableFuture.runAsync(() -> job().deliver("end", new Note("arrived")));
    gate.awaitArrivals(1);
    assertTrue(system().erase(riders, "ada"));
    gate.open();
    end.join();
    assertEquals("arrived", job().result(LONG));
    awaitDelivery("1");
    assertEquals(List.of(), outcomes);
    assertEquals(List.of(), system().names(riders, "", 9));
  }

  @Test
  @Tag("WF-44")
  void nextOwnerOfAnErasedNameGetsOnlyItsOwnOutcome() {
    inActor(this::ride);
    inActor(false, Context::deleteState);
    boolean _ = system().erase(riders, "ada");
    inActor(ctx -> type.start(ctx, "2", "High Street", Ended::new));
    finish("1");
    finish("2");
    assertEquals(List.of("2 DONE"), outcomes);
  }

  @Test
  @Tag("WF-44")
  void workflowThatStartsOverSendsAnErasedActorNoOutcome() {
    inActor(this::ride);
    awaitDelivery();
    job().cancel(LONG);
    awaitDelivery("1");
    assertTrue(system().erase(riders, "ada"));
    job().startOver("2", true);
    finish("2");
    assertEquals(List.of("1 CANCELLED"), outcomes);
  }

  @Test
  @Tag("WF-44")
  void outcomeArrivesAfterDeleteStateAndAfterAnExpiry() {
    inActor(this::ride);
    inActor(false, Context::deleteState);
    finish("1");
    inActor(ctx -> type.start(ctx, "2", "High Street", Ended::new));
    expire();
    finish("2");
    assertEquals(List.of("1 DONE", "2 DONE"), outcomes);
  }

  @Test
  @Tag("WF-44")
  void startAfterAnErasureIsParked() {
    inActor(this::ride);
    finish("1");
    assertTrue(system().erase(riders, "ada"));
    inActor(this::ride);
    assertParkedWithoutOutcome();
  }

  @Test
  @Tag("WF-44")
  void startAfterAnExpiryIsParkedAlthoughTheActorWasLoadedInBetween() {
    inActor(this::ride);
    finish("1");
    expire();
    inActor(_ -> {});
    crashAndRestart();
    inActor(this::ride);
    assertParkedWithoutOutcome();
  }

  /// An order that treats a failure as a reason to refund would refund its parcel.
  @Test
  @Tag("WF-44")
  void startWithAnotherInputAfterDeleteStateGetsNoFailure() {
    inActor(this::ride);
    finish("1");
    crashAndRestart();
    inActor(false, Context::deleteState);
    inActor(_ -> {});
    crashAndRestart();
    inActor(ctx -> type.start(ctx, "1", "High Street", Ended::new));
    assertParkedWithoutOutcome();
  }

  @Test
  @Tag("WF-44")
  void secondOrderOfACartIsParkedAlthoughItWantsNoOutcome() {
    for (int order = 0; order < 2; order++) {
      inActor(_ -> {});
      inActor(
          false,
          ctx -> {
            type.start(ctx, "1", "tea");
            ctx.deleteState();
          });
    }
    assertContains("tea", awaitOneParked().message());
  }

  @Test
  @Tag("WF-44")
  void secondOrderIsParkedAlthoughNoStartHasChangedTheInitialState() {
    inActor(false, this::ride);
    finish("1");
    inActor(false, Context::deleteState);
    inActor(false, this::ride);
    assertParkedWithoutOutcome();
  }

  @Test
  @Tag("WF-44")
  void repeatedStartInOneLifeIsIgnoredAlsoAfterARestart() {
    inActor(this::ride);
    inActor(this::ride);
    finish("1");
    crashAndRestart();
    inActor(this::ride);
    awaitDelivery("1");
    assertEquals(List.of("1 DONE"), outcomes);
    assertNothingParked();
  }

  @Test
  @Tag("WF-44")
  void actorWithItsInitialStateRepeatsItsStartUntilItIsErased() {
    inActor(false, this::ride);
    finish("1");
    crashAndRestart();
    inActor(false, this::ride);
    inActor(this::ride); // its first state begins no other life
    awaitDelivery("1");
    assertNothingParked();
    assertTrue(system().erase(riders, "ada"));
    inActor(false, this::ride);
    assertParkedWithoutOutcome();
  }

  @Test
  @Tag("WF-44")
  void actorJoinsAWorkflowThatAnotherCallerHasStarted() {
    job().start("Mill Lane");
    inActor(this::ride);
    finish("1");
    assertEquals(List.of("1 DONE"), outcomes);
  }

  @Test
  @Tag("WF-44")
  void nextLifeUsesTheNameAgainAfterItsRetention() {
    type = type.withRetention(Duration.ofDays(1));
    inActor(this::ride);
    finish("1");
    expire();
    inActor(this::ride);
    finish("1");
    assertEquals(List.of("1 DONE", "1 DONE"), outcomes);
    assertNothingParked();
  }

  @Test
  @Tag("DA-23")
  void openWorkflowIsErasedOnlyAfterItsUndos() {
    start((_, flow) -> {
      flow.run("charge", _ -> effect("charge"), StepOptions.undo((_, _) -> effect("refund")));
      return flow.receive(Note.class).text();
    });
    await(Phase.WAITING, "Note");
    assertContains(
        "job:1 was not erased, because it is open",
        assertThrows(IllegalStateException.class, () -> system().erase(type.actors(), "1")));
    Intervention forced = Intervention.erase(new ActorId("job", "1"), "test").withOverride();
    assertContains("it is open", forced.attempt(system()));
    job().cancel(LONG);
    assertTrue(system().erase(type.actors(), "1"));
    assertEquals(List.of("charge", "refund"), effects);
  }

  @Test
  @Tag("DA-23")
  void abandonedWorkflowIsErasedAndItsStarterHearsOfItsEnd() {
    inActor(this::ride);
    awaitDelivery();
    job().abandon();
    assertTrue(system().erase(type.actors(), "1"));
    assertFalse(system().erase(type.actors(), "1"));
    Await.untilPasses(PATIENCE, () -> assertEquals(List.of("1 ABANDONED"), outcomes));
  }
}
