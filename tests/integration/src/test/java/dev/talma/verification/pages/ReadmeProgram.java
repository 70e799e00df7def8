package dev.talma.verification.pages;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;

/// The program of the README, with exactly the imports that it needs.
final class ReadmeProgram {
  sealed interface Counter {
    record Visit() implements Counter, Request<Counter, Integer> {} // the reply is an Integer
  }

  static Actor<Counter> counter() {
    return (mailbox, ctx) -> {
      int count = ctx.saved(Integer.class).orElse(0); // the state is a local variable
      for (Counter message : mailbox) {
        switch (message) {
          case Counter.Visit visit -> ctx.reply(visit, ++count);
        }
        ctx.save(count); // for a store, or another node
      }
    };
  }

  static void main() {
    var type = ActorType.of("counter", Counter.class, () -> counter());
    try (var system = ActorSystem.create("demo")) {
      IO.println(system.actor(type, "home").ask(new Counter.Visit())); // starts the actor "home"
    }
  }

  private ReadmeProgram() {}
}
