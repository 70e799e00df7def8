package dev.talma.durable.application;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.durable.Storage;
import dev.talma.durable.Translator;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An instance of the last release limits nothing that an instance of this release stores.
@Tag("gate")
class OlderInstanceTest extends Service {
  record Bag(List<String> items) implements Request<Bag, Integer> {}

  private static final Bag WITH_NULL = new Bag(Arrays.asList("tea", null));

  private final ActorType<Bag> bags =
      ActorType.statefulFrom(
              "bag",
              Bag.class,
              Bag.class,
              new Bag(List.of()),
              (_, bag, ctx) -> {
                ctx.reply(bag, bag.items.size());
                return bag;
              })
          .durable();

  @Test
  @Tag("CC-1")
  void nullsAndUndeclaredValuesAreStoredBesideTheLastRelease() {
    start("first", bags).actor(bags, "ada").ask(new Bag(List.of()));
    sql(
        "insert into talma_instance values (7, 'old (process 1, release 14)', '{other}', null, 0, now() + interval '1 hour')");
    ActorSystem next = start("next", bags);
    assertEquals(2, next.actor(bags, "bob").ask(WITH_NULL));
    Translator translator = Storage.of(next).translator("bag");
    Map<String, Object> values = Map.of("content", WITH_NULL);
    assertEquals(values, translator.readValues(translator.writeValues(values)));
  }

  @Test
  void instanceNamesItsReleaseAsTheLastReleaseExpects() {
    start("shop", bags).actor(bags, "ada").ask(WITH_NULL);
    assertEquals(1, sql("select id from talma_instance where name ~ ', release \\d+\\)'").size());
  }
}
