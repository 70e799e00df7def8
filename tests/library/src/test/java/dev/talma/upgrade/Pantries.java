package dev.talma.upgrade;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.durable.Store;
import dev.talma.testkit.VirtualTime;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

/// The collections and the nulls that are stored from `version-10` on: in a state, and in the hash of a
/// request. Do not rename these types, classes and fields.
@SuppressWarnings("SameNameButDifferent") // the versions of a class have one name
final class Pantries {
  enum Size {
    SMALL,
    MEDIUM,
    LARGE
  }

  record Stock(
      String[] shelves,
      Map<String, Integer> prices,
      Deque<String> recent,
      Queue<String> wanted,
      EnumSet<Size> sizes,
      EnumMap<Size, Integer> jars) {
    static Stock empty() {
      return new Stock(
          new String[0],
          Map.of(),
          new ArrayDeque<>(),
          new ArrayDeque<>(),
          EnumSet.noneOf(Size.class),
          new EnumMap<>(Size.class));
    }

    /// @param secondShelf is null in the stored state and request
    static Stock with(String secondShelf) {
      Map<String, Integer> prices = new LinkedHashMap<>(Map.of("rice", 3));
      prices.put("salt", null);
      return new Stock(
          new String[] {"rice", secondShelf},
          prices,
          new ArrayDeque<>(List.of("tea", "oil", "tea")),
          new ArrayDeque<>(List.of("milk", "eggs")),
          EnumSet.of(Size.SMALL, Size.LARGE),
          new EnumMap<>(Map.of(Size.MEDIUM, 2)));
    }

    @Override
    public String toString() {
      return List.of(Arrays.asList(shelves), prices, recent, wanted, sizes, jars).toString();
    }
  }

  /// The store has never seen this version.
  interface WithSet {
    record Stock(
        String[] shelves,
        Map<String, Integer> prices,
        Set<String> recent,
        Queue<String> wanted,
        EnumSet<Size> sizes,
        EnumMap<Size, Integer> jars) {}
  }

  /// Replaces the stock, and replies with the former one.
  record Fill(Stock stock) implements Request<Fill, String> {}

  static final ActorType<Fill> TYPE =
      ActorType.<Fill, Stock>stateful(
              "pantry",
              Fill.class,
              Stock.class,
              Stock::empty,
              (stock, fill, ctx) -> {
                ctx.reply(fill, stock.toString());
                return fill.stock();
              })
          .durable();

  /// Has only a state, so that a later version can change the state alone.
  static final ActorType<Kiosks.Show> CELLAR =
      Lockers.showing("cellar", Stock.class, Stock.with(null));

  private Pantries() {}

  static ActorType<Kiosks.Show> cellarWithSet() {
    Stock it = Stock.empty();
    var empty = new WithSet.Stock(it.shelves, it.prices, Set.of(), it.wanted, it.sizes, it.jars);
    return Lockers.showing("cellar", WithSet.Stock.class, empty);
  }

  static void write(Store store) {
    try (ActorSystem system = Wallet.system(store, new VirtualTime(), TYPE, CELLAR)) {
      system.actor(TYPE, "ada").askOnce("delivery", new Fill(Stock.with(null)));
      system.actor(CELLAR, "ada").ask(new Kiosks.Show());
    }
  }
}
