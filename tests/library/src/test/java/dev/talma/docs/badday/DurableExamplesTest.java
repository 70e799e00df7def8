package dev.talma.docs.badday;

import static dev.talma.docs.badday.TaughtActor.LONG;
import static dev.talma.docs.badday.TaughtActor.ask;
import static dev.talma.docs.badday.TaughtActor.call;
import static dev.talma.docs.badday.TaughtActor.field;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.docs.badday.SavingLoop.Counter;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import dev.talma.testkit.TestSystem;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks the durable actors that a reader meets first.
class DurableExamplesTest {
  @Test
  void counterOfTheReadmeAnswersAtOnceAfterTwentyBadSends() {
    var counter = new TaughtCounter(TaughtCounter.README.durable());
    try (var system = withStandingClock()) {
      assertAnswer(1, system, counter.request(system, 0, LONG));
      for (int i = 0; i < 20; i++) {
        counter.badRequest(system, 0);
      }
      assertAnswer(2, system, counter.request(system, 0, LONG));
    }
  }

  @Test
  void walletHandlerAnswersAtOnceAfterTwentyPaymentsToAnInvalidName() {
    var wallets = (ActorType<?>) field(TaughtActor.create("DurableTransfers"), "wallets");
    try (var system = withStandingClock()) {
      var ada = system.actor(wallets, "ada");
      for (int i = 0; i < 20; i++) {
        var _ = ask(ada, TaughtActor.create("DurableTransfers$Wallet$Pay", 30L, ""), LONG);
      }
      assertAnswer(
          0L, system, ask(ada, TaughtActor.create("DurableTransfers$Wallet$Balance"), LONG));
    }
  }

  /// A user's file of the tour can have a count that the [SavingLoop] has stored.
  @Test
  void tourContinuesTheCountThatALoopHasStored(@TempDir Path folder) {
    Path file = folder.resolve("talma-tour.db");
    assertEquals(41, addWithLoop(file, 41));

    var _ = call(TaughtCounter.TOUR, "durable", file);

    assertEquals(42, addWithLoop(file, 0));
  }

  private static int addWithLoop(Path file, int amount) {
    try (var system = ActorSystem.create("demo", s -> s.withStore(Stores.sqlite(file)))) {
      var visits = system.actor(SavingLoop.COUNTER.durable(), "visits");
      visits.send(new Counter.Increment(amount));
      return visits.ask(new Counter.Get());
    }
  }

  /// No time passes, so an actor that waits for a back-off never answers.
  private static TestSystem withStandingClock() {
    return TestSystem.create(
        "demo",
        t ->
            t.withVirtualTime()
                .toleratingCrashes()
                .withSystem(s -> s.withStore(new MemoryStore())));
  }

  private static void assertAnswer(
      Object expected, TestSystem system, CompletableFuture<?> answer) {
    system.await("the actor has answered", answer::isDone);
    assertEquals(expected, answer.join());
  }
}
