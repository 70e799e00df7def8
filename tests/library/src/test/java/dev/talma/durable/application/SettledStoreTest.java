package dev.talma.durable.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.ExpectationError;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that a [TestSystem] waits for the store of durable actors.
@Tag("long")
class SettledStoreTest {
  sealed interface Sum {
    record Add(int number) implements Sum {}

    record Get() implements Sum, Request<Sum, Integer> {}
  }

  private static final ActorType<Sum> SUM =
      ActorType.of("sum", Sum.class, SettledStoreTest::sum).withState(Integer.class).durable();

  private static Actor<Sum> sum() {
    return Actor.stateful(
        () -> 0,
        (state, message, ctx) ->
            switch (message) {
              case Sum.Add(int number) -> state + number;
              case Sum.Get get -> {
                ctx.reply(get, state);
                yield state;
              }
            });
  }

  sealed interface Door {
    record Open() implements Door {}

    record StaysOpen() implements Door {}
  }

  /// Tells the sum when it has been open for a minute.
  private static final ActorType<Door> DOOR =
      ActorType.of("door", Door.class, SettledStoreTest::door).withState(Integer.class).durable();

  private static Actor<Door> door() {
    return Actor.stateful(
        () -> 0,
        (opened, message, ctx) ->
            switch (message) {
              case Door.Open _ -> {
                ctx.remind("open", Duration.ofMinutes(1), new Door.StaysOpen());
                yield opened + 1;
              }
              case Door.StaysOpen _ -> {
                ctx.system().actor(SUM, "all").send(new Sum.Add(1));
                yield opened;
              }
            });
  }

  private static TestSystem system(MemoryStore store, Duration patience) {
    return TestSystem.create(
        "settled",
        test ->
            test.withVirtualTime()
                .withPatience(patience)
                .withSystem(s -> s.withStore(store).withTypes(SUM, DOOR)));
  }

  @RepeatedTest(100)
  void messagesOfDurableActorsHaveArrived() {
    try (var system = system(new MemoryStore(), Duration.ofSeconds(20))) {
      system.actor(DOOR, "front").send(new Door.Open());
      system.advance(Duration.ofHours(1));
      assertEquals(1, system.actor(SUM, "all").ask(new Sum.Get()));
    }
  }

  @Test
  void actorWhoseStoreIsSlowIsNotIdle() {
    MemoryStore store = new MemoryStore();
    try (var system = system(store, Duration.ofMillis(100))) {
      ActorRef<Sum> sum = system.actor(SUM, "all");
      assertEquals(0, sum.ask(new Sum.Get(), Duration.ofSeconds(20)));
      store.hold();
      sum.send(new Sum.Add(1));
      ExpectationError error = assertThrows(ExpectationError.class, system::settle);
      assertTrue(error.getMessage().contains("sum"), error.getMessage());
      system.settle(sum);
      store.release();
    }
  }
}
