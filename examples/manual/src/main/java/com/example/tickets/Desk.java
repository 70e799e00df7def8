package com.example.tickets;

import dev.talma.Actor;
import dev.talma.Handler;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.Supervision;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

sealed interface Desk {
  record Overview(List<String> shows) implements Desk, Request<Desk, Map<String, Integer>> {}

  record Weather() implements Desk, Request<Desk, String> {}

  record Answered() implements Desk {}

  static Actor<Desk> desk(Callable<String> forecast) {
    Handler<Desk> handler =
        (message, ctx) -> {
          switch (message) {
            case Overview overview -> {
              ReplyTo<Map<String, Integer>> asker = ctx.deferReply(overview);
              ctx.askAll(
                  overview.shows(),
                  name -> ctx.system().actor(Show.TYPE, name),
                  new Show.Free(),
                  Duration.ofSeconds(2),
                  all -> {
                    asker.reply(all.replies()); // all.failures() has the other shows
                    return new Answered();
                  });
            }
            case Weather weather -> {
              ReplyTo<String> asker = ctx.deferReply(weather);
              ctx.async(
                  forecast, // runs on another thread, so it must not use ctx or the state
                  Duration.ofSeconds(3),
                  result -> { // a TaskResult.Success with value(), or a Failure with cause()
                    asker.complete(result);
                    return new Answered();
                  });
            }
            case Answered _ -> {}
          }
        };
    return Actor.handler(Desk.class, () -> handler).supervised(Supervision.resume());
  }
}
