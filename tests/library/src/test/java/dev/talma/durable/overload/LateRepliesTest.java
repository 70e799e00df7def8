package dev.talma.durable.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskTimeoutException;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.plumbing.Poll;
import dev.talma.store.MemoryStore;
import dev.talma.support.FirstSetupIsQuick;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Every five seconds, one request waits behind another one. The actor handles both, so it rejects no
/// request, and no expired request stays in its mailbox.
@ParameterizedClass(name = "loop: {0}, durable: {1}")
@CsvSource({"false, false", "false, true", "true, false", "true, true"})
@Tag("OV-5")
@FirstSetupIsQuick
class LateRepliesTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  sealed interface Job extends Request<Job, Done> {
    int millis();
  }

  record Print(int millis) implements Job {}

  record AwaitPaper(int millis) implements Job, Poll {}

  private final BusyClock clock = new BusyClock();
  private final ActorSystem system;
  private final ActorRef<Job> printer;

  LateRepliesTest(boolean isLoop, boolean isDurable) {
    Actor<Job> loop =
        (mailbox, ctx) -> {
          for (Job job : mailbox) {
            handle(job, ctx);
          }
        };
    ActorType<Job> type =
        ActorType.of(
            "printer", Job.class, () -> isLoop ? loop : Actor.<Job>handler(() -> this::handle));
    system =
        ActorSystem.create("office", s -> s.withStore(new MemoryStore()).withTimeSource(clock));
    printer = system.actor(isDurable ? type.withState(Integer.class).durable() : type, "hall");
  }

  @AfterEach
  void close() {
    system.close();
  }

  private void handle(Job job, Context<Job> ctx) throws InterruptedException {
    clock.pass(Duration.ofMillis(job.millis()));
    ctx.reply(job);
  }

  @ParameterizedTest(name = "{0} times, a request waits for {1} ms and takes {2} ms")
  @CsvSource({
    "3, 2000, 2000, true",
    "3, 1000, 3000, true",
    "3,  900, 3000, false", // the handler has used up the time
    "3, 2000,  500, false", // the reply comes in time
    "1, 2000, 2000, false" // a single burst
  })
  void repeatedTimeoutsAfterALongWaitAreAnOverload(
      int times, int waits, int takes, boolean isOverload) {
    askBehind(new Print(waits), new Print(takes), times);
    assertEquals(isOverload, Jobs.isOverloaded(system));

    passSeconds(9);
    assertFalse(Jobs.isOverloaded(system), "the problem is not over");
  }

  @Test
  void timeoutOfAPollIsNoSign() {
    askBehind(new Print(2000), new AwaitPaper(2000), 3);
    assertFalse(Jobs.isOverloaded(system));
  }

  private void askBehind(Job first, Job second, int times) {
    for (int i = 0; i < times; i++) {
      CompletableFuture<Done> ahead = printer.askAsync(first, Duration.ofMinutes(1));
      CompletableFuture<Done> behind = printer.askAsync(second, TIMEOUT);
      passSeconds(5);
      assertEquals(Done.DONE, ahead.resultNow());
      if (first.millis() + second.millis() > TIMEOUT.toMillis()) {
        assertInstanceOf(AskTimeoutException.class, behind.exceptionNow());
      } else {
        assertEquals(Done.DONE, behind.resultNow());
      }
    }
  }

  private void passSeconds(int seconds) {
    IntStream.range(0, 10 * seconds).forEach(_ -> clock.step());
  }
}
