package dev.talma.workflows.repairs;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.admin.Operation;
import dev.talma.admin.Operation.Verb;
import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.testkit.Await;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflows.ForkTestBase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// What a fork keeps and repeats. [ForkBarriersTest] has what it cannot go back over.
@ParameterizedClass
@MethodSource("setups")
class ForkTest extends ForkTestBase {
  private void startStuckOrder() {
    down.add("ship");
    start(this::order);
    await(Phase.STUCK, "ship is down");
  }

  @Test
  @Tag("WF-27")
  void forkRepeatsTheLaterStepsWithTheirKeys() {
    startStuckOrder();
    crashAndRestart();
    down.clear();
    assertEquals("ship", fork("1", "2", "#5").result(LONG));
    assertEquals("ship", fork("1", "2", "#5").result(LONG));
    assertEquals(List.of("quote", "charge", "address", "ship", "address", "ship"), effects);
    assertKeys(List.of(1, 1), "address", "ship");
    await(Phase.ABANDONED, "job:2");
    assertNoFork("1", "ship", "has taken its place");
  }

  @Test
  @Tag("WF-27")
  void wrongRequestsChangeNothing() {
    startStuckOrder();
    await(job("taken").start("in"), Phase.STUCK, "down");
    assertContains(
        "with an override",
        assertThrows(IllegalStateException.class, () -> job().fork("no", "ship")));
    for (String step : List.of("shop", "#0", "#1", "#2", "#7", "")) {
      assertNoFork("1", step, "it has no step");
    }
    assertNoFork("none", "ship", "no such workflow");
    assertContains(
        "is taken", assertThrows(IllegalStateException.class, () -> fork("1", "taken", "ship")));
    assertContains(
        "another name", assertThrows(IllegalStateException.class, () -> fork("1", "1", "ship")));
    await(Phase.STUCK, "ship is down");
  }

  @Test
  @Tag("WF-27")
  void requestsThatOnlyEarlierToolsMakeAreRejected() {
    startStuckOrder();
    for (Intervention each :
        List.of(
            Verb.RESTART.of("job", "old tool", "1"),
            Verb.OVERRIDE.of("job", "old tool", "1", "", "", "", "", "false"),
            Verb.OVERRIDE.of("job", "old tool", "1", "2", "ship", "", "", "true"),
            Verb.OVERRIDE.of("job", "old tool", "1", "2", "ship", "address,", "", "false"),
            Verb.RERUN.of("job", "old tool", "1", "2", "ship", "", "address,", "false"))) {
      assertEquals(Optional.of(Operation.NO_RESTART), each.attempt(system()), each::toString);
    }
    Intervention fork = Intervention.fork(new ActorId("job", "1"), "2", "ship", "ada");
    assertContains("with an override", fork.attempt(system()));
    assertEquals(
        Verb.OVERRIDE.of("job", "ada", "1", "2", "ship", "", "", "false"), fork.withOverride());
    assertTrue(fork.withOverride().carryOut(system()));
  }

  @Test
  @Tag("WF-27")
  void cancelledForkRefundsTheChargeOfItsOrigin() {
    startStuckOrder();
    await(fork("1", "2", "address"), Phase.STUCK, "ship is down");
    effects.clear();
    assertEquals(Cancellation.CANCELLED, job("2").cancel(LONG));
    assertEquals(List.of("refund"), effects);
  }

  @Test
  @Tag("WF-27")
  void stepThatWasRejectedAfterThePivotGetsANewKeyInEachFork() {
    rejecting.add("ship");
    start((_, flow) -> {
      charge(flow);
      flow.pivot("paid");
      return use(flow, "ship");
    });
    await(Phase.STUCK, "ship says no");
    await(fork("1", "2", "ship"), Phase.STUCK, "ship says no");
    crashAndRestart();
    await(job("2"), Phase.STUCK, "ship says no");
    rejecting.clear();
    assertEquals("ship", fork("2", "3", "ship").result(LONG));
    assertKeys(List.of(1, 3), "charge", "ship");
  }

  @Test
  @Tag("WF-27")
  void failedWorkflowWhoseOnlyUndoBelongsToARejectedStepCanBeForked() {
    rejecting.add("charge");
    start(this::order);
    await(Phase.FAILED, "charge says no");
    rejecting.clear();
    assertEquals("ship", fork("1", "2", "quote").result(LONG));
    assertKeys(List.of(1, 2), "quote", "charge");
  }

  @Test
  @Tag("WF-27")
  void rejectionKeepsTheKeyThatAnOriginHasUsedWithoutAnAnswer() {
    down.add("ship");
    start((_, flow) -> use(flow, "ship"));
    await(Phase.STUCK, "ship is down");
    down.clear();
    rejecting.add("ship");
    await(fork("1", "2", "ship"), Phase.FAILED, "ship says no");
    rejecting.clear();
    assertEquals("ship", fork("2", "3", "ship").result(LONG));
    assertKeys(List.of(1), "ship");
  }

  @Test
  void doneWorkflowRepeatsItsLastStep() {
    assertEquals("ship", start(this::order).result(LONG));
    assertEquals("ship", fork("1", "2", "ship").result(LONG));
    assertEquals(List.of("quote", "charge", "address", "ship", "ship"), effects);
  }

  @Test
  void forkTakesTheTimeAgainAndKeepsTheMessages() {
    start(
            (_, flow) -> {
              Instant now = flow.now();
              flow.sleep("rest", Duration.ofHours(1));
              return now + flow.receive(Note.class).text();
            })
        .deliver("1", new Note("!"));
    pass(await(Phase.WAITING, "rest"));
    await(Phase.DONE, "");
    Instant later = time.now();
    pass(await(fork("1", "2", "now"), Phase.WAITING, "rest"));
    assertEquals(later + "!", job("2").result(LONG));
  }

  @Test
  void stepWhoseKeyIsTooOldGetsItsEarlierResultWithoutAnAttempt() {
    start((_, flow) ->
        use(flow, "register", StepOptions.retry(ONCE).withKeyLife(Duration.ofDays(1)))
            + flow.receive(Note.class).text());
    await(Phase.WAITING, "Note");
    time.advance(Duration.ofDays(2));
    fork("1", "2", "register").deliver("1", new Note("ed"));
    assertEquals("registered", job("2").result(LONG));
    assertEquals(List.of("register"), effects);
  }

  @Test
  void forkSeesTheNameAndTheChangesOfItsOrigin() {
    down.add("ship");
    start((_, flow) -> use(flow, "address") + use(flow, "ship"));
    await(Phase.STUCK, "ship is down");
    down.clear();
    code =
        (_, flow) ->
            flow.changed("new carrier")
                ? use(flow, "second parcel")
                : use(flow, "address") + use(flow, "ship") + flow.name() + flow.changed("later");
    assertEquals("addressship1true", fork("1", "2", "address").result(LONG));
  }

  @Test
  void startingOverNamesTheStepsThatAFailedForkHasNotReached() {
    start((_, flow) -> use(flow, "mail") + flow.receive(Note.class));
    await(Phase.WAITING, "Note");
    code =
        (_, _) -> {
          throw new WorkflowFailedException("sold out");
        };
    await(fork("1", "2", "mail"), Phase.FAILED, "sold out");
    assertContains(
        "the steps of job:1 that its fork has not reached",
        assertThrows(IllegalStateException.class, () -> job("2").startOver("3", false)));
  }

  @Test
  void parentGetsTheResultOfTheForkOfItsOpenChild() {
    down.add("ship");
    start((input, flow) ->
        input.equals("in") ? child(flow, type, "child", "part").get() : order(input, flow));
    await(job("child"), Phase.STUCK, "ship is down");
    await(Phase.WAITING, "child");
    down.clear();
    fork("child", "again", "ship");
    assertEquals("ship", job().result(LONG));
    assertEquals(List.of("quote", "charge", "address", "ship", "ship"), effects);
    await(job("child"), Phase.ABANDONED, "job:again");
    assertKeys(List.of(1), "ship");
  }

  @Test
  void forkWaitsForTheOpenChildOfItsOrigin() {
    start((input, flow) -> {
      if (!input.equals("in")) {
        return charge(flow) + flow.receive(Note.class).text();
      }
      var child = child(flow, type, "child", "part");
      return use(flow, "address") + child.get();
    });
    await(job("child"), Phase.WAITING, "Note");
    await(Phase.WAITING, "child");
    await(fork("1", "2", "address"), Phase.WAITING, "child");
    job("child").deliver("1", new Note("d"));
    assertEquals("addresscharged", job("2").result(LONG));
  }

  @Test
  void forkKeepsTheEndsOfParallelSteps() {
    start((_, flow) -> {
      var quote = flow.async("quote", String.class, key -> call("quote", key));
      use(flow, "address");
      return quote.get() + flow.receive(Note.class).text();
    });
    await(Phase.WAITING, "Note");
    effects.clear();
    fork("1", "2", "address").deliver("1", new Note("d"));
    assertEquals("quoted", job("2").result(LONG));
    assertEquals(List.of("address"), effects);
  }

  @Test
  void callerThatWaitsForTheResultFollowsTheForks() {
    startStuckOrder();
    var first = job();
    var result = new FutureTask<>(() -> first.result(LONG));
    Thread caller = Thread.startVirtualThread(result);
    Await.until("the caller waits", PATIENCE, () -> caller.getState().name().endsWith("WAITING"));
    await(fork("1", "2", "ship"), Phase.STUCK, "ship is down");
    down.clear();
    fork("2", "3", "ship");
    assertEquals("ship", assertDoesNotThrow(() -> result.get()));
    assertEquals("ship", first.result(LONG));
  }

  @Test
  void messagesAndCancellationFollowTheFork() {
    start((input, flow) ->
        input.equals("in")
            ? child(flow, type, "child", "part").get()
            : flow.receive(Note.class).text() + flow.receive(Approved.class));
    await(job("child"), Phase.WAITING, "Note");
    var fork = fork("child", "again", "Note");
    job("child").deliver("1", new Note("for the fork"));
    await(fork, Phase.WAITING, "Approved");
    job().cancel();
    await(fork, Phase.CANCELLED, "");
  }
}
