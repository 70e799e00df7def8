package dev.talma.workflow.internal.run;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.run.Replay.MismatchException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReplayTest {
  private static final Call PAY = new Call(Kind.STEP, "pay");
  private static final Call SHIP = new Call(Kind.STEP, "ship");
  private static final Entry PAID = new Entry(PAY, Encoded.plain(1));
  private static final Entry SHIPPED = new Entry(SHIP, Encoded.plain(2));

  private static Replay replay(Entry... journal) {
    return new Replay("order", key -> key, List.of(journal), Optional.empty());
  }

  /// Makes a call. {@return its idempotency key}
  private static String keyOfNext(Replay replay, Call call) {
    String announced = replay.nextKeyOf(call);
    Optional<Encoded> _ = replay.next(call);
    assertEquals(announced, replay.keyOf(call));
    return announced;
  }

  @Test
  void callsGetStoredResultsInOrderAndThenNone() {
    Replay replay = replay(PAID, SHIPPED);
    assertEquals(Optional.of(PAID.value()), replay.next(PAY));
    assertFalse(replay.isAtEnd());
    assertEquals(Optional.of(SHIPPED.value()), replay.next(SHIP));
    assertTrue(replay.isAtEnd());
    assertEquals(Optional.empty(), replay.next(PAY));
    assertEquals(3, replay.made());
  }

  @Test
  void inputMessagesAndNotesAreNoCalls() {
    Entry note = Entry.note(Encoded.PIVOT, "pay");
    Replay replay =
        replay(
            new Entry(new Call(Kind.INPUT, ""), Encoded.NOTHING),
            Entry.ofMessage("Approved", "1", Encoded.NOTHING),
            PAID,
            note.at(Instant.EPOCH));
    assertEquals(Optional.of(PAID.value()), replay.next(PAY));
    assertTrue(replay.isAtEnd());
    assertTrue(replay.hasPivot("pay"));
    assertFalse(replay.hasPivot("ship"));
  }

  @Test
  void otherNameOrKindIsMismatchAndConsumesNothing() {
    Replay replay = replay(PAID);
    String message = assertThrows(MismatchException.class, () -> replay.next(SHIP)).getMessage();
    assertTrue(message.contains("the step \"pay\" where the code has the step \"ship\""), message);
    assertThrows(MismatchException.class, () -> replay.next(new Call(Kind.ASK, "pay")));
    assertEquals(0, replay.made());
    assertTrue(replay.isNext(PAY));
  }

  @Test
  void functionMustNotEndBeforeItsJournal() {
    assertThrows(MismatchException.class, replay(PAID)::requireEnd);
    assertDoesNotThrow(replay()::requireEnd);
  }

  @Test
  void pendingCallMustComeAfterJournalAndIsTakenOnce() {
    Call join = new Call(Kind.JOIN, "quotes");
    var pending = Optional.of(Pending.of(join, "key", Instant.EPOCH, Optional.empty()));
    Replay replay = new Replay("order", key -> key, List.of(PAID), pending);
    assertEquals(Optional.of(PAID.value()), replay.next(PAY));
    assertThrows(MismatchException.class, replay::requireEnd);
    assertThrows(MismatchException.class, () -> replay.next(new Call(Kind.AWAIT, "quotes")));
    assertEquals(Optional.empty(), replay.next(join));
    assertEquals(pending, replay.takePending());
    assertEquals(Optional.empty(), replay.takePending());
    assertTrue(replay.isAtEnd());
  }

  @Test
  void skipPassesOnlyNextCall() {
    Replay replay = replay(PAID, SHIPPED);
    replay.skip(SHIP);
    assertTrue(replay.isNext(PAY));
    replay.skip(PAY);
    assertTrue(replay.isNext(SHIP));
  }

  @Test
  void onlyStoredExceptionIsEnding() {
    assertFalse(replay(PAID).hasEnding());
    assertTrue(
        replay(PAID, new Entry(Call.ending(WorkflowStatus.Phase.FAILED), Encoded.NOTHING))
            .hasEnding());
  }

  /// Other systems keep these keys, so a new release must compute the same ones.
  @Test
  void keyHasFixedValue() {
    assertEquals("36dd1d9b-d5bd-351c-9e8d-e11cadc022fc", keyOfNext(replay(), PAY));
  }

  @Test
  void keyDependsOnOccurrenceButNotOnOtherCalls() {
    String first = keyOfNext(replay(PAID), PAY);
    Replay withNewStep = replay();
    assertNotEquals(first, keyOfNext(withNewStep, SHIP));
    assertEquals(first, keyOfNext(withNewStep, PAY));
    assertNotEquals(first, keyOfNext(withNewStep, PAY));
  }

  @Test
  void restartedRunUsesReplacedKeysAndKnowsWhichItHasReached() {
    var keys = Map.of(Call.key("order", PAY, 1), "replaced");
    var replay =
        new Replay("order", key -> keys.getOrDefault(key, key), List.of(), Optional.empty());
    assertEquals(List.of(), replay.usedKeys().toList());
    assertEquals("replaced", keyOfNext(replay, PAY));
    assertEquals(Call.key("order", PAY, 2), keyOfNext(replay, PAY));
    assertEquals(List.of("replaced", Call.key("order", PAY, 2)), replay.usedKeys().toList());
  }
}
