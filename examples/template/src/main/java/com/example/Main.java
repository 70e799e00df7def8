package com.example;

import dev.talma.ActorSystem;
import dev.talma.store.Stores;
import java.nio.file.Path;

class Main {
  static void main() {
    Path file = Path.of("my-app.db");
    try (var system =
        ActorSystem.create(
            "my-app", s -> s.withStore(Stores.sqlite(file)).withTypes(Counter.TYPE))) {
      int visits = system.actor(Counter.TYPE, "home").ask(new Counter.Visit());
      IO.println("Visits: " + visits);
    }
  }
}
