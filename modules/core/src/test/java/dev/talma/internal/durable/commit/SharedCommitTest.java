package dev.talma.internal.durable.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The deletion of a delivered message waits for a commit that it can share.
class SharedCommitTest {
  private final CommitStateMachine state = new CommitStateMachine(true);

  @BeforeEach
  void confirmMessage() {
    assertEquals(List.of(), state.on(new CommitMachineEvent.Loaded(null)));
    var deletion = new UnitOfWork();
    deletion.confirmed.add(7L);
    assertEquals(
        List.of(new CommitMachineCommand.StartTimer()),
        state.on(new CommitMachineEvent.UnitOfWorkEnded(deletion, true)));
  }

  @Test
  void deletionSharesTheCommitOfTheNextUnitOfWork() {
    var next = new UnitOfWork();
    next.state = "paid";
    UnitOfWork batch = writtenAfter(new CommitMachineEvent.UnitOfWorkEnded(next, false));

    assertEquals(List.of(7L), batch.confirmed);
    assertEquals("paid", batch.state);
    assertEquals(List.of(), state.on(new CommitMachineEvent.TimerFired()));
  }

  @Test
  void deletionGetsItsOwnCommitIfNoUnitOfWorkFollows() {
    assertEquals(List.of(7L), writtenAfter(new CommitMachineEvent.TimerFired()).confirmed);
  }

  private UnitOfWork writtenAfter(CommitMachineEvent event) {
    List<CommitMachineCommand> commands = state.on(event);
    assertEquals(1, commands.size(), commands::toString);
    return assertInstanceOf(CommitMachineCommand.Write.class, commands.getFirst()).batch();
  }
}
