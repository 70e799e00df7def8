package dev.talma.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.AskTimeoutException;
import dev.talma.Overflow;
import dev.talma.ReplyTo;
import dev.talma.Request;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests asks from a test's thread, which cannot move the virtual clock while it waits.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AskOnVirtualTimeTest {
  private static final Duration SHORT = Duration.ofMillis(400);

  private final TestSystem system =
      TestSystem.create("still", s -> s.withVirtualTime().withPatience(SHORT));
  private final LinkedBlockingQueue<ReplyTo<String>> replies = new LinkedBlockingQueue<>();

  private record Question() implements Request<Question, String> {}

  @AfterEach
  void close() {
    system.close();
  }

  /// {@return an actor that defers each reply, so that only the test can reply}
  private Actor<Question> silent() {
    return Actor.handler(() -> (question, ctx) -> replies.add(ctx.deferReply(question)));
  }

  private static void assertExplains(AskTimeoutException failure) {
    String text = String.valueOf(failure.getMessage());
    assertTrue(text.contains("virtual time stands still"), text);
    assertTrue(text.contains("askAsync") && text.contains("advance"), text);
  }

  @Test
  void askWithoutReplyFailsWhileClockStandsStill() {
    var ref = system.spawn("silent", silent());

    var failure = assertThrows(AskTimeoutException.class, () -> ref.ask(new Question()));

    assertExplains(failure);
    assertEquals(Duration.ZERO, system.time().elapsed());
  }

  @Test
  void askFailsIfAskedActorWaitsForReplyItself() {
    var last = system.spawn("last", silent());
    var first =
        system.spawn(
            "first",
            Actor.of(
                Question.class,
                (mailbox, ctx) -> {
                  for (var question : mailbox) {
                    ctx.reply(question, last.ask(new Question()));
                  }
                }));

    assertExplains(assertThrows(AskTimeoutException.class, () -> first.ask(new Question())));
    replies.remove().reply("late");
  }

  @Test
  void askThatWaitsForRoomInMailboxFails() {
    var clogged =
        system.spawn(
            "clogged",
            Actor.of(
                    Question.class,
                    (mailbox, ctx) -> {
                      Question _ = mailbox.receive(question -> null);
                    })
                .bounded(1, Overflow.BLOCK));
    clogged.send(new Question());

    assertExplains(assertThrows(AskTimeoutException.class, () -> clogged.ask(new Question())));
  }

  @Test
  @Tag("long")
  void systemWithoutTestkitHasPatienceOfClock() {
    try (var plain = ActorSystem.create("plain", s -> s.withTimeSource(new VirtualTime()))) {
      var ref = plain.spawn("silent", silent());

      assertExplains(assertThrows(AskTimeoutException.class, () -> ref.ask(new Question())));
    }
  }

  @Test
  void askWaitsWhileAnActorWorks() throws Exception {
    Gate gate = Gate.closed("work"); // not a gate of the system, so the worker counts as busy
    var worker =
        system.spawn(
            "worker",
            Actor.<Question>handler(() ->
                (question, ctx) -> {
                  gate.pass();
                  ctx.reply(question, "done");
                }));

    var answer = inThread(worker);
    gate.awaitArrival();
    assertThrows(ExecutionException.class, longerWait()::get);
    gate.open();

    assertEquals("done", answer.get());
  }

  /// {@return an ask to an actor of another test system} The ask fails after twice the patience of
  /// the present test system.
  private CompletableFuture<String> longerWait() {
    var other =
        TestSystem.create("other", s -> s.withVirtualTime().withPatience(SHORT.multipliedBy(2)));
    return inThread(other.spawn("silent", silent())).whenComplete((_, _) -> other.close());
  }

  @Test
  void askWaitsWhileAnotherThreadMovesClock() throws Exception {
    var ref = system.spawn("silent", silent());
    var answer = inThread(ref);
    ReplyTo<String> reply = replies.take();

    var longer = longerWait();
    while (!longer.isDone()) {
      system.time().advance(Duration.ofNanos(1));
    }
    reply.reply("in time");

    assertEquals("in time", answer.get());
  }

  @Test
  void timeoutPassesIfAnotherThreadMovesClock() {
    try (var patient = TestSystem.create("patient", TestSettings::withVirtualTime)) {
      var answer = inThread(patient.spawn("silent", silent()));

      patient.time().awaitTimers(1);
      patient.time().advance(Duration.ofSeconds(5));

      var failure = assertThrows(ExecutionException.class, answer::get);
      String text = String.valueOf(failure.getCause().getMessage());
      assertTrue(text.contains("within"), text);
    }
  }

  private static CompletableFuture<String> inThread(ActorRef<Question> ref) {
    CompletableFuture<String> answer = new CompletableFuture<>();
    Thread.ofVirtual()
        .start(() -> {
          try {
            answer.complete(ref.ask(new Question()));
          } catch (RuntimeException e) {
            answer.completeExceptionally(e);
          }
        });
    return answer;
  }
}
