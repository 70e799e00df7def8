package dev.talma.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.SystemSettings;
import dev.talma.store.MemoryStore;
import dev.talma.support.LoggedErrors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class GrowingStateTest {
  record History(List<String> lines) {
    History {
      lines.add("created");
    }
  }

  record Count() implements Request<Count, Integer> {}

  @Test
  @Tag("DU-1")
  void constructorThatAddsToItsListIsNotTakenForASharedState() {
    var type =
        ActorType.of(
                "history",
                Count.class,
                () ->
                    Actor.stateful(
                        () -> new History(new ArrayList<>()),
                        (History state, Count count, Context<Count> ctx) -> {
                          ctx.reply(count, state.lines.size());
                          return state;
                        }))
            .withState(History.class)
            .durable();
    try (var system =
        ActorSystem.create(
            "test", s -> s.withStore(new MemoryStore()).withAskTimeout(Duration.ofSeconds(30)))) {
      for (String name : List.of("first", "second")) {
        assertEquals(1, system.actor(type, name).ask(new Count()));
      }
    }
  }

  record FixedHistory(List<String> lines, List<Integer> counts) {
    FixedHistory {
      lines = Stream.concat(lines.stream(), Stream.of("created")).toList();
    }
  }

  @Test
  @Tag("DU-1")
  void recordThatCannotBeCopiedIsStoredAsItIsWithOneWarning() {
    var type =
        ActorType.of(
                "history",
                Count.class,
                () ->
                    Actor.stateful(
                        () -> new FixedHistory(List.of(), new ArrayList<>()),
                        (FixedHistory state, Count count, Context<Count> ctx) -> {
                          ctx.reply(count, state.lines.size());
                          return new FixedHistory(state.lines, new ArrayList<>(state.counts));
                        }))
            .withState(FixedHistory.class)
            .durable();
    var store = new MemoryStore();
    UnaryOperator<SystemSettings> settings =
        s -> s.withStore(store).withAskTimeout(Duration.ofSeconds(30));
    try (var log = new LoggedErrors(Level.WARN);
        var system = ActorSystem.create("test", settings)) {
      assertEquals(1, system.actor(type, "a").ask(new Count()));
      assertEquals(2, system.actor(type, "a").ask(new Count()));
      assertEquals(
          1,
          log.messages().stream().filter(it -> it.contains("adds to its component lines")).count());
    }
    try (var system = ActorSystem.create("test", settings)) {
      assertEquals(
          4, system.actor(type, "a").ask(new Count()), "three are stored; the load adds one");
    }
  }
}
