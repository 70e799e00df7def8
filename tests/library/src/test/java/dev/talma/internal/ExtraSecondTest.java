package dev.talma.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ExitReason;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests when [ShutdownWaiter#giveExtraSecond] asks an actor to stop. The test makes that call itself, so it
/// need not wait for the end of the shutdown timeout.
class ExtraSecondTest {
  private static final Duration AGES = Duration.ofDays(1);
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final Actor<Void> BLOCKED = (_, _) -> new CountDownLatch(1).await();

  @ParameterizedTest(name = "a kill: {0}, a shutdown timeout: {1}, a long stop timeout: {2}")
  @CsvSource({
    "true, false, false, true",
    "false, false, false, false",
    "true, true, false, false",
    "true, false, true, false"
  })
  @Tag("CL-3")
  void idleWriterIsAskedOnlyAfterAKillAndWithTheDefaultTimeout(
      boolean hasKill, boolean hasTimeout, boolean needsTime, boolean isAsked)
      throws InterruptedException {
    var system = ActorSystem.create("app", s -> hasTimeout ? s.withShutdownTimeout(AGES) : s);
    ActorRef<String> writer = system.spawn((mailbox, _) -> mailbox.forEach(_ -> {}));
    ActorCell<?> reader =
        AbstractActorRef.local(system.spawn(needsTime ? BLOCKED.stopTimeout(AGES) : BLOCKED));
    if (hasKill) {
      system.spawn(BLOCKED.stopTimeout(Duration.ofMillis(1)));
    }
    Thread closing = Thread.startVirtualThread(system::close);
    try {
      Await.until("the shutdown waits for the reader", reader::hasOrder);
      ShutdownWaiter.giveExtraSecond(reader.system());
      assertEquals(isAsked, AbstractActorRef.local(writer).hasOrder() || !writer.isAlive());
      if (isAsked) {
        assertTrue(writer.awaitTermination(PATIENCE));
        assertEquals(Optional.of(ExitReason.shutdown()), writer.exitReason());
      }
    } finally {
      closing.interrupt(); // kills the remaining actors
      assertTrue(closing.join(PATIENCE));
    }
  }
}
