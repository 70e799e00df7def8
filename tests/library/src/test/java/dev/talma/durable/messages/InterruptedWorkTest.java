package dev.talma.durable.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Backoff;
import dev.talma.durable.ActorId;
import dev.talma.durable.AtDesk;
import dev.talma.durable.Desk.Job;
import dev.talma.durable.ParkedWork;
import dev.talma.durable.Retries;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests stored work that Talma itself interrupts. Each type has one attempt, so work would be
/// parked at once if an interruption counted.
@ParameterizedClass
@EnumSource
class InterruptedWorkTest extends AtDesk {
  private final Semaphore entered = new Semaphore(0);
  private final CountDownLatch gate = new CountDownLatch(1);

  @BeforeEach
  void allowOneAttempt() {
    desk.changeType(type -> type.withRetries(new Retries(1, Backoff.standard())));
  }

  private void block() throws InterruptedException {
    entered.release();
    gate.await();
  }

  @Test
  @Tag("DU-22")
  void workThatEndsDuringCloseKeepsItsResult() throws Exception {
    desk.on(
        "job",
        ctx -> {
          block();
          desk.at(ctx, "report").send(new Job.Do("result"));
        });
    desk.run("a", ctx -> ctx.remind("run", Duration.ZERO, new Job.Do("job")));
    entered.acquire();
    desk.system().terminate();
    gate.countDown();
    desk.restart();
    desk.awaitStored("report", "result");
    assertEquals(0, desk.system().parkedWork().count());
  }

  @Test
  @Tag("DU-22")
  void askThatTimesOutInOutageDoesNotCount() throws Exception {
    desk.on(
        "order",
        ctx -> {
          block();
          // The test moves the clock quickly, so only the first attempt may reach its timeout.
          Duration timeout = Duration.ofSeconds(desk.attempts("order") == 1 ? 5 : 86_400);
          desk.at(ctx, "account").ask(new Job.Ask("charge"), timeout);
        });
    desk.send("b", "order");
    entered.acquire();
    desk.store.disconnect();
    gate.countDown();
    desk.eventually(() -> assertEquals(1, desk.system().counters().crashes()));
    desk.store.reconnect();
    desk.awaitStored("b", "order");
    assertEquals(List.of("charge"), desk.stored("account"));
  }

  @Test
  @Tag("DU-23")
  void askThatTimesOutOnGoodDayCounts() throws Exception {
    desk.on("slow", _ -> block());
    desk.on("order", ctx -> desk.at(ctx, "account").ask(new Job.Ask("slow")));
    desk.send("b", "order");
    entered.acquire();
    try {
      assertTrue(desk.awaitParked().error().contains("AskTimeoutException"));
    } finally {
      gate.countDown();
    }
  }

  @Test
  @Tag("DU-22")
  void messageWaitsUntilFactoryOfReceiverWorks() {
    AtomicInteger starts = new AtomicInteger();
    desk.inFactory =
        name -> {
          if (name.equals("b") && starts.incrementAndGet() < 5) {
            throw new IllegalStateException("no settings");
          }
        };
    desk.send("b", "1", "2");
    desk.awaitStored("b", "1", "2");
  }

  @Test
  @Tag("DU-22")
  void askOfActorThatCannotStartDoesNotCount() {
    AtomicInteger starts = new AtomicInteger();
    desk.atStart =
        ctx -> {
          if (ctx.self().name().equals("account") && starts.incrementAndGet() < 5) {
            throw new IOException("no settings");
          }
        };
    desk.on("order", ctx -> desk.at(ctx, "account").ask(new Job.Ask("charge"), Duration.ofDays(1)));
    desk.send("b", "order");
    desk.awaitStored("b", "order");
  }

  @Test
  @Tag("DU-22")
  void killedHandlerThatHasOnlyAskedRunsAgainWithSameIds() throws Exception {
    desk.on(
        "order",
        ctx -> {
          desk.at(ctx, "account").ask(new Job.Ask("charge"), Duration.ofDays(1));
          if (desk.attempts("order") == 1) {
            block();
          }
        });
    desk.send("b", "order");
    entered.acquire();
    desk.at("b").kill();
    desk.awaitStored("b", "order");
    assertEquals(1, desk.attempts("charge"));
  }

  /// The job stores a message before its ask, and is killed afterwards.
  private void interruptAfterChange() {
    desk.on(
        "order",
        ctx -> {
          desk.at(ctx, "mail").send(new Job.Do("note"));
          ctx.stored();
          desk.at(ctx, "account").ask(new Job.Ask("charge"), Duration.ofDays(1));
          if (desk.attempts("order") == 1) {
            ctx.self().kill();
            throw new InterruptedException();
          }
        });
  }

  private void assertPartlyDoneUntilRetry() {
    ParkedWork.Item item = desk.awaitParked();
    assertTrue(item.isPartlyDone());
    assertEquals(1, desk.attempts("order"));
    desk.awaitStored("mail", "note");
    assertTrue(desk.system().parkedWork().retry(item.id()));
    desk.awaitStored("b", "order");
    assertEquals(1, desk.attempts("charge"));
    assertEquals(0, desk.system().parkedWork().count());
  }

  @Test
  @Tag("DU-24")
  void messageThatIsInterruptedAfterItsChangesIsParked() {
    interruptAfterChange();
    desk.send("b", "order");
    assertPartlyDoneUntilRetry();
  }

  @Test
  @Tag("DU-24")
  void reminderThatIsInterruptedAfterItsChangesIsParked() {
    interruptAfterChange();
    desk.run("b", ctx -> ctx.remind("order", Duration.ofSeconds(1), new Job.Do("order")));
    assertPartlyDoneUntilRetry();
  }

  @Test
  @Tag("DU-24")
  void reminderThatAnotherOwnerFindsPartlyDoneIsParked() throws Exception {
    desk.on(
        "order",
        ctx -> {
          desk.at(ctx, "mail").send(new Job.Do("note"));
          ctx.stored();
          block();
        });
    desk.run("b", ctx -> ctx.remind("order", Duration.ZERO, new Job.Do("order")));
    entered.acquire();
    desk.store.takeOver(new ActorId("desk", "b"));
    gate.countDown();
    assertTrue(desk.awaitParked().isPartlyDone());
    assertEquals(1, desk.attempts("order"));
  }
}
