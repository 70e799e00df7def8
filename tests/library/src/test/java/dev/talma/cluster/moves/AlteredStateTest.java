package dev.talma.cluster.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.durable.Rows;
import dev.talma.store.MemoryStore;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.ExpectationError;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// A state that a load would alter is rejected. If correct programs have such states, too, it is
/// stored, and causes one warning and no problem.
@Tag("C-65")
class AlteredStateTest {
  record Save() implements Request<Save, Boolean> {}

  record Book(Map<Integer, String> prices) {}

  record SortedBook(SortedMap<Integer, String> prices) {}

  record Ids(Collection<String> all) {}

  record Days(Set<DayOfWeek> open, Map<DayOfWeek, Integer> hours) {}

  record Twins(int[] first, int[] second) {}

  private static final class Bounded extends LinkedHashMap<Integer, String> {
    private static final long serialVersionUID = 1;

    @Override
    protected boolean removeEldestEntry(Map.Entry<Integer, String> eldest) {
      return size() > 1;
    }
  }

  record Bank(Map<String, Ids> byId, Optional<Ids> last) {}

  private final LoggedErrors log = new LoggedErrors(Level.WARN);

  @AfterEach
  void closeLog() {
    log.close();
  }

  private static ActorType<Save> type(Class<?> state, Consumer<Context<Save>> code) {
    return ActorType.of(
            "shop",
            Save.class,
            () ->
                Actor.<Save>handler(() ->
                    new Handler<>() {
                      @Override
                      public void init(Context<Save> ctx) {
                        var _ = ctx.saved(Object.class);
                      }

                      @Override
                      public void handle(Save save, Context<Save> ctx) {
                        code.accept(ctx);
                        ctx.reply(save, true);
                      }
                    }))
        .withState(state);
  }

  private List<String> warningsAfterOneSave(ActorType<Save> type) {
    try (var system = ActorSystem.create("shop", s -> s.withStore(new MemoryStore()))) {
      assertTrue(system.actor(type, "1").ask(new Save()));
      List<String> warnings = log.all("altered_state");
      assertTrue(system.actor(type, "2").ask(new Save()));
      assertEquals(warnings, log.all("altered_state"), "a second actor of the type");
      assertEquals(List.of(), system.problems().now());
      return warnings;
    }
  }

  static Stream<Arguments> altered() {
    var shared = new Ids(new ArrayList<>());
    int[] numbers = {1};
    return Stream.of(
        Arguments.of(new Twins(numbers, numbers), "Twins.second", "one place"),
        Arguments.of(new Ids(Set.of("a")), "Ids.all", "a Set"),
        Arguments.of(
            new Days(EnumSet.noneOf(DayOfWeek.class), Map.of()), "Days.open", "an EnumSet"),
        Arguments.of(
            new Days(Set.of(), new EnumMap<>(DayOfWeek.class)), "Days.hours", "an EnumMap"),
        Arguments.of(new Bank(Map.of("ada", shared), Optional.of(shared)), "Ids.all", "one place"));
  }

  @ParameterizedTest
  @MethodSource("altered")
  void warningNamesTheFieldAndTheRemedy(Object state, String field, String remedy) {
    List<String> warnings =
        warningsAfterOneSave(type(state.getClass(), ctx -> ctx.save(state)).durable());
    assertEquals(1, warnings.size());
    assertTrue(
        warnings.getFirst().contains(field) && warnings.getFirst().contains(remedy),
        warnings::toString);
  }

  @SuppressWarnings("IdentityHashMapBoxing") // only the class of the map matters
  static Stream<Arguments> rejected() {
    return Stream.of(
        Arguments.of(new Book(new Bounded()), "Book.prices", "a plain one"),
        Arguments.of(new Book(new TreeMap<>()), "Book.prices", "a SortedMap"),
        Arguments.of(new Ids(new HashSet<>()), "Ids.all", "a Set"),
        Arguments.of(new Book(new IdentityHashMap<>()), "Book.prices", "an id as its key"),
        Arguments.of(new Ids(new PriorityQueue<>()), "Ids.all", "a SortedSet"),
        Arguments.of(
            new Bank(Map.of("ada", new Ids(new HashSet<>())), Optional.empty()),
            "Ids.all",
            "a Set"),
        Arguments.of(new Days(new TreeSet<>(), Map.of()), "Days.open", "a SortedSet"));
  }

  private static String rejection(ActorType<Save> type, int savesBefore) {
    try (var system =
        TestSystem.create(
            "shop", t -> t.toleratingCrashes().withSystem(s -> s.withStore(new MemoryStore())))) {
      var actor = system.actor(type, "1");
      for (int i = 0; i < savesBefore; i++) {
        assertTrue(actor.ask(new Save()));
      }
      return assertThrows(AskException.class, () -> actor.ask(new Save())).getMessage();
    }
  }

  @ParameterizedTest
  @MethodSource("rejected")
  @Tag("CC-14")
  void rejectionNamesTheActorTheFieldAndTheRemedy(Object state, String field, String remedy) {
    String why = rejection(type(state.getClass(), ctx -> ctx.save(state)).durable(), 0);
    assertTrue(why.contains("shop:1") && why.contains(field) && why.contains(remedy), why);
  }

  @Test
  @Tag("CC-14")
  void eachSaveIsChecked() {
    var saves = new AtomicInteger();
    var type =
        type(
            Book.class,
            ctx ->
                ctx.save(
                    new Book(saves.incrementAndGet() <= 150 ? new HashMap<>() : new TreeMap<>())));
    assertTrue(rejection(type.durable(), 150).contains("a SortedMap"));
  }

  record SelfSorting(Map<Integer, String> prices) {
    SelfSorting {
      prices = new TreeMap<>(prices);
    }
  }

  @Test
  @Tag("CC-14")
  void collectionThatALoadDoesNotAlterForTheProgramIsStored() {
    var sorted = new TreeMap<>(Map.of(2, "b", 1, "a"));
    for (Object state :
        List.of(
            new SelfSorting(sorted),
            new Book(new LinkedHashMap<>(sorted)),
            new Book(Collections.unmodifiableMap(sorted)))) {
      List<String> _ =
          warningsAfterOneSave(type(state.getClass(), ctx -> ctx.save(state)).durable());
    }
  }

  @Test
  void statesThatALoadPreservesCauseNoWarning() {
    var immutable = new Ids(List.of("a"));
    for (Object state :
        List.of(
            new SortedBook(new TreeMap<>()),
            new Book(new HashMap<>()),
            new Days(new HashSet<>(), Map.of()),
            new Bank(Map.of("ada", immutable), Optional.of(immutable)))) {
      assertEquals(
          List.of(),
          warningsAfterOneSave(type(state.getClass(), ctx -> ctx.save(state)).durable()));
    }
  }

  @Test
  void valueOfARowIsCheckedToo() {
    var books = Rows.of("books", Book.class);
    var type = type(Integer.class, ctx -> ctx.rows(books).put("a", new Book(new TreeMap<>())));
    String why = rejection(type.durable().withRows(books), 0);
    assertTrue(why.contains("rows \"books\"") && why.contains("a SortedMap"), why);
  }

  @Test
  void trialMovesFailTheNextAskAndTheClose() {
    var system = TestSystem.create("shop");
    var actor =
        system.actor(
            TestActors.moving(type(Book.class, ctx -> ctx.save(new Book(new TreeMap<>())))), "1");
    assertTrue(actor.ask(new Save()));
    system.settle();
    assertThrows(AskException.class, () -> actor.ask(new Save()));
    assertTrue(
        assertThrows(ExpectationError.class, system::close).getMessage().contains("SortedMap"));
  }
}
