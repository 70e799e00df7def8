package dev.talma.benchmarks.durable;

import static dev.talma.benchmarks.durable.DurableProbe.print;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.durable.Storage;
import dev.talma.durable.Translator;
import dev.talma.store.MemoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Measures what a step pays for a state that can change in place, beside the JSON that each commit
/// writes. The state has a list of 1,000 records. Prints microseconds.
public final class InPlaceProbe {
  private static final int TIMES = 5_000;

  /// Keeps the compiler from dropping the measured code.
  private static final AtomicReference<Object> LAST = new AtomicReference<>();

  record Item(String name, long cents) {}

  record Cart(List<Item> items) {}

  private InPlaceProbe() {}

  /// Runs the measurement.
  ///
  /// @param args none
  public static void main(String... args) {
    var type =
        ActorType.<String>of("cart", String.class, () -> (_, _) -> {})
            .withState(Cart.class)
            .durable();
    try (var system =
        ActorSystem.create("carts", s -> s.withStore(new MemoryStore()).withTypes(type))) {
      Translator translator = Storage.of(system).translator("cart");
      List<Item> items = IntStream.range(0, 1_000).mapToObj(i -> new Item("item " + i, i)).toList();
      Cart cart = new Cart(new ArrayList<>(items));
      var immutable = translator.snapshot(new Cart(items), false).orElseThrow();
      var changeable = translator.snapshot(cart, false).orElseThrow();
      for (int round = -3; round < 5; round++) {
        print(round, "immutable", micros(() -> immutable.next(new Cart(items))));
        print(round, "compare", micros(changeable::hasChanged));
        print(round, "copy", micros(() -> changeable.next(new Cart(cart.items))));
        print(round, "json", micros(() -> translator.writeState(cart)));
      }
    }
  }

  private static double micros(Supplier<?> code) {

    long begin = System.nanoTime();
    for (int i = 0; i < TIMES; i++) {
      LAST.set(code.get());
    }
    return (System.nanoTime() - begin) / 1e3 / TIMES;
  }
}
