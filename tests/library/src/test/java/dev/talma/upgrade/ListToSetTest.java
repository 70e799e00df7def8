package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.codec.JsonTranslator;
import dev.talma.codec.format.json.ActorJsonCodec;
import dev.talma.durable.UnreadableStateException;
import dev.talma.store.MemoryStore;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A field of a state changes from a list to a set.
@SuppressWarnings("SameNameButDifferent") // the versions of a class have one name
class ListToSetTest {
  interface WithList {
    record Cart(List<String> items) {}
  }

  interface WithSet {
    record Cart(Set<String> items) {}
  }

  interface Distinct {
    record Cart(List<String> items) {
      public Cart {
        items = items.stream().distinct().toList();
      }
    }
  }

  interface Extended {
    record Cart(List<String> items, long cents) {}
  }

  interface Renamed {
    record Cart(List<String> items, long price) {}
  }

  private static final WithList.Cart TWO_TEAS = new WithList.Cart(List.of("tea", "tea", "jam"));
  private static final WithSet.Cart EMPTY = new WithSet.Cart(Set.of());

  private final MemoryStore store = new MemoryStore();
  private final StateDeploys deploys = new StateDeploys(() -> store);

  @Test
  @Tag("CC-15")
  void stateWithDuplicatesIsUnreadableAndStays() {
    deploys.overwrite(TWO_TEAS);

    for (int start = 0; start < 2; start++) {
      String why = assertThrows(AskException.class, () -> deploys.read(EMPTY)).getMessage();
      assertTrue(why.matches(".*account:ada.*Cart.items.*only 2 of the 3.*distinct.*"), why);
    }
    assertEquals("Cart[items=[tea, tea, jam]]", deploys.read(new WithList.Cart(List.of())));
  }

  @Test
  @Tag("CC-15")
  void stateWithoutDuplicatesOpens() {
    deploys.overwrite(new WithList.Cart(List.of("tea", "jam")));

    assertEquals("Cart[items=[tea, jam]]", deploys.read(EMPTY));
  }

  @Test
  @Tag("CC-15")
  void constructorDropsDuplicatesOnPurpose() {
    deploys.overwrite(TWO_TEAS);
    deploys.change(new Distinct.Cart(List.of()), it -> new Distinct.Cart(it.items()));

    assertEquals("Cart[items=[tea, jam]]", deploys.read(EMPTY));
  }

  @Test
  @Tag("CC-15")
  void rollbackToASetOpens() {
    deploys.overwrite(EMPTY);
    deploys.overwrite(TWO_TEAS);

    assertEquals("Cart[items=[tea, jam]]", deploys.read(EMPTY));
  }

  private <E> List<E> emitAndRead(Class<E> events, E event) {
    var type =
        ActorType.statefulFrom(
                "log",
                Kiosks.Show.class,
                Integer.class,
                0,
                (count, show, ctx) -> {
                  ctx.emit(event);
                  ctx.reply(show, "emitted");
                  return count + 1;
                })
            .durable()
            .withEvents(events);
    try (var system = ActorSystem.create("shop", s -> s.withStore(store).withTypes(type))) {
      system.actor(type, "ada").ask(new Kiosks.Show());
      return system.events(type, events, "ada", 0, 1).stream().map(it -> it.value()).toList();
    }
  }

  @Test
  @Tag("CC-15")
  void eventWithDuplicatesIsUnreadableAndStays() {
    emitAndRead(WithList.Cart.class, TWO_TEAS);

    String why =
        assertThrows(UnreadableStateException.class, () -> emitAndRead(WithSet.Cart.class, EMPTY))
            .getMessage();
    assertTrue(why.contains("only 2 of the 3"), why);
    assertEquals(List.of(TWO_TEAS), emitAndRead(WithList.Cart.class, TWO_TEAS));
  }

  @Test
  @Tag("CC-15")
  void eventWithoutDuplicatesOpens() {
    emitAndRead(WithList.Cart.class, new WithList.Cart(List.of("tea")));

    assertEquals(List.of(new WithSet.Cart(Set.of("tea"))), emitAndRead(WithSet.Cart.class, EMPTY));
  }

  private static JsonTranslator translator(Class<?> state) {
    return JsonTranslator.of(StateDeploys.type(state), null);
  }

  private static String unmarkedSchema(Class<?> state) {
    return new ActorJsonCodec(StateDeploys.type(state), null).schema();
  }

  @Test
  @Tag("CC-15")
  void changeUnderAReleaseWithoutMarksOpens() {
    var sets =
        translator(WithSet.Cart.class).withHistory(List.of(unmarkedSchema(WithList.Cart.class)));

    assertEquals(
        new WithSet.Cart(Set.of("tea")), sets.loadState("{\"items\":[\"tea\",\"tea\"]}").state());
  }

  @Test
  @Tag("CC-15")
  void listThatAlsoRanWithoutMarksKeepsItsDuplicates() {
    List<String> history =
        List.of(unmarkedSchema(WithList.Cart.class), translator(WithList.Cart.class).schema());
    var sets = translator(WithSet.Cart.class).withHistory(history);

    assertThrows(
        UnreadableStateException.class, () -> sets.loadState("{\"items\":[\"tea\",\"tea\"]}"));
  }

  @Test
  @Tag("CC-15")
  void markedSchemaOfOlderClassesIsNoNewVersion() {
    List<String> history =
        List.of(
            unmarkedSchema(WithList.Cart.class),
            unmarkedSchema(Extended.Cart.class),
            translator(WithList.Cart.class).schema());

    assertEquals(Optional.empty(), translator(Extended.Cart.class).withHistory(history).refusal());
    assertFalse(translator(Renamed.Cart.class).withHistory(history).refusal().isEmpty());
  }
}
