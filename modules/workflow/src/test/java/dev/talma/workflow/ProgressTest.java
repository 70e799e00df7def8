package dev.talma.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActorId;
import dev.talma.workflow.Progress.Restarts;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProgressTest {
  private static final Progress RUNNING =
      Progress.of("order", Map.of("traceparent", "1"), Phase.RUNNING);
  private static final WorkflowStatus WAITING = WorkflowStatus.of(Phase.WAITING, "the sleep");
  private static final Optional<Pending> SLEEP =
      Optional.of(
          Pending.of(new Call(Call.Kind.SLEEP, "night"), "key", Instant.EPOCH, Optional.empty()));
  private static final List<Recipient> PARENTS =
      List.of(new Recipient.Parent(new ActorId("batch", "1"), "key"));
  private static final Frontier FRONTIER = Frontier.implied(4, false);
  private static final Progress FULL =
      new Progress(
          "order",
          RUNNING.trace(),
          WAITING,
          SLEEP,
          true,
          new Restarts(2, 4),
          PARENTS,
          Optional.empty(),
          Optional.of(FRONTIER));

  @Test
  void eachChangeKeepsOtherComponents() {
    List<UnaryOperator<Progress>> changes =
        List.of(
            it -> it.with(WAITING),
            it -> it.withPending(SLEEP),
            Progress::cancelled,
            it -> it.with(new Restarts(2, 4)),
            it -> it.with(PARENTS),
            it -> it.with(FRONTIER));
    Progress changed = RUNNING;
    for (UnaryOperator<Progress> change : changes) {
      assertEquals(FULL, change.apply(FULL));
      changed = change.apply(changed);
    }
    assertEquals(FULL, changed);
  }

  @Test
  void endKeepsOnlyOutcomeCancellationAndRecipients() {
    End end = new End(WorkflowStatus.of(Phase.DONE, ""), Optional.of(Encoded.plain(7)));
    Progress ended = FULL.ended(end);
    assertEquals(
        new Progress(
            "order",
            Map.of(),
            end.status(),
            Optional.empty(),
            true,
            Restarts.NONE,
            PARENTS,
            end.result(),
            Optional.empty()),
        ended);
    assertEquals(end, ended.end());
  }

  @Test
  void workflowIsOpenFromStartToEndAlsoWhileStuck() {
    assertFalse(Progress.NONE.isOpen());
    assertTrue(RUNNING.isOpen());
    assertTrue(RUNNING.with(WorkflowStatus.of(Phase.STUCK, "a bug")).isOpen());
    assertFalse(RUNNING.ended(End.CANCELLED_IN_QUEUE).isOpen());
  }

  @Test
  void queueAndBackoffDifferFromOtherStatusesOfTheirPhases() {
    assertTrue(RUNNING.with(Progress.QUEUED).isQueued());
    assertFalse(RUNNING.isQueued());
    assertTrue(
        RUNNING
            .with(WorkflowStatus.of(Phase.WAITING, Progress.BACKING_OFF + "4 crashes"))
            .isBackingOff());
    assertFalse(RUNNING.with(WAITING).isBackingOff());
  }

  @Test
  void delayDoublesFromFourthRunWithoutProgressUpToLimit() {
    assertEquals(
        List.of(0L, 0L, 0L, 2L, 4L, 8L, 16L, 32L, 64L, 128L, 256L, 256L),
        Stream.iterate(Restarts.NONE.next(5), it -> it.next(5))
            .limit(12)
            .map(it -> it.delay().toSeconds())
            .toList());
  }

  @Test
  void longerJournalResetsCountOfRestarts() {
    assertEquals(new Restarts(1, 6), new Restarts(9, 5).next(6));
  }

  @Test
  void frontierCountsOnlyAtItsPlace() {
    Progress notBegun = RUNNING.with(FRONTIER.with(Frontier.Next.NOT_BEGUN));
    assertTrue(notBegun.saysNotBegun(4));
    assertFalse(notBegun.saysNotBegun(5));
    assertFalse(RUNNING.with(FRONTIER).saysNotBegun(4));
    assertFalse(RUNNING.saysNotBegun(0));
  }

  @Test
  void emptyExtrasAreNotStored() {
    Extras extras =
        Extras.NONE.withTicket(
            Optional.of(new Permit.Queue("ticket", new Permit.Wanted("limit", 0))));
    assertEquals(Optional.of(extras), FULL.with(extras).extras());
    assertEquals(FULL, FULL.with(extras).with(Extras.NONE));
  }
}
