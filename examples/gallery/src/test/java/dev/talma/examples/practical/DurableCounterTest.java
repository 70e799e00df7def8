package dev.talma.examples.practical;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.examples.practical.DurableCounter.Counter;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.TalmaExtension;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class DurableCounterTest {
  private final MemoryStore store = new MemoryStore();

  @RegisterExtension
  final TalmaExtension talma =
      TalmaExtension.with(test -> test.withVirtualTime().withSystem(s -> s.withStore(store)));

  @Test
  void countSurvivesAKill(TestSystem system) {
    var counter = system.actor(DurableCounter.COUNTER, "visits");
    assertEquals(1, counter.ask(new Counter.Increment()));
    counter.kill();
    system.awaitStopped(counter);
    assertEquals(2, system.actor(DurableCounter.COUNTER, "visits").ask(new Counter.Increment()));
  }

  @Test
  void stopAnswersTheBacklogOfASlowStore(TestSystem system) {
    var counter = system.actor(DurableCounter.COUNTER, "visits");
    store.hold();
    var replies =
        Stream.generate(() -> counter.askAsync(new Counter.Increment())).limit(3).toList();
    counter.stop();
    store.release();
    assertEquals(List.of(1, 2, 3), replies.stream().map(CompletableFuture::join).toList());
  }

  @Test
  void countSurvivesMoves(TestSystem system) {
    var counter = system.actor(TestActors.moving(DurableCounter.COUNTER), "visits");
    assertEquals(1, counter.ask(new Counter.Increment()));
    assertEquals(2, counter.ask(new Counter.Increment()));
  }
}
