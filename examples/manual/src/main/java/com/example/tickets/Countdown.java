package com.example.tickets;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.Supervision;
import java.time.Duration;

sealed interface Countdown {
  record Tick() implements Countdown {}

  record Wake() implements Countdown {}

  record Read() implements Countdown, Request<Countdown, Integer> {}

  ActorType<Countdown> TYPE =
      ActorType.of(
              "countdown",
              Countdown.class,
              () -> Actor.handler(Countdown.class, Ticker::new).supervised(Supervision.resume()))
          .withState(Integer.class)
          .durable();

  final class Ticker implements Handler<Countdown> {
    private int left;

    @Override
    public void init(Context<Countdown> ctx) {
      left = ctx.saved(Integer.class).orElse(600);
      if (left > 0) {
        ctx.timers().startAtFixedRate("tick", new Tick(), Duration.ofMillis(100));
        ctx.remindEvery("wake", Duration.ofSeconds(5), new Wake());
      }
    }

    @Override
    public void handle(Countdown message, Context<Countdown> ctx) {
      switch (message) {
        case Tick _ -> {
          if (--left % 10 == 0) {
            ctx.save(left); // a checkpoint: a kill loses at most ten ticks
          }
          if (left == 0) {
            ctx.timers().cancel("tick");
            ctx.cancelReminder("wake");
          }
        }
        case Wake _ -> {} // only starts the actor after a kill
        case Read read -> ctx.reply(read, left);
      }
    }

    @Override
    public void terminate(ExitReason reason, Context<Countdown> ctx) {
      if (reason.isOrderly()) {
        ctx.save(left); // so a move loses no tick
      }
    }
  }
}
