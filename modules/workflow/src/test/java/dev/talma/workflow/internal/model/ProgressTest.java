package dev.talma.workflow.internal.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActorId;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.internal.model.Progress.Restarts;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProgressTest {
  private static final Progress RUNNING =
      Progress.of("order", Map.of("traceparent", "1"), new ExecutionState.Running());
  private static final WorkflowStatus WAITING =
      new WorkflowStatus(Phase.WAITING, "the sleep", Optional.empty());
  private static final Optional<Pending> SLEEP =
      Optional.of(
          Pending.of(new Call(Call.Kind.SLEEP, "night"), "key", Instant.EPOCH, Optional.empty()));
  private static final List<Recipient> PARENTS =
      List.of(new Recipient.Parent(new ActorId("batch", "1"), "key"));
  private static final Frontier FRONTIER = Frontier.implied(4, false);
  private static final Extras EXTRAS = Extras.NONE.withChild(Optional.of("trip:1"));
  private static final Ties TIES = Ties.NONE.withHolders(Map.of("id", "batch:1"));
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
          Optional.of(FRONTIER),
          Optional.of(EXTRAS),
          Optional.empty(),
          Optional.of("Cg=="),
          Optional.of(TIES),
          Optional.empty(),
          Optional.of(new SignalCallers(2, List.of())));

  @Test
  void eachChangeKeepsOtherComponents() {
    List<UnaryOperator<Progress>> changes =
        List.of(
            it -> it.with(WAITING),
            it -> it.withPending(SLEEP),
            Progress::cancelled,
            it -> it.with(new Restarts(2, 4)),
            it -> it.with(PARENTS),
            it -> it.with(EXTRAS),
            it -> it.with(TIES),
            it -> it.with(new SignalCallers(2, List.of())),
            it -> it.withTiedUndos(List.of(1, 3)),
            it -> it.with(FRONTIER));
    Progress changed = RUNNING;
    for (UnaryOperator<Progress> change : changes) {
      assertEquals(FULL, change.apply(FULL));
      changed = change.apply(changed);
    }
    assertEquals(FULL, changed);
  }

  @Test
  void endKeepsOnlyWhatCallersAndRerunsNeed() {
    End end =
        new End(
            new WorkflowStatus(Phase.DONE, "", Optional.empty()), Optional.of(Encoded.plain(7)));
    Progress ended = FULL.endedAs(end, Instant.EPOCH);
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
            Optional.empty(),
            Optional.empty(),
            Optional.of(Instant.EPOCH),
            FULL.tied(),
            Optional.of(TIES),
            Optional.empty(),
            FULL.callers()),
        ended);
    assertEquals(end, ended.end());
  }

  @Test
  void workflowIsOpenFromStartToEndAlsoWhileStuck() {
    assertFalse(Progress.NONE.isOpen());
    assertTrue(RUNNING.isOpen());
    assertTrue(RUNNING.with(new ExecutionState.Stuck("a bug", Optional.empty()).status()).isOpen());
    assertFalse(RUNNING.endedAs(End.CANCELLED_IN_QUEUE, Instant.EPOCH).isOpen());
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
    assertEquals(Optional.empty(), FULL.with(Extras.NONE).extras());
  }
}
