package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.testkit.Gate;
import dev.talma.workflow.NotDeliveredException;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.sqlite.SQLiteDataSource;

/// What other services and their callers need of a workflow.
@ParameterizedClass
@MethodSource("oneSetup")
@Tag("WF-31")
class ServicesTest extends WorkflowTestBase {
  private static final ScopedValue<String> TENANT = ScopedValue.newInstance();
  private static final StepOptions<Object> ONE_DAY =
      StepOptions.retry(Retry.upTo(1)).withKeyLife(Duration.ofDays(1));

  private void payOut(String key) throws IOException {
    throw new IOException(effect("payout") + key);
  }

  @Test
  void stepAfterAPivotWaitsForHelpBeforeItsKeyIsForgotten() {
    start((_, flow) -> {
      flow.pivot("approved");
      flow.run("transfer", this::payOut, ONE_DAY);
      return "paid";
    });
    await(Phase.STUCK, "keeps failing");
    time.advance(Duration.ofDays(1).minusMinutes(1));
    await(Phase.STUCK, "a second effect");
    assertEquals(List.of("payout"), effects);
    job().retry();
    awaitEffects("payout", "payout");
  }

  @Test
  void keyOfAnAttemptThatACrashHasHiddenGetsOldToo() {
    Gate gate = Gate.closed("transfer", PATIENCE);
    start((_, flow) -> {
      flow.run(
          "transfer",
          _ -> {
            effect("payout");
            gate.pass();
          },
          ONE_DAY);
      return "paid";
    });
    gate.awaitArrival();
    crash();
    gate.open();
    time.advance(Duration.ofDays(2));
    await(Phase.STUCK, "a second effect");
    assertEquals(List.of("payout"), effects);
  }

  @Test
  void nextAttemptWaitsAsLongAsTheFailureAsks() {
    Duration hour = Duration.ofHours(1);
    start((_, flow) -> {
      flow.run(
          "transfer",
          this::payOut,
          StepOptions.retry(Retry.standard()).withRetryAfter(_ -> Optional.of(hour)));
      return "paid";
    });
    assertEquals(Optional.of(time.now().plus(hour)), await(Phase.WAITING, "next attempt").until());
  }

  @Test
  void transactionThatReturnsNullUndoesNothing() {
    var source = new SQLiteDataSource();
    source.setUrl("jdbc:sqlite:" + folder.resolve("own.db"));
    start((_, flow) -> {
      flow.undo("refund", _ -> effect("refund"));
      return flow.transaction("book", String.class, Retry.upTo(1), source, _ -> null);
    });
    await(Phase.STUCK, "has returned null");
    assertEquals(List.of(), effects);
  }

  @Test
  void refusedMessageSaysWhy() {
    Supplier<NotDeliveredException.Reason> reason =
        () ->
            assertThrows(NotDeliveredException.class, () -> job().deliver("1", new Note("paid")))
                .reason();
    assertEquals(NotDeliveredException.Reason.NOT_STARTED, reason.get());
    job().start("in").result(LONG);
    assertEquals(NotDeliveredException.Reason.TOO_LATE, reason.get());
  }

  @Test
  void wrapperIsAroundStepsParallelStepsAndUndos() {
    type = type.withWrapper((input, code) -> ScopedValue.where(TENANT, input).run(code));
    start((_, flow) -> {
      flow.run(
          "charge",
          _ -> effect("charge " + TENANT.get()),
          StepOptions.undo((_, _) -> effect("refund " + TENANT.get())));
      flow.async("reserve", String.class, _ -> effect("reserve " + TENANT.get())).get();
      throw new WorkflowFailedException("sold out");
    });
    await(Phase.FAILED, "sold out");
    assertEquals(List.of("charge in", "reserve in", "refund in"), effects);
  }

  @Test
  void wrapperThatRunsNothingLeavesTheWorkflowStuck() {
    type = type.withWrapper((_, _) -> {});
    job().start("in");
    await(Phase.STUCK, "must run the code");
  }
}
