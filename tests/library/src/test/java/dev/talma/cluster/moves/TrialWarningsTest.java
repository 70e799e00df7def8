package dev.talma.cluster.moves;

import static dev.talma.cluster.moves.BusyPatterns.BEGIN;
import static dev.talma.cluster.moves.BusyPatterns.atBegin;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Context;
import dev.talma.TalmaException;
import dev.talma.cluster.moves.BusyPatterns.Event;
import dev.talma.cluster.moves.BusyPatterns.Message;
import dev.talma.cluster.moves.BusyPatterns.Read;
import dev.talma.cluster.moves.BusyPatterns.Watch;
import dev.talma.streams.TopicType;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the test of moves reports about streams and timers, and what it accepts.
@Tag("C-65")
class TrialWarningsTest {
  private static final TopicType<String> PRICES = TopicType.of("prices", String.class);

  private final BusyPatterns patterns = new BusyPatterns();
  private final LoggedErrors log = new LoggedErrors(Level.WARN);
  private final ActorSystem system =
      ActorSystem.create("trial", s -> s.withTimeSource(new VirtualTime()));

  @AfterEach
  void close() {
    system.close();
    log.close();
  }

  private ActorRef<Message> begin(
      Consumer<Context<Message>> start, Consumer<Context<Message>> begin) {
    var actor =
        system.actor(TestActors.moving(patterns.type("trader", start, atBegin(begin))), "1");
    actor.send(BEGIN);
    return actor;
  }

  private void subscribe(Context<Message> ctx) {
    var _ = PRICES.on(system, "gold").subscribe(ctx, Event::new);
  }

  @Test
  void subscribersAndASubscriptionOfTheStartCodeAreNoLoss() {
    var actor = begin(this::subscribe, _ -> {});
    var first = new CompletableFuture<String>();
    var reader = system.spawn(Actor.<String>handler(() -> (text, _) -> first.complete(text)));
    var _ = actor.askAsync(new Watch(reader));
    assertEquals("begin", actor.ask(new Read()));
    assertEquals("begin", first.join());
  }

  @Test
  void subscriptionOfAMessageIsALoss() {
    var actor = begin(_ -> {}, this::subscribe);
    var failure = assertThrows(TalmaException.class, () -> actor.ask(new Read()));
    assertTrue(failure.toString().contains("and lose a subscription"), failure::toString);
  }

  @ParameterizedTest
  @CsvSource({"expired, 30, 0", "expired, 90, 1", "expired, 1, 1", "reminded, 30, 1"})
  void startCodeThatDiscardsAnotherTimerCausesOneWarning(String text, int minutes, int warnings) {
    var actor =
        begin(
            ctx -> ctx.timers().start("end", new Event("expired"), Duration.ofMinutes(30)),
            ctx -> ctx.timers().start("end", new Event(text), Duration.ofMinutes(minutes)));
    actor.send(BEGIN);
    assertEquals("begin", actor.ask(new Read()));
    assertEquals(warnings, log.all("its timer for Event").size());
  }
}
