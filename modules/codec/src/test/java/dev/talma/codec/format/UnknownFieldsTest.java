package dev.talma.codec.format;

import static dev.talma.codec.format.Versions.assertFails;
import static dev.talma.codec.format.Versions.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.codec.Removed;
import dev.talma.durable.Translator.LoadedState;
import dev.talma.durable.Translator.WrittenState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that older classes keep the stored fields of newer classes. In the texts, `x` is such a
/// field.
class UnknownFieldsTest {
  record Item(int n) {}

  record Lists(List<Item> open, List<Item> done) {}

  record Pair(@Nullable Item a, @Nullable Item b) {}

  record Keyed(Map<String, Item> items) {}

  private static final String LISTS =
      "{'open':[{'n':1,'x':'one'},{'n':2,'x':'two'}],'done':[],'x':[0.10,{'y':null}]}";
  private static final String PAIR = "{'a':{'n':1,'x':'a'},'b':{'n':2,'x':'b'}}";

  /// {@return the text after some changes, each of which is stored}
  @SafeVarargs
  private static <S> String changed(Class<S> type, String text, UnaryOperator<S>... changes) {
    LoadedState loaded = stored(type, type).loadState(text.replace('\'', '"'));
    S state = type.cast(loaded.state());
    WrittenState written = new WrittenState(text, loaded.writer());
    for (UnaryOperator<S> change : changes) {
      state = change.apply(state);
      written = written.next().write(state);
    }
    return written.text().replace('"', '\'');
  }

  private static <S> void assertAmbiguous(Class<S> type, String text, UnaryOperator<S> change) {
    assertFails(
        IllegalArgumentException.class,
        "The stored state has the field x",
        () -> changed(type, text, change));
  }

  @Test
  @Tag("CC-5")
  void fieldsFollowTheirElements() {
    assertEquals(
        "{'open':[{'n':3},{'n':2,'x':'two'}],'done':[{'n':1,'x':'one'}],'x':[0.10,{'y':null}]}",
        changed(
            Lists.class,
            LISTS,
            it -> new Lists(List.of(new Item(3), it.open.get(1)), List.of(it.open.get(0)))));
    assertEquals(
        "{'open':[{'n':2,'x':'two'},{'n':1,'x':'one'}],'done':[],'x':[0.10,{'y':null}]}",
        changed(Lists.class, LISTS, it -> new Lists(List.of(new Item(2), new Item(1)), it.done)));
  }

  @Test
  @Tag("CC-5")
  void deletedElementTakesItsFieldsAlong() {
    assertEquals(
        "{'open':[{'n':2,'x':'two'},{'n':1}],'done':[],'x':[0.10,{'y':null}]}",
        changed(
            Lists.class,
            LISTS,
            it -> new Lists(it.open.subList(1, 2), it.done),
            it -> new Lists(List.of(it.open.getFirst(), new Item(1)), it.done)));
  }

  @Test
  @Tag("CC-5")
  void changedRecordKeepsTheFieldsOfItsPlace() {
    assertEquals(
        "{'a':{'n':2,'x':'a'},'b':{'n':3,'x':'b'}}",
        changed(
            Pair.class,
            PAIR,
            _ -> new Pair(new Item(9), new Item(9)),
            _ -> new Pair(new Item(2), new Item(3))));
    assertEquals(
        "{'a':{'n':2,'x':'b'},'b':{'n':1,'x':'a'}}",
        changed(Pair.class, PAIR, it -> new Pair(it.b, it.a)));
    assertEquals(
        "{'items':{'k':{'n':5,'x':1}}}",
        changed(
            Keyed.class,
            "{'items':{'k':{'n':1,'x':1}}}",
            _ -> new Keyed(Map.of("k", new Item(5)))));
  }

  @Test
  @Tag("CC-5")
  void ambiguousWriteIsRefused() {
    assertAmbiguous(
        Lists.class, LISTS, it -> new Lists(List.of(new Item(7), it.open.get(1)), it.done));
    assertAmbiguous(
        Lists.class, LISTS, it -> new Lists(it.open.subList(1, 2), List.of(new Item(7))));
    assertAmbiguous(Pair.class, PAIR, it -> new Pair(new Item(7), it.a));
    assertAmbiguous(Pair.class, PAIR, _ -> new Pair(null, new Item(7)));
    assertAmbiguous(
        Keyed.class, "{'items':{'k':{'n':1,'x':1}}}", _ -> new Keyed(Map.of("l", new Item(5))));
    assertAmbiguous(
        Lists.class,
        "{'open':[{'n':1,'x':1},{'n':1,'x':2}],'done':[]}",
        it -> new Lists(List.of(new Item(1)), it.done));
  }

  @Test
  @Tag("CC-5")
  void writerIsUnchangedByWritesThatWereNotStored() {
    LoadedState loaded = stored(Pair.class, Pair.class).loadState(PAIR.replace('\'', '"'));
    WrittenState _ = loaded.writer().write(new Pair(null, null));
    assertEquals(PAIR.replace('\'', '"'), loaded.writer().write(loaded.state()).text());
  }

  sealed interface Phase {
    record Open(int n) implements Phase {}

    record Closed(int n) implements Phase {}
  }

  @Test
  @Tag("CC-5")
  void partOfSealedTypeKeepsFieldsOnlyAsTheSameClass() {
    assertEquals(
        "{'type':'Open','n':2,'type_':1}",
        changed(Phase.class, "{'type':'Open','n':1,'type_':1}", _ -> new Phase.Open(2)));
    assertAmbiguous(Phase.class, "{'type':'Open','n':1,'x':1}", _ -> new Phase.Closed(1));
  }

  record Rebuilding(Item item) {
    Rebuilding {
      item = new Item(Math.abs(item.n));
    }
  }

  record Unique(Set<Item> items) {}

  @Test
  @Tag("CC-5")
  void recordThatTheReadReplacesKeepsItsFieldsOrIsRefused() {
    assertEquals(
        "{'item':{'n':1,'x':1}}", changed(Rebuilding.class, "{'item':{'n':1,'x':1}}", it -> it));
    assertAmbiguous(Rebuilding.class, "{'item':{'n':-1,'x':1}}", it -> it);
    assertAmbiguous(Unique.class, "{'items':[{'n':1,'x':1},{'n':1,'x':2}]}", it -> it);
  }

  record Larger(int n, int x) {}

  @Removed("x")
  record Reduced(int n) {}

  private static String rewritten(Class<?>... states) {
    LoadedState loaded = stored(states).loadState("{\"n\":1,\"x\":2}");
    return loaded.writer().write(loaded.state()).text();
  }

  @Test
  @Tag("CC-6")
  void removedFieldIsErasedButNewerFieldIsKept() {
    assertEquals("{\"n\":1}", rewritten(Larger.class, Item.class));
    assertEquals("{\"n\":1}", rewritten(Larger.class, Item.class, Item.class));
    assertEquals("{\"n\":1}", rewritten(Item.class, Larger.class, Reduced.class));
    assertEquals("{\"n\":1,\"x\":2}", rewritten(Item.class, Larger.class, Item.class));
    assertEquals(
        "{\"n\":1,\"x\":2}", rewritten(Item.class, Item.class), "the newer node began later");
  }
}
