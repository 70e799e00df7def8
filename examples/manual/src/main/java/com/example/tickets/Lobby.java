package com.example.tickets;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

sealed interface Lobby {
  record Online(Set<String> users) {}

  record Join(String user, ActorRef<Online> to) implements Lobby, Subscribe<Lobby, Online> {}

  record Left(ActorRef<Online> reader) implements Lobby {}

  record Publish() implements Lobby {}

  ActorType<Lobby> TYPE =
      ActorType.of("lobby", Lobby.class, () -> Actor.handler(Presence::new))
          .withConstantInitialState(); // nothing has to move: the readers subscribe again

  final class Presence implements Handler<Lobby> {
    private final Map<ActorRef<Online>, String> users = new HashMap<>();

    @Override
    public void init(Context<Lobby> ctx) {
      ctx.timers().start("grace", new Publish(), Duration.ofSeconds(5));
    }

    @Override
    public void handle(Lobby message, Context<Lobby> ctx) {
      Subscribers<Online> readers = Subscribers.of(ctx, Join.class);
      switch (message) {
        case Join join -> {
          users.put(join.to(), join.user());
          readers.addMonitored(join, new Left(join.to()));
        }
        case Left left -> users.remove(left.reader());
        case Publish _ when ctx.timers().isActive("grace") -> {}
        case Publish _ -> readers.send(new Online(Set.copyOf(users.values())));
      }
      if (!(message instanceof Publish) && !ctx.timers().isActive("publish")) {
        ctx.timers().start("publish", new Publish(), Duration.ofMillis(500));
      }
    }
  }
}
