package dev.talma.cluster.moves;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.TaskResult;
import dev.talma.otp.Agent;
import dev.talma.routing.Router;
import dev.talma.routing.Routing;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Ordinary actors that wait for something. Each begins with `Event("begin")`, waits for the [#bank],
/// and reaches the state `done` when the bank has answered.
final class BusyPatterns {
  static final Duration DAY = Duration.ofDays(1);
  static final Event BEGIN = new Event("begin");
  private static final Event DONE = new Event("done");

  sealed interface Message {}

  /// Its text becomes the state.
  record Event(String text) implements Message {}

  record Read() implements Message, Request<Message, String> {}

  record Watch(ActorRef<String> to) implements Message, Subscribe<Message, String> {}

  interface Rule {
    void on(String event, Context<Message> ctx) throws Exception;
  }

  final CompletableFuture<String> answer = new CompletableFuture<>();

  /// The node on which each actor has last started, by its path.
  final Map<String, String> nodes = new ConcurrentHashMap<>();

  final ActorType<Message> bank =
      service(
          "bank",
          (read, ctx) -> {
            var _ = answer.thenAccept(ctx.deferReply((Read) read)::reply);
          });

  /// Reads its asker before it answers.
  final ActorType<Message> till =
      service(
          "till",
          (read, ctx) -> {
            var _ = answer.get();
            ctx.reply((Read) read, ctx.sender(Message.class).orElseThrow().ask(new Read()));
          });

  /// Never has news.
  final ActorType<Message> feed =
      service(
          "feed",
          (read, ctx) -> {
            var _ = ctx.deferReply((Read) read);
          });

  static ActorType<Message> service(String name, Handler<Message> handler) {
    return ActorType.of(name, Message.class, () -> Actor.handler(Message.class, () -> handler))
        .withConstantInitialState()
        .withRole("caller");
  }

  ActorType<Message> type(String name, Consumer<Context<Message>> start, Rule rule) {
    Actor.Step<Message, String> step =
        (state, message, ctx) -> {
          switch (message) {
            case Event(String text) -> rule.on(text, ctx);
            case Read read -> ctx.reply(read, state);
            case Watch watch -> Subscribers.of(ctx, Watch.class).add(watch, state);
          }
          return message instanceof Event(String text) ? text : state;
        };
    return ActorType.of(
            name,
            Message.class,
            () ->
                Actor.<Message, String>stateful(
                    Message.class,
                    ctx -> {
                      start.accept(ctx);
                      nodes.put(ctx.self().path(), ctx.system().name());
                      return "new";
                    },
                    step))
        .withState(String.class)
        .withRole("worker");
  }

  static Rule atBegin(Consumer<Context<Message>> code) {
    return (event, ctx) -> {
      if (event.equals("begin")) {
        code.accept(ctx);
      }
    };
  }

  static void ask(Context<Message> ctx, ActorType<Message> service, String next) {
    var target = ctx.system().actor(service, "1");
    ctx.ask(target, new Read(), DAY, _ -> new Event(next), e -> new Event("failed: " + e));
  }

  ActorType<Message> saga() {
    return paying("saga", _ -> {});
  }

  private ActorType<Message> paying(String name, Consumer<Context<Message>> start) {
    return type(name, start, atBegin(ctx -> ask(ctx, bank, "done")));
  }

  ActorType<Message> sensor() {
    return type(
        "sensor",
        _ -> {},
        atBegin(ctx ->
            ctx.<String>async(
                answer::get,
                it -> it instanceof TaskResult.Success ? DONE : new Event("failed: " + it))));
  }

  private Rule steps(ActorType<Message> second) {
    return (event, ctx) -> {
      switch (event) {
        case "begin" -> ask(ctx, bank, "paid");
        case "paid" -> ask(ctx, second, "done");
        default -> {}
      }
    };
  }

  List<ActorType<Message>> all() {
    List<ActorType<Message>> pair = new ArrayList<>();
    pair.add(type("left", _ -> {}, (event, ctx) -> steps(pair.get(1)).on(event, ctx)));
    pair.add(type("right", _ -> {}, steps(pair.get(0))));
    Actor<Message> idle = Actor.handler(() -> (_, _) -> {});
    var never = new CompletableFuture<String>();
    return List.of(
        saga(),
        sensor(),
        pair.get(0),
        pair.get(1),
        type("two-steps", _ -> {}, steps(bank)),
        type("read-back", _ -> {}, atBegin(ctx -> ask(ctx, till, "done"))),
        type(
            "overlapping",
            _ -> {},
            atBegin(ctx -> IntStream.range(0, 9).forEach(_ -> ask(ctx, bank, "done")))),
        paying("beside-poll", ctx -> ask(ctx, feed, "news")),
        paying("beside-consumer", ctx -> ctx.<String>async(never::get, _ -> new Event("ended"))),
        paying("beside-timer", ctx -> ctx.timers().start("end", new Event("expired"), DAY)),
        paying("with-agent", ctx -> Agent.start(ctx, () -> 0)),
        paying("with-pool", ctx -> ctx.spawn(Router.pool(2, idle, Routing.leastLoaded()))));
  }
}
