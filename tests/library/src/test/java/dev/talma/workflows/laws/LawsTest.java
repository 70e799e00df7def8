package dev.talma.workflows.laws;

import dev.talma.support.Rounds;
import dev.talma.support.TestPostgres;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs generated histories. `-Dtalma.laws.minutes=20` runs new ones for that long on each store.
@Tag("WF-31")
@Tag("rounds")
@Tag("rules")
@Timeout(value = 2, unit = TimeUnit.HOURS) // each trial has its own patience
@Tag("gate")
class LawsTest {
  /// A trial often waits for its own threads.
  private static final int AT_ONCE = 4;

  private static final long FIRST = (Long.getLong("talma.seed", 1) - 1) * 1_000_000 + 1;
  private static final int ROUNDS = Integer.getInteger("talma.rounds", 1);
  private static final Duration TIME = Duration.ofMinutes(Long.getLong("talma.laws.minutes", 0));

  @TempDir Path folder;

  @Test
  void lawsHoldForAFewHistories() {
    var laws = new Laws(Database::memory);
    LongStream.range(FIRST, FIRST + 10).forEach(seed -> laws.check(Histories.of(seed)));
  }

  @Test
  @Tag("long")
  void lawsHoldInMemory() {
    check("memory", FIRST, Rounds.size(60, 200), Database::memory);
  }

  @ParameterizedTest
  @ValueSource(strings = {"SQLite", "PostgreSQL"})
  @Tag("long")
  void lawsHoldOnDatabase(String database) throws Exception {
    if (database.equals("SQLite")) {
      check(
          database,
          FIRST + 400_000,
          Rounds.size(10, 20),
          () -> Database.sqlite(folder.resolve(UUID.randomUUID() + ".db")));
    } else {
      var _ = TestPostgres.newSchema(); // skips the test if there is no PostgreSQL
      check(
          database,
          FIRST + 700_000,
          Rounds.size(10, 20),
          () -> Database.postgres(TestPostgres.newSchema()));
    }
  }

  private static void check(String store, long first, int count, Callable<Database> stores) {
    var laws = new Laws(stores);
    long end = System.nanoTime() + TIME.toNanos();
    long histories =
        LongStream.iterate(
                first,
                seed ->
                    TIME.isZero() ? seed < first + (long) count * ROUNDS : System.nanoTime() < end,
                seed -> seed + 1)
            .boxed()
            .gather(
                Gatherers.mapConcurrent(
                    AT_ONCE,
                    seed -> {
                      laws.check(Histories.of(seed));
                      return seed;
                    }))
            .count();
    IO.println(
        "The laws hold for %d histories on %s, from the seed %d"
            .formatted(histories, store, first));
  }
}
