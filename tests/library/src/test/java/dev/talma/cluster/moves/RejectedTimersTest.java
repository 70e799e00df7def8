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
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.Supervision;
import dev.talma.observation.Problem;
import dev.talma.otp.CallResult;
import dev.talma.otp.CastResult;
import dev.talma.otp.GenServer;
import dev.talma.otp.InitResult;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Carts in a cluster that set a timer without a key for each item with a negative number.
class RejectedTimersTest {
  private static final Duration HOUR = Duration.ofHours(1);

  sealed interface Cart {}

  record Add(int items) implements Cart, Request<Cart, Integer> {}

  record Price() implements Cart {}

  record Expire() implements Cart {}

  private final AtomicInteger expired = new AtomicInteger();
  private final LoggedErrors log = new LoggedErrors(Level.WARN);

  @AfterEach
  void close() {
    log.close();
  }

  private int step(int items, Cart message, Context<Cart> ctx) {
    if (message instanceof Expire) {
      expired.incrementAndGet();
    }
    if (!(message instanceof Add add)) {
      return items;
    }
    if (add.items() < 0) {
      try {
        ctx.schedule(new Price(), Duration.ofDays(1));
      } catch (IllegalStateException e) {
        throw new IllegalArgumentException("a wrapper of the program", e);
      }
    } else if (add.items() > 0) {
      ctx.timers().start("expiry", new Expire(), HOUR);
    }
    ctx.reply(add, items + add.items());
    return items + add.items();
  }

  private Actor<Cart> loop() {
    return (mailbox, ctx) -> {
      int items = ctx.saved(Integer.class).orElse(0);
      for (Cart message : mailbox) {
        items = step(items, message, ctx);
        ctx.save(items);
      }
    };
  }

  private final class Saving implements Handler<Cart> {
    private int items;

    @Override
    public void init(Context<Cart> ctx) {
      items = ctx.saved(Integer.class).orElse(0);
    }

    @Override
    public void handle(Cart message, Context<Cart> ctx) {
      items = step(items, message, ctx);
      ctx.save(items);
    }
  }

  private static final class Polling extends GenServer<Cart, Integer> {
    @Override
    protected InitResult<Integer> init() {
      return ok(0, continueWith(new Price()));
    }

    @Override
    protected CastResult<Integer> handleContinue(Cart price, Integer items) {
      ctx().schedule(price, HOUR);
      return noReply(items);
    }

    @Override
    protected CastResult<Integer> handleInfo(Cart price, Integer items) {
      return handleContinue(price, items);
    }

    @Override
    protected CallResult<Integer> handleCall(Request<Cart, ?> add, Integer items) {
      return reply((Add) add, -1, -1);
    }
  }

  private static ActorType<Cart> type(String name, Supplier<Actor<Cart>> code) {
    return ActorType.of(name, Cart.class, code).withRole("worker");
  }

  @Test
  @Tag("C-74")
  void actorKeepsItsStateAndItsTimersAfterTheRejectionUnderEachSupervision() {
    Map<String, Supplier<Actor<Cart>>> styles =
        Map.of(
            "loop", this::loop,
            "handler", () -> Actor.handler(Saving::new),
            "stateful", () -> Actor.<Cart, Integer>stateful(() -> 0, this::step));
    Map<String, Supervision> supervisions =
        Map.of(
            "stop",
            Supervision.stop(),
            "restart",
            Restart.always(),
            "escalate",
            Supervision.escalate());
    List<ActorType<Cart>> types = new ArrayList<>();
    styles.forEach((style, code) ->
        supervisions.forEach((name, it) ->
            types.add(
                type(style + "-" + name, () -> code.get().supervised(it))
                    .withState(Integer.class))));
    styles.forEach((style, code) ->
        types.add(type(style + "-durable", code).withState(Integer.class).durable()));
    try (var cluster = new Deploys(1, types)) {
      for (var type : types) {
        ActorRef<Cart> cart = cluster.caller().actor(type, "1");
        assertEquals(2, cart.ask(new Add(2)));
        assertThrows(AskException.class, () -> cart.ask(new Add(-1)), type::name);
        assertEquals(2, cart.ask(new Add(0)), type::name);
      }
      cluster.time.advance(HOUR);
      Await.until("each timer with a key has fired", () -> expired.get() == types.size());
    }
  }

  @Test
  @Tag("C-74")
  void rejectionNamesTheActorTheMessageAndTheRemedy() {
    var type =
        ActorType.stateful(
            "cart",
            Cart.class,
            Integer.class,
            () -> 0,
            (items, _, ctx) -> {
              ctx.scheduleEvery(new Price(), HOUR);
              return items;
            });
    try (var cluster = new Deploys(1, List.of(type))) {
      var cart = cluster.caller().actor(type, "ada");
      String text = assertThrows(AskException.class, () -> cart.ask(new Add(1))).toString();
      for (String part : List.of("cart:ada", "for Price", "ctx.timers()")) {
        assertTrue(text.contains(part), text);
      }
    }
  }

  @Test
  @Tag("C-74")
  void timerIsAllowedWithOnRestoreInAPollOfTheStartAndWithoutAState() {
    Actor<Cart> restoring =
        (mailbox, ctx) -> {
          ctx.onRestore(Integer.class, (Integer items) -> items);
          loop().run(mailbox, ctx);
        };
    List<ActorType<Cart>> types =
        List.of(
            type("restoring", () -> restoring).withState(Integer.class),
            type("server", () -> GenServer.actor(Polling::new)).withState(Integer.class),
            type("durable", () -> restoring).withState(Integer.class).durable(),
            type("plain", this::loop),
            type("empty", this::loop).withConstantInitialState());
    try (var cluster = new Deploys(1, types)) {
      for (var type : types) {
        assertEquals(-1, cluster.caller().actor(type, "1").ask(new Add(-1)), type::name);
      }
      assertEquals(-1, cluster.caller().spawn(loop()).ask(new Add(-1)));
      cluster.time.advance(HOUR);
      assertEquals(-1, cluster.caller().actor(types.get(1), "1").ask(new Add(-1)));
    }
  }

  enum Cue implements Cart {
    REFRESH,
    RELEASE
  }

  @Test
  @Tag("C-74")
  void keyThatCannotMoveAndAConstantThatTheStartSchedulesAreRejected() {
    Supplier<Actor<Cart>> code =
        () ->
            Actor.<Cart, Integer>stateful(
                Cart.class,
                ctx -> {
                  ctx.schedule(Cue.REFRESH, HOUR);
                  return 0;
                },
                (items, message, ctx) -> {
                  Add add = (Add) message;
                  switch (add.items()) {
                    case 2 -> ctx.timers().start(List.of("seat", 7), Cue.RELEASE, HOUR);
                    case 3 -> ctx.schedule(Cue.REFRESH, HOUR);
                    default -> ctx.timers().start(new Object(), Cue.RELEASE, HOUR);
                  }
                  ctx.reply(add, add.items());
                  return items;
                });
    ActorType<Cart> type = type("seat", code).withState(Integer.class);
    try (var cluster = new Deploys(1, List.of(type))) {
      ActorRef<Cart> seat = cluster.caller().actor(type, "1");
      assertEquals(2, seat.ask(new Add(2)));
      String constant = assertThrows(AskException.class, () -> seat.ask(new Add(3))).getMessage();
      assertTrue(constant.contains("a timer without a key"), constant);
      String key = assertThrows(AskException.class, () -> seat.ask(new Add(4))).getMessage();
      assertTrue(key.contains("whose key is a java.lang.Object"), key);
    }
  }

  private static ActorType<Cart> confirmingFirst() {
    return ActorType.stateful(
        "seat",
        Cart.class,
        Integer.class,
        () -> 0,
        (held, message, ctx) -> {
          ctx.reply((Add) message, held);
          ctx.schedule(new Expire(), HOUR);
          return held + 1;
        });
  }

  @Test
  @Tag("C-74")
  void callAfterAReplySucceedsAndIsReportedUntilTheClusterCloses() {
    ActorType<Cart> type = confirmingFirst();
    var cluster = new Deploys(1, List.of(type));
    ActorRef<Cart> seat = cluster.caller().actor(type, "1");
    assertEquals(List.of(0, 1), List.of(seat.ask(new Add(1)), seat.ask(new Add(1))));

    Problem problem = cluster.oldest().problems().now().getFirst();
    assertEquals(
        List.of(Problem.Kind.UNMOVABLE, "seat"), List.of(problem.kind(), problem.subject()));
    assertEquals(1, log.all("[problem unmovable]").size());
    cluster.roll();
    assertEquals(
        problem.detail(), assertThrows(IllegalStateException.class, cluster::close).getMessage());
  }

  @Test
  @Tag("C-74")
  void callAfterAReplyFailsATestOfMovesAfterItsMessage() {
    var system = TestSystem.create("shop");
    assertEquals(0, system.actor(TestActors.moving(confirmingFirst()), "1").ask(new Add(1)));

    system.settle();
    String failure = assertThrows(AssertionError.class, system::close).getMessage();
    assertTrue(failure.contains("a timer without a key"), failure);
  }
}
