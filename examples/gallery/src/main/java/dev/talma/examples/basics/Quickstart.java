package dev.talma.examples.basics;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;

/// A counter: the smallest useful actor.
final class Quickstart {

  sealed interface Counter {
    record Increment(int amount) implements Counter {}

    record Get() implements Counter, Request<Counter, Integer> {}
  }

  static Actor<Counter> counter() {
    return (mailbox, ctx) -> {
      int count = 0; // state is a local variable
      for (var msg : mailbox) { // ends when the actor is asked to stop
        switch (msg) {
          case Counter.Increment(int amount) -> count += amount;
          case Counter.Get get -> ctx.reply(get, count); // the reply's type is checked
        }
      }
    }; // code after the loop is the clean-up
  }

  static final ActorType<Counter> COUNTER = ActorType.of("counter", Counter.class, () -> counter());

  static void main() {
    try (var system = ActorSystem.create("demo")) {
      ActorRef<Counter> ref = system.actor(COUNTER, "visits"); // starts it, if it does not run
      ref.send(new Counter.Increment(5));
      ref.send(new Counter.Increment(3));
      int result = ref.ask(new Counter.Get()); // 8, inferred as Integer
      IO.println(result);
    }
  }

  private Quickstart() {}
}
