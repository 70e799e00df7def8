package com.example;

import dev.talma.ActorSystem;
import dev.talma.store.Stores;
import java.nio.file.Path;

/// The first program of the tutorial.
class Restock {
  static void main() {
    Path file = Path.of("shop.db");
    try (var system =
        ActorSystem.create("shop", s -> s.withStore(Stores.sqlite(file)).withTypes(Stock.TYPE))) {
      IO.println("Tea: " + system.actor(Stock.TYPE, "tea").ask(new Stock.Add(5)));
    }
  }
}
