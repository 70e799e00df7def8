package com.example.tickets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorRef;
import dev.talma.store.MemoryStore;
import dev.talma.streams.ActorStream;
import dev.talma.testkit.Probe;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.testkit.junit.TalmaExtension;
import dev.talma.workflow.WorkflowFailedException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Runs the parts of the service that the page's own tests leave out.
class PartsTest {
  private final FakeBank bank = new FakeBank();

  @RegisterExtension
  final TalmaExtension talma =
      TalmaExtension.with(t ->
          t.withVirtualTime()
              .withSystem(s ->
                  s.withStore(new MemoryStore())
                      .withTypes(Show.TYPE, Points.TYPE, Countdown.TYPE)));

  @Test
  void turnstileCounts() {
    assertEquals(3, Turnstile.count());
  }

  @Test
  void deskAnswersWhileItsForecastHangs(TestSystem system) {
    var gate = system.gate("forecast");
    ActorRef<Desk> desk =
        system.spawn(
            Desk.desk(() -> {
              gate.pass();
              return "sunny";
            }));
    var weather = desk.askAsync(new Desk.Weather());
    gate.awaitArrival();
    assertEquals(Map.of("a", 100, "b", 100), desk.ask(new Desk.Overview(List.of("a", "b"))));
    system.advance(Duration.ofSeconds(3));
    Throwable failure = assertThrows(RuntimeException.class, weather::join).getCause();
    assertEquals(TimeoutException.class, failure.getCause().getClass());
  }

  @Test
  void lobbyShowsNoAbsenceAfterANewStart(TestSystem system) {
    Probe<Lobby.Online> ada =
        system.probe(ActorStream.of(system, Lobby.TYPE, "a", to -> new Lobby.Join("ada", to)));
    Probe<Lobby.Online> bob =
        system.probe(ActorStream.of(system, Lobby.TYPE, "a", to -> new Lobby.Join("bob", to)));
    var both = new Lobby.Online(Set.of("ada", "bob"));
    system.advanceThrough(Duration.ofSeconds(6));
    ada.expect(both);
    system.actor(Lobby.TYPE, "a").stop();
    system.advanceThrough(Duration.ofSeconds(6));
    ada.expect(both);
    bob.stop();
    system.advanceThrough(Duration.ofMillis(500));
    ada.expect(new Lobby.Online(Set.of("ada")));
  }

  @Test
  void killedCountdownEndsWithoutAMessage(TestSystem system) {
    ActorRef<Countdown> countdown = system.actor(Countdown.TYPE, "doors");
    assertEquals(600, countdown.ask(new Countdown.Read()));
    system.advanceThrough(Duration.ofSeconds(30));
    countdown.kill();
    system.advanceThrough(Duration.ofSeconds(50));
    assertEquals(0, countdown.ask(new Countdown.Read()));
  }

  @Test
  void seatThatIsReleasedDuringThePaymentIsRefunded(TestSystem system) {
    ActorRef<Show> show = system.actor(Show.TYPE, "hamlet");
    show.ask(new Show.Hold("1", "ada"));
    var type = Purchase.type(afterEachCharge(() -> show.ask(new Show.Release("1"))));
    var purchase = type.on(system, "1").start(new Purchase("hamlet", "1"));
    assertThrows(WorkflowFailedException.class, () -> TestWorkflows.finish(system, purchase));
    assertEquals(List.of(false), List.copyOf(bank.isPaid.values()));
  }

  private Bank afterEachCharge(Runnable event) {
    return new Bank() {
      @Override
      public boolean charge(String key, String order) {
        boolean isCharged = bank.charge(key, order);
        event.run();
        return isCharged;
      }

      @Override
      public boolean refund(String key, String chargeKey) {
        return bank.refund(key, chargeKey);
      }
    };
  }

  @Test
  void cancellationRefundsAChargeWhoseAnswerWasLost(TestSystem system) {
    Bank silent =
        afterEachCharge(() -> {
          throw new IllegalStateException("no answer");
        });
    ActorRef<Show> show = system.actor(Show.TYPE, "hamlet");
    show.ask(new Show.Hold("1", "ada"));
    var purchase = Purchase.type(silent).on(system, "1").start(new Purchase("hamlet", "1"));
    system.advanceThrough(Duration.ofMinutes(20));
    assertEquals(99, show.ask(new Show.Free()));
    purchase.cancel();
    system.advanceThrough(Duration.ofMinutes(1));
    assertEquals(List.of(false), List.copyOf(bank.isPaid.values()));
    assertEquals(100, show.ask(new Show.Free()));
  }
}
