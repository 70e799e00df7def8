package dev.talma.benchmarks.durable;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.durable.Index;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

/// Measures a page of `find` among 100,000 and among 1,000,000 actors. SQL writes the states and
/// their keys, which actors would need minutes for. One actor in 100 has each key.
///
/// Prints `sample small` and `sample large`, the milliseconds for a page of 100 names at a random
/// place, and `sample growth`, their ratio. The two databases take turns.
public final class FindProbe {
  private static final int PAGE = 100;
  private static final int CALLS = 300;
  private static final int ROUNDS = 5;

  private static final Index<Integer> GROUP =
      Index.of("group", Integer.class, number -> Set.of(String.valueOf(number % 100)));

  private static final ActorType<String> ITEM =
      ActorType.of(
              "item",
              String.class,
              () -> Actor.<String, Integer>stateful(() -> 0, (state, _, _) -> state))
          .withState(Integer.class)
          .durable()
          .withIndex(GROUP);

  private FindProbe() {}

  /// Runs the measurement.
  ///
  /// @param args the database: `sqlite` or `postgres`
  public static void main(String... args) throws Exception {
    try (var small = Database.open(args[0]);
        var large = Database.open(args[0]);
        var few = start(small, 100_000);
        var many = start(large, 1_000_000)) {
      for (int i = -2; i < ROUNDS; i++) {
        double amongFew = millis(few, 100_000);
        double amongMany = millis(many, 1_000_000);
        DurableProbe.print(i, "small", amongFew);
        DurableProbe.print(i, "large", amongMany);
        DurableProbe.print(i, "growth", amongMany / amongFew);
      }
    }
  }

  private static ActorSystem start(Database database, int actors) throws SQLException {
    var system = ActorSystem.create("items", s -> s.withStore(database.store()).withTypes(ITEM));
    List<String> _ = system.find(ITEM, GROUP, "0", "", 1); // waits until the empty index is filled
    String numbers =
        "with recursive n(i) as (select 1000000 union all select i + 1 from n where i < %d) "
            .formatted(1_000_000 + actors - 1);
    // The keys come first, and fit the states. Otherwise, the system would repair them.
    database.execute(
        numbers
            + "insert into talma_index select 'item', cast(i as text), 'group', cast(i % 100 as text) from n");
    database.execute(
        numbers
            + "insert into talma_state (type, name, epoch, revision, changed, body) select 'item', cast(i as text), 1, 1, '2026-01-01T00:00:00.000000Z', json(cast(i as text)) from n");
    return system;
  }

  private static double millis(ActorSystem system, int actors) {
    RandomGenerator random = ThreadLocalRandom.current();
    long begin = System.nanoTime();
    for (int i = 0; i < CALLS; i++) {
      String after = String.valueOf(1_000_000 + random.nextInt(actors - 100 * PAGE - 100));
      if (system.find(ITEM, GROUP, String.valueOf(random.nextInt(100)), after, PAGE).size()
          != PAGE) {
        throw new IllegalStateException("the page after " + after + " is not full");
      }
    }
    return (System.nanoTime() - begin) / 1e6 / CALLS;
  }
}
