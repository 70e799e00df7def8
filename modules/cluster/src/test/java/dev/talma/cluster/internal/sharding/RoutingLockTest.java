package dev.talma.cluster.internal.sharding;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RoutingLockTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /// With so many readers, a new reader queues behind a waiting writer.
  private static final int MANY_READERS = 200;

  @Test
  void readerTakesTheLockAgainWhileAWriterWaits() throws InterruptedException {
    var lock = new RoutingLock();
    long[] stamps = LongStream.generate(lock::readLock).limit(MANY_READERS).toArray();
    Thread writer = Thread.ofVirtual().start(() -> lock.unlockWrite(lock.writeLock()));
    Await.until("the writer waits", () -> writer.getState() == Thread.State.WAITING);

    Runnable readAgain = () -> lock.unlockRead(lock.readLock());
    assertTrue(Thread.ofVirtual().start(() -> lock.reentering(readAgain)).join(PATIENCE));

    assertFalse(writer.join(Duration.ZERO));
    LongStream.of(stamps).forEach(lock::unlockRead);
    assertTrue(writer.join(PATIENCE));
  }
}
