package dev.talma.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.store.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
}
