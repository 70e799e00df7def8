package dev.talma.docs.badday;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Request;

/// The counter as a loop that saves its count.
final class SavingLoop {
  sealed interface Counter {
    record Increment(int amount) implements Counter {}

    record Get() implements Counter, Request<Counter, Integer> {}
  }

  static Actor<Counter> counter() {
    return (mailbox, ctx) -> {
      int count = ctx.saved(Integer.class).orElse(0);
      for (var msg : mailbox) {
        try {
          switch (msg) {
            case Counter.Increment(int amount) -> count = Math.addExact(count, amount);
            case Counter.Get get -> ctx.reply(get, count);
          }
          ctx.save(count);
        } catch (Exception e) {
          ctx.resume(e); // drops the bad message, and keeps the count
        }
      }
    };
  }

  static final ActorType<Counter> COUNTER =
      ActorType.of("counter", Counter.class, () -> counter()).withState(Integer.class);

  private SavingLoop() {}
}
