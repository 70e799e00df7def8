package dev.talma.codec.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.codec.JsonTranslator;
import dev.talma.codec.format.Samples.All;
import dev.talma.codec.format.Samples.Counter;
import dev.talma.codec.format.Samples.Pair;
import dev.talma.codec.format.Samples.Tree;
import dev.talma.codec.format.wire.SerializableTypeRegistry;
import dev.talma.durable.UnreadableStateException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests JSON that no store has written, or that somebody has changed by hand.
class JsonHostileTest {
  private final NamedActors actors = new NamedActors();

  record Item(int price, Samples.Color color) {}

  record Cart(List<Item> items, Map<Long, Counter> counters) {}

  record Forest(Tree<Pair<String, Integer>> tree) {}

  record Comment(List<Comment> replies) {}

  private String refusal(Class<?> state, String text) {
    JsonTranslator translator = actors.translator(state, Counter.class);
    return assertThrows(UnreadableStateException.class, () -> translator.readState(text))
        .getMessage();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {"items":[{"price":"x","color":"RED"}]} | in Cart.items[0].price, there is a text where a value of type int belongs
          {"items":[{"price":1.5,"color":"RED"}]} | in Cart.items[0].price, there is a value which is no int
          {"items":[{"price":5000000000,"color":"RED"}]} | in Cart.items[0].price, there is a value which is no int
          {"items":[{"price":1,"color":"PINK"}]} | in Cart.items[0].color, there is a text which is no constant of
          {"items":[{"price":1}]} | JsonHostileTest$Item needs the field color, which the text does not have
          {"items":[true]} | in Cart.items[0], there is a boolean where
          {"items":{}} | in Cart.items, there is an object where an array belongs
          {"counters":{"1":{"type":"Gone"}}} | in Cart.counters[0], there is a Gone, which is no part of
          {"counters":{"1":{}}} | in Cart.counters[0], there is an object where
          {"counters":{"x":{"type":"Get"}}} | in Cart.counters[0], there is a value which is no long
          [] | there is an array where
          5 | there is a number where
          `` | the text ends too early
          {"items":[] | the text is no JSON
          {"items":[]} 5 | the text goes on after its JSON value
          {"items":[],"items":[]} | an object has a field or a key twice, at character 13
          {'items':[]} | the text is no JSON
          """)
  void textThatDoesNotFitIsRefusedWithItsPlace(String text, String part) {
    String message = refusal(Cart.class, text);
    assertTrue(message.startsWith("A state of the actor type \"account\" cannot be read: "));
    assertTrue(message.contains(part), () -> message + " should contain " + part);
  }

  @Test
  void referenceToUnknownActorIsRefused() {
    record Holder(dev.talma.ActorRef<Counter> ref) {}
    assertTrue(refusal(Holder.class, "{\"ref\":\"x\"}").contains("which names no actor"));
    assertTrue(
        refusal(Holder.class, "{\"ref\":\"unknown:x\"}").contains("which cannot be resolved"));
  }

  @Test
  void eachRecordAndEachListCountsAsALevel() {
    JsonTranslator translator = actors.translator(Comment.class, Counter.class);
    Comment thread = new Comment(List.of());
    for (int i = 1; i < 32; i++) {
      thread = new Comment(List.of(thread));
    }
    assertEquals(thread, translator.readState(translator.writeState(thread)));

    Comment longer = new Comment(List.of(thread));
    String message =
        assertThrows(RuntimeException.class, () -> translator.writeState(longer)).getMessage();
    assertTrue(message.contains("nested more than 64 deep"), message);
  }

  @Test
  void deepTextIsRefused() {
    String leaf = "{\"type\":\"Leaf\",\"value\":{\"first\":\"x\",\"second\":1}}";
    String node = "{\"type\":\"Node\",\"left\":" + leaf + ",\"right\":";
    String deep = "{\"tree\":" + node.repeat(70) + leaf + "}".repeat(71);
    assertTrue(refusal(Forest.class, deep).contains("nested more than 64 deep"));
    assertTrue(refusal(Cart.class, "[".repeat(1_000_000)).contains("at most 1,000 levels"));
    String skipped = "{\"unknown\":" + "[".repeat(900) + "]".repeat(900) + "}";
    assertEquals(
        new Cart(List.of(), Map.of()),
        actors.translator(Cart.class, Counter.class).readState(skipped));
  }

  @Test
  @Tag("long")
  void brokenTextsGiveOnlyUnreadableStateException() {
    long seed = Long.getLong("talma.seed", System.nanoTime());
    Random random = new Random(seed);
    RandomValues values =
        new RandomValues(
            random, SerializableTypeRegistry.of(Samples.ROOTS).byName(), actors.refs());
    JsonTranslator translator = actors.translator(All.class, Counter.class);
    List<String> corpus = new ArrayList<>();
    while (corpus.size() < 300) {
      String text = translator.writeState(values.of(All.class));
      if (text.length() < 4_000) {
        corpus.add(text);
      }
    }
    int read = 0;
    for (int i = 0; i < 20_000; i++) {
      String text = mutated(corpus.get(i % corpus.size()), corpus, random);
      try {
        assertTrue(translator.readState(text) instanceof All);
        read++;
      } catch (UnreadableStateException e) {
        // this exception is allowed
      } catch (Throwable e) {
        throw new AssertionError("-Dtalma.seed=" + seed + " with " + text, e);
      }
    }
    assertTrue(read > 0, "Nothing was read at all, with -Dtalma.seed=" + seed);
  }

  private static String mutated(String original, List<String> corpus, Random random) {
    StringBuilder text = new StringBuilder(original);
    for (int changes = random.nextInt(1, 4); changes > 0 && !text.isEmpty(); changes--) {
      int place = random.nextInt(text.length());
      String other = corpus.get(random.nextInt(corpus.size()));
      int from = random.nextInt(other.length());
      String piece = other.substring(from, Math.min(other.length(), from + random.nextInt(20)));
      switch (random.nextInt(5)) {
        case 0 ->
            text.setCharAt(place, "0123456789-+.eE\"{}[]:,\\ntrue".charAt(random.nextInt(28)));
        case 1 -> text.deleteCharAt(place);
        case 2 -> text.setLength(place);
        case 3 -> text.insert(place, piece);
        default -> text.replace(place, Math.min(text.length(), place + piece.length()), piece);
      }
    }
    return text.toString();
  }
}
