package dev.talma.durable.classes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.SystemSettings;
import dev.talma.durable.Rows;
import dev.talma.store.MemoryStore;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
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
  void recordThatCannotBeCopiedIsStoredAsItIs() {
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
      assertEquals(List.of(), log.all("adds to its component"));
    }
    try (var system = ActorSystem.create("test", settings)) {
      assertEquals(
          4, system.actor(type, "a").ask(new Count()), "three are stored; the load adds one");
    }
  }

  /// Its list of counts is mutable after a load, too.
  record Tally(List<String> lines, List<Integer> counts) {
    Tally {
      lines = Stream.concat(lines.stream(), Stream.of("created")).toList();
      counts = new ArrayList<>(counts);
    }
  }

  record Shelf(Tally tally, int version) {}

  record Step(int number) implements Request<Step, String> {}

  private static final Rows<Tally> TALLIES = Rows.of("tallies", Tally.class);

  private static Shelf step(Shelf shelf, Step step, Context<Step> ctx) {
    Shelf next = shelf;
    switch (step.number) {
      case 1 -> shelf.tally.counts.add(1);
      case 2 -> next = new Shelf(shelf.tally, shelf.version + 1);
      case 3 -> {
        shelf.tally.counts.add(3);
        next = new Shelf(new Tally(List.of(), shelf.tally.counts), shelf.version);
      }
      case 4 -> ctx.rows(TALLIES).put("a", new Tally(List.of(), List.of()));
      case 5 -> {
        Tally row = ctx.rows(TALLIES).get("a").orElseThrow();
        row.counts.add(5);
        ctx.rows(TALLIES).put("a", row);
      }
      default -> {}
    }
    ctx.reply(
        step,
        next.tally.counts + " " + ctx.rows(TALLIES).get("a").map(Tally::counts).orElse(List.of()));
    return next;
  }

  private final MemoryStore shelves = new MemoryStore();

  private void onShelf(Consumer<ActorRef<Step>> code) {
    var type =
        ActorType.of(
                "shelf",
                Step.class,
                () ->
                    Actor.stateful(
                            () -> new Shelf(new Tally(List.of(), List.of()), 0),
                            GrowingStateTest::step)
                        .supervised(Restart.always()))
            .withState(Shelf.class)
            .durable()
            .withRows(TALLIES);
    try (var system =
        TestSystem.create(
            "test", t -> t.toleratingCrashes().withSystem(s -> s.withStore(shelves)))) {
      code.accept(system.actor(type, "a"));
    }
  }

  @Test
  @Tag("CC-16")
  void changeInPlaceOfARecordThatCannotBeCopiedIsRejectedAndUndone() {
    for (int start = 0; start < 2; start++) {
      onShelf(shelf -> {
        for (int before : List.of(0, 2)) {
          assertEquals("[] []", shelf.ask(new Step(before)));
          String why = assertThrows(AskException.class, () -> shelf.ask(new Step(1))).getMessage();
          assertTrue(why.matches(".*shelf:a.*component lines.*factory method.*"), why);
        }
      });
    }
  }

  @Test
  @Tag("CC-16")
  void changedRecordThatIsReplacedIsStored() {
    onShelf(shelf -> assertEquals("[3] []", shelf.ask(new Step(3))));
    onShelf(shelf -> assertEquals("[3] []", shelf.ask(new Step(0))));
  }

  @Test
  @Tag("CC-16")
  void changeInPlaceOfARowThatCannotBeCopiedIsStoredWithAPut() {
    onShelf(shelf -> List.of(4, 5, 5).forEach(it -> shelf.ask(new Step(it))));
    onShelf(shelf -> assertEquals("[] [5, 5]", shelf.ask(new Step(0))));
  }
}
