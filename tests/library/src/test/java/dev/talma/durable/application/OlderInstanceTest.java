package dev.talma.durable.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Request;
import dev.talma.durable.Storage;
import dev.talma.testkit.Await;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An instance stores nothing that a running instance of an older release cannot read.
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
  void newValuesWaitUntilTheOlderInstanceHasLeft() {
    ActorSystem first = start("first", bags);
    assertEquals(2, first.actor(bags, "alone").ask(WITH_NULL));
    ActorSystem second = start("second", bags);
    assertEquals(2, second.actor(bags, "beside an equal").ask(WITH_NULL));
    first.close();
    second.close();

    sql(
        "insert into talma_instance values (7, 'old (process 1)', '{other}', null, 0, now() + interval '1 hour')");
    ActorSystem next = start("next", bags);
    assertThrows(AskException.class, () -> next.actor(bags, "ada").ask(WITH_NULL));
    assertEquals(
        List.of(), sql("select body from talma_state where name = 'ada' and body is not null"));
    String why =
        assertThrows(
                IllegalArgumentException.class,
                () ->
                    Storage.of(next)
                        .translator("bag")
                        .writeValues(Map.of("content", new Bag(List.of()))))
            .getMessage();
    assertTrue(why.contains("Upgrade all nodes first"), why);

    sql("delete from talma_instance where id = 7");
    Await.untilPasses(
        PATIENCE, () -> assertEquals(false, Storage.of(next).references().hasOlderNodes()));
    assertEquals(2, next.actor(bags, "bob").ask(WITH_NULL));
  }
}
