package dev.talma.examples.practical;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.store.Stores;
import java.nio.file.Path;

/// A counter that keeps its count when the program ends, even after `kill -9`. Compared to a
/// counter in memory, the program only adds `durable()` and a store in the settings of the system.
///
/// In a cluster: the counter can be a named actor, if all nodes share a store.
final class DurableCounter {
  sealed interface Counter {
    record Increment() implements Counter, Request<Counter, Integer> {}
  }

  static final ActorType<Counter> COUNTER =
      ActorType.stateful("counter", Counter.class, Integer.class, () -> 0, DurableCounter::next)
          .durable();

  private static int next(int count, Counter message, Context<Counter> ctx) {
    return switch (message) {
      case Counter.Increment increment -> {
        ctx.reply(increment, count + 1);
        yield count + 1;
      }
    };
  }

  private DurableCounter() {}

  /// Counts three visits.
  ///
  /// @param args the file of the store; without an argument, the program uses a file in the folder
  ///   for temporary files
  public static void main(String... args) {
    Path file =
        args.length > 0
            ? Path.of(args[0])
            : Path.of(System.getProperty("java.io.tmpdir"), "talma-durable-counter.db");
    try (var system =
        ActorSystem.create("counters", settings -> settings.withStore(Stores.sqlite(file)))) {
      ActorRef<Counter> visits = system.actor(COUNTER, "visits");
      for (int i = 0; i < 3; i++) {
        IO.println("Visit " + visits.ask(new Counter.Increment()));
      }
    }
    IO.println("Run this again: it goes on from here. The state is in " + file);
  }
}
