package dev.talma.cluster.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import dev.talma.streams.TopicType;
import dev.talma.support.LoggedErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Traders in a cluster that count their orders, and subscribe to prices when an order says so.
@Tag("C-95")
class RejectedSubscriptionsTest {
  sealed interface Trader {}

  record Order(boolean subscribes) implements Trader, Request<Trader, Integer> {}

  record Seen() implements Trader {}

  record Watch(ActorRef<Integer> to) implements Subscribe<Watch, Integer> {}

  private static final TopicType<Integer> PRICES = TopicType.of("prices", Integer.class);
  private static final ActorType<Watch> FEED =
      ActorType.of(
          "feed",
          Watch.class,
          () ->
              Actor.<Watch>handler(
                  () -> (watch, ctx) -> Subscribers.of(ctx, Watch.class).add(watch, 1)));

  private final LoggedErrors log = new LoggedErrors(Level.WARN);
  private boolean isTopic;

  @AfterEach
  void close() {
    log.close();
  }

  private void subscribe(Context<Trader> ctx) {
    var _ =
        isTopic
            ? PRICES.on(ctx.system(), "gold").subscribe(ctx, _ -> new Seen())
            : ActorStream.of(ctx.system(), FEED, "gold", Watch::new)
                .subscribe(ctx, _ -> new Seen(), _ -> new Seen());
  }

  private int step(int orders, Trader message, Context<Trader> ctx) {
    if (!(message instanceof Order order)) {
      return orders;
    }
    if (order.subscribes()) {
      subscribe(ctx);
    }
    ctx.reply(order, orders + 1);
    return orders + 1;
  }

  private ActorType<Trader> loop(String name, Consumer<Context<Trader>> start) {
    Actor<Trader> code =
        (mailbox, ctx) -> {
          start.accept(ctx);
          int orders = ctx.saved(Integer.class).orElse(0);
          for (Trader message : mailbox) {
            orders = step(orders, message, ctx);
            ctx.save(orders);
          }
        };
    return ActorType.of(name, Trader.class, () -> code);
  }

  private static Deploys cluster(List<ActorType<Trader>> traders) {
    List<ActorType<?>> all = new ArrayList<>(traders);
    all.add(FEED);
    return new Deploys(1, all, c -> c.withTypes(PRICES.actors()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void subscriptionInAMessageFailsAndTheActorKeepsItsState(boolean isTopic) {
    this.isTopic = isTopic;
    List<ActorType<Trader>> types =
        List.of(
            loop("loop", _ -> {}).withState(Integer.class),
            ActorType.stateful("stateful", Trader.class, Integer.class, () -> 0, this::step));
    try (var cluster = cluster(types)) {
      for (var type : types) {
        ActorRef<Trader> trader = cluster.caller().actor(type, "ada");
        assertEquals(1, trader.ask(new Order(false)));
        String text =
            assertThrows(AskException.class, () -> trader.ask(new Order(true))).toString();
        assertTrue(text.contains("lose a subscription") && text.contains("onRestore"), text);
        assertEquals(2, trader.ask(new Order(false)), type::name);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void subscriptionIsAllowedIfTheStartRenewsItOrNoStateMovesInMemory(boolean isTopic) {
    this.isTopic = isTopic;
    Consumer<Context<Trader>> restores =
        ctx ->
            ctx.<Integer>onRestore(
                Integer.class,
                orders -> {
                  subscribe(ctx);
                  return orders;
                });
    List<ActorType<Trader>> types =
        List.of(
            loop("renewing", this::subscribe).withState(Integer.class),
            loop("restoring", restores).withState(Integer.class),
            loop("durable", _ -> {}).withState(Integer.class).durable(),
            loop("empty", _ -> {}).withConstantInitialState());
    try (var cluster = cluster(types)) {
      for (var type : types) {
        assertEquals(1, cluster.caller().actor(type, "ada").ask(new Order(true)), type::name);
      }
    }
  }
}
