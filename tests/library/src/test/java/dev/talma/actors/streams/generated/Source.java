package dev.talma.actors.streams.generated;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.actors.streams.Nodes;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import java.util.concurrent.atomic.AtomicInteger;

/// An actor that sends numbered events.
sealed interface Source {
  record Watch(ActorRef<Event> to) implements Source, Subscribe<Source, Event> {}

  /// The reply is the number of the last event.
  record Burst(int events, Then then) implements Source, Request<Source, Integer> {}

  record Crash() implements Source {}

  enum Then {
    CONTINUE,
    COMPLETE,
    END
  }

  /// {@return a source in memory} Its number is outside of the actor, so that no number repeats.
  static ActorType<Source> inMemory() {
    var last = new AtomicInteger();
    return type("memory", (message, ctx) -> handle(message, last, ctx));
  }

  static ActorType<Source> durable() {
    Handler<Source> code =
        (message, ctx) -> {
          var last = new AtomicInteger(ctx.saved(Integer.class).orElse(0));
          handle(message, last, ctx);
          ctx.save(last.get());
        };
    return type("durable", code).withState(Integer.class).durable();
  }

  private static ActorType<Source> type(String name, Handler<Source> code) {
    return ActorType.of(
            name, Source.class, () -> Actor.handler(() -> code).supervised(Restart.always()))
        .withRole(Nodes.SOURCES);
  }

  private static void handle(Source message, AtomicInteger last, Context<Source> ctx) {
    var readers = Subscribers.of(ctx, Watch.class);
    switch (message) {
      case Watch watch -> readers.add(watch, new Event.First(last.get()));
      case Crash _ -> throw new IllegalStateException("planned");
      case Burst burst -> {
        for (int i = 0; i < burst.events; i++) {
          readers.send(new Event.Next(last.incrementAndGet()));
        }
        ctx.reply(burst, last.get());
        switch (burst.then) {
          case CONTINUE -> {}
          case COMPLETE -> readers.complete();
          case END -> ctx.stopNow(ExitReason.normal());
        }
      }
    }
  }
}
