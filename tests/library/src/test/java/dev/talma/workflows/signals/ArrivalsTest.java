package dev.talma.workflows.signals;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.testkit.Gate;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflows.WorkflowTestBase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Times, messages and the ends of other workflows, as a function gets them.
@ParameterizedClass
@MethodSource("setups")
class ArrivalsTest extends WorkflowTestBase {
  private final Gate gate = Gate.closed("function", PATIENCE);

  @Test
  @Tag("WF-24")
  void pastTimeIsNoWaitAndNowIsStored() {
    Instant begin = time.now();
    start((_, flow) -> {
      Instant now = flow.now();
      flow.sleep("negative", Duration.ofSeconds(Long.MIN_VALUE));
      flow.sleepUntil("past", Instant.MIN);
      Optional<Note> none = flow.receive(Note.class, Duration.ofDays(-1));
      flow.sleepUntil("tomorrow", now.plus(Duration.ofDays(1)));
      Instant inStep = flow.step("clock", Instant.class, _ -> flow.now());
      return none
          + " "
          + now
          + " "
          + Duration.between(now, inStep)
          + " "
          + flow.now().equals(inStep);
    });
    WorkflowStatus wait = await(Phase.WAITING, "tomorrow");
    assertEquals(Optional.of(begin.plus(Duration.ofDays(1))), wait.until());
    crashAndRestart();
    pass(wait);
    assertEquals("Optional.empty " + begin + " PT24H true", job().result(LONG));
  }

  @Test
  @Tag("WF-24")
  void sleepUntilTheEndOfTimeCanBeCancelled() {
    start((input, flow) -> {
      flow.sleepUntil("never", Instant.MAX);
      return input;
    });
    await(Phase.WAITING, "never");
    assertEquals(Cancellation.CANCELLED, job().cancel(LONG));
  }

  @Test
  @Tag("WF-25")
  void messageThatArrivesBeforeTheInboxClosesIsReceived() {
    start((_, flow) -> {
      var all = new StringBuilder();
      gate.pass(); // the function does not learn of the message that comes meanwhile
      while (!flow.tryCloseInbox()) {
        all.append(flow.receive(Note.class).text());
      }
      flow.sleep("replay", Duration.ofDays(1));
      return all.toString();
    });
    gate.awaitArrival();
    job().deliver("1", new Note("first"));
    gate.open();
    WorkflowStatus wait = await(Phase.WAITING, "replay");
    crashAndRestart();
    job().deliver("1", new Note("first"));
    assertContains(
        "has closed its inbox",
        assertThrows(IllegalStateException.class, () -> job().deliver("2", new Note("late"))));
    pass(wait);
    assertEquals("first", job().result(LONG));
  }

  @Test
  @Tag("WF-25")
  @Tag("long")
  void eachConfirmedMessageIsReceived() {
    code =
        (_, flow) -> {
          int received = 0;
          do {
            Note _ = flow.receive(Note.class);
            received++;
          } while (!flow.tryCloseInbox());
          return "" + received;
        };
    for (int round = 0; round < 20; round++) {
      WorkflowHandle<String, String> job = job("round " + round).start("in");
      AtomicInteger confirmed = new AtomicInteger();
      try (var senders = Executors.newVirtualThreadPerTaskExecutor()) {
        for (String sender : List.of("a", "b", "c")) {
          senders.execute(() -> confirmed.addAndGet(deliverUntilRefused(job, sender)));
        }
      }
      assertEquals("" + confirmed, job.result(LONG));
    }
  }

  private static int deliverUntilRefused(WorkflowHandle<?, ?> job, String sender) {
    int confirmed = 0;
    try {
      for (; confirmed < 10; confirmed++) {
        job.deliver(sender + confirmed, new Note(""));
      }
    } catch (IllegalStateException _) {
      // the inbox is closed
    }
    return confirmed;
  }

  @Test
  @Tag("WF-25")
  void endlessWaitOnClosedInboxIsStuck() {
    start((_, flow) -> flow.tryCloseInbox() + flow.receive(Note.class).text());
    await(Phase.STUCK, "after tryCloseInbox");
  }

  /// Starts the workflow "child" twice, and waits for a note before the second start.
  private void startParent(String first, String second) {
    type = type.withRetention(Duration.ofDays(1));
    start((input, flow) -> {
      if (!input.equals("in")) {
        return step(flow, input);
      }
      flow.start(type, "child", first);
      String results = flow.await(type, "child") + flow.receive(Note.class).text();
      flow.start(type, "child", second);
      results += flow.await(type, "child");
      flow.sleep("replay", Duration.ofHours(1));
      return results;
    });
    await(Phase.WAITING, "Note");
  }

  @ParameterizedTest
  @ValueSource(strings = {"January", "February"})
  @Tag("WF-16")
  void eachStartOfOneNameHasItsOwnEnd(String second) {
    startParent("January", second);
    time.advance(Duration.ofDays(1));
    await(job("child"), Phase.NOT_STARTED, "");
    job().deliver("1", new Note(", "));
    pass(await(Phase.WAITING, "replay"));
    assertEquals("January, " + second, job().result(LONG));
    assertEquals(List.of("January", second), effects);
  }

  @Test
  @Tag("WF-16")
  void secondStartWithinTheRetentionFails() {
    startParent("rent", "rent");
    job().deliver("1", new Note(", "));
    await(Phase.FAILED, "job:child has run for an earlier start");
    assertEquals(List.of("rent"), effects);
  }
}
