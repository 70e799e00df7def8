package com.example.tickets;

import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import java.time.Duration;

sealed interface Points { // even for one message, so that the protocol can grow
  record Add(int more) implements Points, Request<Points, Integer> {}

  ActorType<Points> TYPE =
      ActorType.statefulFrom("points", Points.class, Integer.class, 0, Points::handle)
          .durable()
          .withIdleTimeout(Duration.ofMinutes(2)); // frees the memory; the state stays stored

  private static int handle(int sum, Points message, Context<Points> ctx) {
    return switch (message) {
      case Add add -> {
        ctx.reply(add, sum + add.more());
        yield sum + add.more();
      }
    };
  }
}
