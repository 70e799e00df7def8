package dev.talma.cluster.internal.link;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.internal.transport.NetworkSettings.Room;
import dev.talma.remote.RoomClaim;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ST-24")
class StreamFairShareQueueTest {
  private static final Room ROOM = new Room(100, 1_000);

  private long usedBytes = 1_000;
  private long now;
  private boolean isBusy;
  private final StreamFairShareQueue queue =
      new StreamFairShareQueue(
          (frames, bytes) -> ROOM.fits(usedBytes == 0 ? 0 : 1, usedBytes, frames, bytes),
          ROOM.bytes(),
          () -> now);

  private RoomClaim waitingFor(int bytes) {
    RoomClaim claim = queue.newClaim(true, () -> false);
    assertFalse(claim.request(bytes, false));
    return claim;
  }

  @Test
  void freeRoomIsReservedForTheClaimsThatCameFirst() {
    RoomClaim first = waitingFor(100);
    RoomClaim second = waitingFor(100);
    RoomClaim third = waitingFor(100);
    usedBytes = 800;

    assertFalse(third.request(100, false));
    assertTrue(second.request(100, false));
    usedBytes += 100;
    second.release();
    assertFalse(second.request(100, false));
    assertTrue(first.request(100, false));
    usedBytes += 100;
    first.release();

    usedBytes = 900;
    assertFalse(second.request(100, false));
    assertTrue(third.request(100, false));
  }

  @Test
  void smallEventDoesNotLookAtEachLargeOneThatWaits() {
    var looks = new AtomicInteger();
    var crowded =
        new StreamFairShareQueue(
            (_, bytes) -> looks.incrementAndGet() > 0 && bytes < 100_000, 1_000_000, () -> now);
    for (int i = 0; i < 1_000; i++) {
      assertFalse(crowded.newClaim(true, () -> false).request(200_000 - i, false));
    }
    looks.set(0);
    assertTrue(crowded.newClaim(true, () -> false).request(100, false));
    assertTrue(looks.get() < 10, looks + " looks");
  }

  @Test
  void newClaimGetsTheRoomThatIsNotReserved() {
    RoomClaim _ = waitingFor(100);
    usedBytes = 800;
    assertTrue(queue.newClaim(true, () -> false).request(100, false));
  }

  @Test
  void claimThatDoesNotQueueGetsAnyFreeRoom() {
    RoomClaim first = waitingFor(100);
    RoomClaim lossless = queue.newClaim(false, () -> false);
    assertFalse(lossless.request(100, false));
    usedBytes = 900;

    assertTrue(first.request(100, false));
    assertTrue(lossless.request(100, false));
  }

  @Test
  void smallEventsOvertakeALargerOneByLessThanItsSize() {
    RoomClaim board = waitingFor(400);
    RoomClaim ticks = queue.newClaim(true, () -> false);
    usedBytes = 800;
    for (int i = 0; i < 3; i++) {
      assertTrue(ticks.request(100, false));
      ticks.release();
    }
    assertFalse(ticks.request(100, false));

    usedBytes = 600;
    assertFalse(ticks.request(100, false));
    assertTrue(board.request(400, false));
  }

  /// Lets a claim wait until it has held up a smaller event for the longest time. 200 bytes are free.
  private RoomClaim overdue(int bytes) {
    usedBytes = 800;
    RoomClaim board = waitingFor(bytes);
    RoomClaim ticks = queue.newClaim(true, () -> false);
    for (int overtaken = 100; overtaken < bytes; overtaken += 100) {
      assertTrue(ticks.request(100, false));
      ticks.release();
    }
    assertFalse(ticks.request(100, false));
    now += StreamFairShareQueue.EXPIRY_NANOS;
    assertFalse(board.request(bytes, false));
    assertFalse(ticks.request(100, false));
    ticks.release();
    now++;
    return board;
  }

  @Test
  void turnHoldsUpSmallerEventsForALimitedTimeAndStaysFirst() {
    RoomClaim board = overdue(400);
    RoomClaim ticks = queue.newClaim(true, () -> false);
    for (int i = 0; i < 20; i++) {
      assertTrue(ticks.request(100, false));
      ticks.release();
    }

    usedBytes = 600;
    assertFalse(ticks.request(100, false));
    assertTrue(board.request(400, false));
  }

  @Test
  void furtherLargerEventsDoNotProlongTheDelay() {
    RoomClaim _ = overdue(400);
    RoomClaim _ = waitingFor(300);
    RoomClaim ticks = queue.newClaim(true, () -> false);
    for (int i = 0; i < 20; i++) {
      assertTrue(ticks.request(100, false));
      ticks.release();
    }
  }

  @Test
  void smallerEventsOvertakeInTheOrderOfTheirArrival() {
    RoomClaim _ = overdue(400);
    usedBytes = 1_000;
    RoomClaim first = waitingFor(100);
    RoomClaim second = waitingFor(100);
    usedBytes = 900;

    assertFalse(second.request(100, false));
    assertTrue(first.request(100, false));
  }

  @Test
  void nextEventOfAReaderGetsANewTurn() {
    RoomClaim board = overdue(400);
    board.release();
    assertFalse(board.request(400, false));
    RoomClaim ticks = queue.newClaim(true, () -> false);
    assertTrue(ticks.request(200, false));
    ticks.release();

    assertFalse(ticks.request(200, false));
  }

  @Test
  void reservationEndsWhenOrdinaryMessagesTakeItsRoom() {
    RoomClaim board = waitingFor(400);
    usedBytes = 600;
    RoomClaim ticks = waitingFor(100);
    usedBytes = 800;

    assertTrue(ticks.request(100, false));
    ticks.release();
    assertFalse(board.request(400, false));
    usedBytes = 600;
    assertFalse(ticks.request(100, false));
    assertTrue(board.request(400, false));
  }

  @Test
  void estimateCountsOnlyWhileClaimsWait() {
    usedBytes = 900;
    assertTrue(queue.newClaim(true, () -> false).request(400, true));
    RoomClaim _ = waitingFor(200);
    usedBytes = 700;
    assertFalse(queue.newClaim(true, () -> false).request(400, true));
  }

  @Test
  void silentClaimExpiresAndLaterReturnsToItsPlace() {
    RoomClaim silent = waitingFor(100);
    RoomClaim second = waitingFor(100);
    RoomClaim third = waitingFor(100);
    usedBytes = 900;
    now += StreamFairShareQueue.EXPIRY_NANOS;
    assertFalse(second.request(100, false));

    now++;
    assertTrue(second.request(100, false));
    usedBytes += 100;
    second.release();

    assertFalse(third.request(100, false));
    assertFalse(silent.request(100, false));
    usedBytes = 900;
    assertFalse(third.request(100, false));
    assertTrue(silent.request(100, false));
  }

  @Test
  void largeEventsTakeTurnsAndHoldUpNoSmallEvent() {
    RoomClaim first = waitingFor(5_000);
    RoomClaim second = waitingFor(5_000);
    usedBytes = 10;
    assertTrue(queue.newClaim(true, () -> false).request(100, false));

    usedBytes = 0;
    assertFalse(second.request(5_000, false));
    assertTrue(first.request(5_000, false));
  }

  @Test
  void busyReaderLeavesItsRoomToOthers() {
    RoomClaim busy = queue.newClaim(true, () -> isBusy);
    assertFalse(busy.request(100, false));
    RoomClaim second = waitingFor(100);
    usedBytes = 900;
    isBusy = true;

    assertFalse(busy.request(100, false));
    assertTrue(second.request(100, false));
  }
}
