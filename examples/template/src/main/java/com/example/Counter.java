package com.example;

import dev.talma.ActorType;
import dev.talma.Request;
import java.time.Duration;

/// Counts the visits of a page. After a day without a visit, the count begins again.
sealed interface Counter {
  record Visit() implements Counter, Request<Counter, Integer> {} // the reply is the new count

  record Reset() implements Counter {} // comes a day after the last visit

  ActorType<Counter> TYPE =
      ActorType.stateful(
              "counter",
              Counter.class,
              Integer.class,
              () -> 0,
              (count, message, ctx) ->
                  switch (message) {
                    case Visit visit -> {
                      ctx.remind("reset", Duration.ofDays(1), new Reset()); // replaces the last one
                      ctx.reply(visit, count + 1);
                      yield count + 1;
                    }
                    case Reset() -> 0;
                  })
          .durable(); // keeps the count and the reminder on disk
}
