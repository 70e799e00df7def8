package com.example;

import dev.talma.Actor;
import dev.talma.Request;
import dev.talma.Restart;
import java.time.Duration;
import java.util.function.Consumer;

sealed interface Post {
  record Like() implements Post {}

  record Count() implements Post, Request<Post, Integer> {}

  record Refresh() implements Post {}

  static Actor<Post> actor(Consumer<Integer> screen) {
    return (mailbox, ctx) -> {
      var display = ctx.spawn("display", display(screen).supervised(Restart.always()));

      int likes = 0;
      for (Post message : mailbox) {
        try {
          switch (message) {
            case Like _ -> {
              likes++;
              if (!ctx.timers().isActive("refresh")) {
                ctx.timers().start("refresh", new Refresh(), Duration.ofSeconds(1));
              }
            }
            case Count count -> ctx.reply(count, likes);
            case Refresh _ -> display.send(likes);
          }
        } catch (Exception e) {
          ctx.resume(e); // a bad message must not cost the likes
        }
      }
    };
  }

  static Actor<Integer> display(Consumer<Integer> screen) {
    return (mailbox, _) -> mailbox.forEach(screen);
  }
}
