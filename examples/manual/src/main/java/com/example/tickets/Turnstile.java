package com.example.tickets;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Request;

final class Turnstile {
  record Enter(int people) implements Request<Enter, Integer> {}

  static Actor<Enter> turnstile() {
    return (mailbox, ctx) -> {
      int inside = 0; // initialization code: runs at each start
      for (Enter enter : mailbox) { // ends when the actor is asked to stop
        try {
          inside = Math.addExact(inside, enter.people());
          ctx.reply(enter, inside);
        } catch (RuntimeException e) {
          ctx.resume(e); // fails this message, and keeps the state
        }
      }
    };
  }

  static int count() {
    try (ActorSystem system = ActorSystem.create("theatre")) {
      ActorRef<Enter> door = system.spawn(turnstile());
      door.send(new Enter(2)); // does not wait
      return door.ask(new Enter(1)); // waits up to 5 s for the reply, 3
    }
  }

  private Turnstile() {}
}
