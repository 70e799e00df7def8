package dev.talma.cluster.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.Supervision;
import dev.talma.TargetStoppedException;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.store.MemoryStore;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the short form `ActorType.stateful` against the long form.
class StatefulTypeTest {
  record Add(String amount) implements Request<Add, Integer> {}

  private static final ActorType<Add> SHORT =
      ActorType.stateful("sum", Add.class, Integer.class, () -> 0, StatefulTypeTest::add);
  private static final ActorType<Add> LONG =
      ActorType.of(
              "sum",
              Add.class,
              () ->
                  Actor.<Add, Integer>stateful(() -> 0, StatefulTypeTest::add)
                      .supervised(Supervision.resume()))
          .withState(Integer.class);

  private static int add(int sum, Add add, Context<Add> ctx) {
    int next = sum + Integer.parseInt(add.amount());
    ctx.reply(add, next);
    return next;
  }

  @ParameterizedTest(name = "durable: {0}")
  @ValueSource(booleans = {false, true})
  void stateSurvivesBadMessagesAndDeploysBetweenBothForms(boolean isDurable) {
    var store = new MemoryStore();
    try (var cluster = DevelopmentCluster.start(1, c -> c.withSystem(s -> s.withStore(store)))) {
      int sum = 0;
      for (ActorType<Add> form : List.of(LONG, SHORT, LONG)) {
        ActorType<Add> type = isDurable ? form.durable() : form;
        cluster.add(c -> c.withTypes(type));
        cluster.leave(cluster.node(0));
        ActorRef<Add> ada = cluster.actor(type, "ada");
        assertThrows(TargetStoppedException.class, () -> ada.ask(new Add("five")));
        assertEquals(++sum, ada.ask(new Add("1")));
      }
    }
  }

  @Test
  void initialFunctionGetsTheContextAndAStoredStateWins() {
    var store = new MemoryStore();
    var type =
        ActorType.stateful(
                "sum",
                Add.class,
                Integer.class,
                ctx -> ctx.self().name().length(),
                (sum, add, ctx) -> add(sum, add, ctx))
            .durable();
    for (int run = 1; run <= 2; run++) {
      try (var system = ActorSystem.create("sums", s -> s.withStore(store))) {
        assertEquals(3 + run, system.actor(type, "ada").ask(new Add("1")));
        assertEquals(5 + run, system.actor(type, "grace").ask(new Add("1")));
      }
    }
  }
}
