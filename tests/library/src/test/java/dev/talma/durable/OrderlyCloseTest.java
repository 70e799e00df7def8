package dev.talma.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Restart;
import dev.talma.SystemClosedException;
import dev.talma.UnfinishedWorkException;
import dev.talma.otp.CastResult;
import dev.talma.otp.GenServer;
import dev.talma.otp.InitResult;
import dev.talma.routing.Router;
import dev.talma.routing.Routing;
import dev.talma.store.MemoryStore;
import dev.talma.streams.Topic;
import dev.talma.streams.TopicType;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An orderly close finishes what was accepted before it, by whatever way it came.
class OrderlyCloseTest {
  private static final TopicType<String> NEWS = TopicType.of("news", String.class);
  private static final Duration PATIENCE = Duration.ofSeconds(50);

  private final Queue<String> handled = new ConcurrentLinkedQueue<>();

  private CompletableFuture<?> reader = CompletableFuture.completedFuture(true);

  private Actor<String> sink() {
    return Actor.handler(() ->
        (text, _) -> {
          if (text.equals("bad")) {
            throw new IllegalArgumentException(text);
          }
          handled.add(text);
        });
  }

  private final class Sink extends GenServer<String, Integer> {
    @Override
    protected InitResult<Integer> init() {
      return ok(0);
    }

    @Override
    protected CastResult<Integer> handleCast(String text, Integer state) {
      handled.add(text);
      return noReply(state);
    }
  }

  /// {@return for each kind of delivery, the code that sets it up}
  private Map<String, Supplier<Consumer<String>>> ways(ActorSystem system) {
    var named = ActorType.of("named", String.class, () -> sink());
    var durable =
        ActorType.of("durable", String.class, () -> sink()).withState(Integer.class).durable();
    Map<String, Supplier<Consumer<String>>> ways = new TreeMap<>();
    ways.put("send", () -> system.spawn(sink())::send);
    ways.put("name", () -> system.actor(named, "a")::send);
    ways.put("durable", () -> system.actor(durable, "a")::send);
    ways.put(
        "group",
        () -> {
          ActorRef<String> routee = system.actor(named, "b");
          var group = system.spawn(Router.group(List.of(routee), Routing.roundRobin()));
          routee.stop(); // so its next actor is younger than the router
          return group::send;
        });
    ways.put(
        "pool",
        () -> {
          var pool =
              system.spawn(
                  Router.pool(
                      2, sink().supervised(Restart.always()), Routing.byKey(String::length)));
          return text -> {
            if (text.equals("pool 0")) {
              pool.send("bad");
            }
            pool.send(text);
          };
        });
    ways.put(
        "cast",
        () -> {
          var pool = system.spawn(Router.pool(2, GenServer.actor(Sink::new), Routing.roundRobin()));
          return text -> GenServer.cast(pool, text);
        });
    ways.put("adapter", () -> inActor(system, ctx -> ctx.adapt(String.class, it -> it))::send);
    ways.put("topic", () -> subscribed(system, "direct")::publish);
    ways.put(
        "publisher",
        () -> {
          Topic<String> topic = subscribed(system, "indirect");
          return system.spawn(Actor.<String>handler(() -> (text, _) -> topic.publish(text)))::send;
        });
    ways.put(
        "stream",
        () -> {
          Topic<String> topic = NEWS.on(system, "stream");
          var begun = new CompletableFuture<Boolean>();
          reader =
              CompletableFuture.runAsync(
                  () ->
                      assertThrows(
                          SystemClosedException.class,
                          () ->
                              topic.stream("first")
                                  .withBuffer(10_000)
                                  .forEach(text -> {
                                    if (!begun.complete(true)) {
                                      handled.add(text);
                                    }
                                  })),
                  Thread::startVirtualThread);
          assertTrue(begun.join());
          return topic::publish;
        });
    return ways;
  }

  private Topic<String> subscribed(ActorSystem system, String name) {
    Topic<String> topic = NEWS.on(system, name);
    var _ = inActor(system, ctx -> topic.subscribe(ctx, it -> it));
    return topic;
  }

  private <T> T inActor(ActorSystem system, Function<Context<String>, T> start) {
    var result = new CompletableFuture<T>();
    ActorRef<String> _ =
        system.spawn((mailbox, ctx) -> {
          result.complete(start.apply(ctx));
          mailbox.forEach(handled::add);
        });
    return result.join();
  }

  @Test
  @Tag("long")
  @Tag("CL-1")
  void closeAtARandomMomentLosesNoMessage() {
    for (int round = 0; round < 20 * Integer.getInteger("talma.rounds", 1); round++) {
      long seed = Long.getLong("talma.seed", 1) + round;
      var random = new Random(seed);
      Set<String> sent = new TreeSet<>();
      handled.clear();
      try (var system =
          ActorSystem.create(
              "shop",
              s ->
                  s.withStore(new MemoryStore())
                      .withShutdownTimeout(PATIENCE)
                      .withStopTimeout(PATIENCE))) {
        var ways = new ArrayList<>(ways(system).entrySet());
        Collections.shuffle(ways, random);
        Map<String, Consumer<String>> ready = new LinkedHashMap<>();
        ways.forEach(way -> ready.put(way.getKey(), way.getValue().get()));
        for (int i = 0, end = random.nextInt(2_000); i < end; i++) {
          for (var way : ready.entrySet()) {
            sent.add(way.getKey() + " " + i);
            way.getValue().accept(way.getKey() + " " + i);
          }
        }
      }
      var _ = reader.join();
      handled.forEach(
          text -> assertTrue(sent.remove(text), () -> "twice: " + text + ", seed " + seed));
      assertEquals(List.of(), sent.stream().limit(5).toList(), "lost with seed " + seed);
    }
  }

  @Test
  @Tag("long")
  @Tag("CL-1")
  void namedActorsThatWouldNotFitStopTogether() {
    var page =
        ActorType.of(
            "page",
            String.class,
            name ->
                (mailbox, _) -> {
                  mailbox.forEach(_ -> {});
                  handled.add(slowly(name));
                });
    try (var system = ActorSystem.create("site")) {
      ActorRef<String> _ =
          system.spawn((mailbox, _) -> {
            mailbox.forEach(_ -> {});
            handled.add("oldest");
          });
      IntStream.range(0, 1_000).forEach(i -> system.actor(page, "p" + i));
    }
    assertEquals(1_000, List.copyOf(handled).indexOf("oldest"));
  }

  @Test
  @Tag("CL-3")
  void killsAtTheTimeoutHaveOneLineInTheLog() {
    var deaf = ActorType.of("deaf", String.class, () -> (_, _) -> new CountDownLatch(1).await());
    try (var log = new LoggedErrors(Level.WARN)) {
      try (var system =
          ActorSystem.create("site", s -> s.withShutdownTimeout(Duration.ofMillis(1)))) {
        IntStream.range(0, 30).forEach(i -> system.actor(deaf, "d" + i));
      }
      Await.until("the summary", () -> log.messages().toString().contains("{deaf=30}"));
    }
  }

  private static String slowly(String text) {
    return new CompletableFuture<String>()
        .completeOnTimeout(text, 50, TimeUnit.MILLISECONDS)
        .join();
  }

  @Test
  @Tag("long")
  @Tag("E-6")
  void lateBadMessageLosesNoOther() {
    try (var system = ActorSystem.create("site")) {
      var worker =
          system.spawn(
              Actor.<String>handler(
                      () -> (text, _) -> handled.add("" + Integer.parseInt(slowly(text))))
                  .supervised(Restart.always()));
      worker.send("0");
      Await.until("the worker runs", () -> !handled.isEmpty());
      IntStream.range(1, 30).forEach(i -> worker.send(i == 25 ? "bad" : "" + i));
    }
    assertEquals(29, handled.size());
  }

  @Test
  @Tag("long")
  @Tag("E-6")
  void childThatHangsAfterItsRestartCostsNoCleanUpOfItsSibling() {
    Actor<String> saver =
        (mailbox, _) -> {
          mailbox.forEach(_ -> {});
          handled.add("saved");
        };
    var begun = new CompletableFuture<Boolean>();
    Actor<String> worker =
        Actor.handler(() ->
            (text, _) -> {
              if (!begun.complete(true)) {
                new CountDownLatch(1).await();
              }
              Await.until("the youngest has stopped", () -> !handled.isEmpty());
              throw new IllegalStateException(slowly(slowly(text)));
            });
    try (var system = ActorSystem.create("site")) {
      ActorRef<String> calls =
          inActor(
              system,
              ctx -> {
                var _ = ctx.spawn(saver);
                var middle = ctx.spawn(worker.supervised(Restart.always()));
                var _ = ctx.spawn(saver);
                return middle;
              });
      calls.send("fails");
      calls.send("hangs");
      assertTrue(begun.join());
      assertThrows(UnfinishedWorkException.class, system::close);
    }
    assertEquals(List.of("saved", "saved"), List.copyOf(handled));
  }
}
