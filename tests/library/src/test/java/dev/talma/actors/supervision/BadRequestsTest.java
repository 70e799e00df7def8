package dev.talma.actors.supervision;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.AskTimeoutException;
import dev.talma.Backoff;
import dev.talma.Restart;
import dev.talma.TargetStoppedException;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Contract;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.observation.SystemEvent;
import dev.talma.testkit.EventLog;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests which runs reset the back-off, and what the callers learn of a back-off.
@BothStyles
class BadRequestsTest extends StyledContract {
  private static final Cue.Question BAD =
      Cue.question((_, _) -> {
        throw new IllegalArgumentException("a bad number");
      });
  private static final Consumer<ActorRef<Cue>> GOOD_ASK = Contract::settled;
  private static final Consumer<ActorRef<Cue>> BAD_ASK = BadRequestsTest::askBadly;

  private static void askBadly(ActorRef<Cue> actor) {
    assertThrows(TargetStoppedException.class, () -> actor.ask(BAD));
  }

  /// {@return whether the second crash of an actor has a back-off}
  private boolean waits(
      Restart restart, int count, Consumer<ActorRef<Cue>> good, Consumer<ActorRef<Cue>> bad) {
    ActorRef<Cue> actor = system.spawn(puppet("actor").supervised(restart));
    EventLog<SystemEvent.Restarting> restarts = system.record(SystemEvent.Restarting.class);
    for (int run = 0; run < 2; run++) {
      IntStream.range(0, count).forEach(_ -> good.accept(actor));
      bad.accept(actor);
    }
    system.await("two restarts", () -> restarts.all().size() == 2);
    return restarts.all().getLast().delay().isPositive();
  }

  @Test
  @Tag("S-7")
  void tenCompletedAsksResetTheBackoffAndNineDoNot() {
    assertTrue(waits(Restart.always(), 9, GOOD_ASK, BAD_ASK));
    assertFalse(waits(Restart.always(), 10, GOOD_ASK, BAD_ASK));
    assertFalse(waits(Restart.always(), 256, GOOD_ASK, BAD_ASK));
  }

  @Test
  @Tag("S-7")
  void plainSendsNeitherCountNorGetAReset() {
    assertTrue(waits(Restart.always(), 20, actor -> actor.send(Cue.note("good")), BAD_ASK));
    assertTrue(waits(Restart.always(), 20, GOOD_ASK, actor -> actor.send(Cue.crash("bad"))));
  }

  @Test
  @Tag("S-7")
  void limitOrOwnBackoffKeepsItsWaits() {
    assertTrue(waits(Restart.upTo(5), 20, GOOD_ASK, BAD_ASK));
    Backoff own = Backoff.between(Duration.ZERO, Duration.ofSeconds(5));
    assertTrue(waits(Restart.always().backoff(own), 20, GOOD_ASK, BAD_ASK));
  }

  @Test
  @Tag("S-7")
  void timeoutAndProblemNameTheBackoffOnlyWhileItMatters() {
    Duration second = Duration.ofSeconds(1);
    Restart slow = Restart.always().backoff(Backoff.fixed(Duration.ofSeconds(20)));
    ActorRef<Cue> actor = start("actor", puppet("actor").supervised(slow));
    BAD_ASK.accept(actor);
    for (int i = 0; i < 15; i++) {
      var reply = actor.askAsync(Cue.echo("good"), second);
      system.advance(second);
      assertSays(failure(AskTimeoutException.class, reply), "restart back-off", "a bad number");
    }
    system.await(
        "the problem names the back-off",
        () -> system.problems().now().toString().contains("restart back-off of 20 s"));

    system.advance(Duration.ofSeconds(10));
    Gate _ = hold(actor);
    var reply = actor.askAsync(Cue.echo("good"), second);
    system.advance(second);
    assertFalse(failure(AskTimeoutException.class, reply).toString().contains("back-off"));
  }
}
