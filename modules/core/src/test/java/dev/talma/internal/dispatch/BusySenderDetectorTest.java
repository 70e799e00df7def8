package dev.talma.internal.dispatch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BusySenderDetectorTest {
  private static final long SHORT = BusySenderDetector.LONG_NANOS;
  private static final long LONG = BusySenderDetector.LONG_NANOS + 1;

  private final Scored sender = new Scored(_ -> {});
  private long time;
  private int readings;

  private final BusySenderDetector busySenderDetector =
      new BusySenderDetector() {
        @Override
        long now() {
          readings++;
          return time;
        }
      };

  /// {@return in how many of the messages the sender has counted as busy}
  private int send(int messages, long nanosAfterSend) {
    int busy = 0;
    for (int i = 0; i < messages; i++) {
      time += 1_000_000; // the work before the send does not count
      busy += BusySenderDetector.isBusySender(sender) ? 1 : 0;
      busySenderDetector.onWakeUp(sender);
      time += nanosAfterSend;
      busySenderDetector.endTiming();
    }
    return busy;
  }

  @Test
  @Tag("OV-11")
  void senderIsBusyFromItsSecondMessageOn() {
    assertEquals(999, send(1_000, LONG));
  }

  @Test
  @Tag("OV-11")
  void oneLongMessageCountsForTheNextEight() {
    assertEquals(0, send(1, LONG));
    assertEquals(8, send(1_000, SHORT));
  }

  @Test
  void quickSenderIsTimedOnceIn31WakeUps() {
    assertEquals(0, send(3_100, SHORT));
    assertEquals(2 * 100, readings);
  }

  @Test
  void quickSenderThatBecomesBusyIsFoundWithin31Messages() {
    assertEquals(0, send(1, SHORT));
    assertEquals(100 - 31, send(100, LONG));
  }

  @Test
  void messageWithoutAWakeUpIsNotTimed() {
    busySenderDetector.endTiming();
    assertEquals(0, readings);
  }

  @Test
  @Tag("OV-11")
  void onlyTheReceiversOfABusySenderAreOfferedToAllWorkers() throws Exception {
    assertTrue(areReceiversOffered(1, 2));
    assertFalse(areReceiversOffered(0, 2));
    assertFalse(areReceiversOffered(1, 1));
  }

  /// The dispatcher starts one worker and no monitor, so the receivers stay where the sender has put them.
  private static boolean areReceiversOffered(int score, int slots) throws Exception {
    var dispatcher =
        new Dispatcher(slots) {
          private boolean isFirst = true;

          @Override
          void wake(Worker worker) {
            if (isFirst) {
              isFirst = false;
              super.wake(worker);
            }
          }
        };
    var isOffered = new CompletableFuture<Boolean>();
    var sender =
        new Scored(worker -> {
          worker.schedule(new Scored(_ -> {}));
          worker.schedule(new Scored(_ -> {}));
          isOffered.complete(dispatcher.slots[0].runQueue.size() == 2);
        });
    sender.busySenderScore(score);
    dispatcher.submit(sender);
    return isOffered.get(15, TimeUnit.SECONDS);
  }

  private static final class Scored implements SchedulableActor {
    private final Consumer<Worker> work;
    private byte score;
    private OutOfMemoryRetryQueue.@Nullable Retry nextRetry;

    Scored(Consumer<Worker> work) {
      this.work = work;
    }

    @Override
    public boolean activate(Worker worker) {
      work.accept(worker);
      return false;
    }

    @Override
    public int busySenderScore() {
      return score;
    }

    @Override
    public void busySenderScore(int changed) {
      score = (byte) changed;
    }

    @Override
    public OutOfMemoryRetryQueue.@Nullable Retry nextRetry() {
      return nextRetry;
    }

    @Override
    public void nextRetry(OutOfMemoryRetryQueue.@Nullable Retry following) {
      nextRetry = following;
    }
  }
}
