package com.example.tickets;

import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import java.time.Duration;

record Points(int more) implements Request<Points, Integer> {
  static final ActorType<Points> TYPE =
      ActorType.statefulFrom("points", Points.class, Integer.class, 0, Points::add)
          .durable()
          .withIdleTimeout(Duration.ofMinutes(2)); // frees the memory; the state stays stored

  private static int add(int sum, Points points, Context<Points> ctx) {
    ctx.reply(points, sum + points.more());
    return sum + points.more();
  }
}
