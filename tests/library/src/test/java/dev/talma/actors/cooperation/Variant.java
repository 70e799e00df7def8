package dev.talma.actors.cooperation;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Restart;
import dev.talma.cluster.Cluster;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Runs the same code as a handler and as a loop, in memory and durable.
enum Variant {
  HANDLER,
  LOOP,
  DURABLE_HANDLER,
  DURABLE_LOOP;

  /// {@return an actor that restarts after each crash}
  <M> Actor<M> actor(Consumer<Context<M>> start, Handler<M> code) {
    Actor<M> loop =
        (mailbox, ctx) -> {
          start.accept(ctx);
          for (M message : mailbox) {
            code.handle(message, ctx);
          }
        };
    Actor<M> handler =
        Actor.handler(() ->
            new Handler<M>() {
              @Override
              public void init(Context<M> ctx) {
                start.accept(ctx);
              }

              @Override
              public void handle(M message, Context<M> ctx) throws Exception {
                code.handle(message, ctx);
              }
            });
    return (this == LOOP || this == DURABLE_LOOP ? loop : handler).supervised(Restart.always());
  }

  /// {@return a type whose state is a number}
  <M> ActorType<M> type(
      String name, Class<M> protocol, Consumer<Context<M>> start, Handler<M> code) {
    Consumer<Context<M>> load = ctx -> ctx.save(ctx.saved(Integer.class).orElse(0));
    ActorType<M> type =
        ActorType.of(
                name + "-" + name().toLowerCase(Locale.ROOT),
                protocol,
                () -> actor(load.andThen(start), code))
            .withState(Integer.class);
    return this == DURABLE_HANDLER || this == DURABLE_LOOP ? type.durable() : type;
  }

  static <M> List<ActorType<M>> allTypes(
      String name, Class<M> protocol, Consumer<Context<M>> start, Handler<M> code) {
    return Arrays.stream(values()).map(each -> each.type(name, protocol, start, code)).toList();
  }

  /// {@return a system with virtual time and a store}
  static TestSystem systemWith(ActorType<?>... types) {
    return TestSystem.create(
        "test",
        settings ->
            settings
                .withVirtualTime()
                .toleratingCrashes()
                .withSystem(system -> system.withStore(new MemoryStore()).withTypes(types)));
  }

  /// {@return a name whose owner node is the given node}
  static String nameOn(Cluster node, ActorType<?> type, String prefix) {
    return IntStream.range(0, 10_000)
        .mapToObj(number -> prefix + number)
        .filter(name -> node.owner(type, name).orElseThrow().id().equals(node.id()))
        .findFirst()
        .orElseThrow();
  }
}
