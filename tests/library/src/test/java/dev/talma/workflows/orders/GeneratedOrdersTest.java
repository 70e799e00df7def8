package dev.talma.workflows.orders;

import dev.talma.ActorType;
import dev.talma.cluster.engines.Nodes;
import dev.talma.durable.bank.FastClock;
import dev.talma.durable.bank.Site;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Simulation;
import dev.talma.testkit.Trial;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs generated orders. `-Dtalma.rounds=25` runs 5,000 in memory. So does, in less time,
/// `-Dtalma.rounds=5 -Dtalma.orders=100`, where more orders share each fault.
@Tag("WF-31")
@Tag("long")
@Tag("rounds")
@Timeout(value = 2, unit = TimeUnit.HOURS) // each trial has its own patience
class GeneratedOrdersTest {
  private static final long FIRST = (Long.getLong("talma.seed", 1) - 1) * 1_000_000 + 1;
  private static final int ROUNDS = Integer.getInteger("talma.rounds", 1);

  private static final int AT_ONCE = Integer.getInteger("talma.orders", 20);

  /// What a step does after its last regular attempt.
  enum AfterRetries {
    WAITS_FOR_HELP,
    KEEPS_TRYING
  }

  /// A single round runs a sample of its ten seeds.
  private static LongStream seeds() {
    return ROUNDS == 1
        ? LongStream.of(FIRST, FIRST + 3, FIRST + 6)
        : LongStream.range(FIRST, FIRST + 10L * ROUNDS);
  }

  /// The set-ups take turns, whatever the seeds are.
  static Stream<Arguments> trials() {
    long[] seeds = seeds().toArray();
    AfterRetries[] setups = AfterRetries.values();
    return IntStream.range(0, seeds.length)
        .mapToObj(i -> Arguments.of(setups[i % setups.length], seeds[i]));
  }

  static Stream<Arguments> fewTrials() {
    return trials().limit(ROUNDS);
  }

  private static List<Order> orders(long trial, int count) {
    return LongStream.range(0, count).mapToObj(i -> Order.of(trial * 100 + i)).toList();
  }

  private static Simulation simulation(long seed) {
    return Simulation.defaults().withSeed(seed).withPatience(Duration.ofMinutes(5));
  }

  @ParameterizedTest
  @MethodSource("trials")
  @Tag("WF-33")
  void orderIsPaidRightWithoutNeedlessHelp(AfterRetries afterRetries, long seed) {
    simulation(seed)
        .withFaults(8, 3 * AT_ONCE)
        .check(trial -> {
          var market =
              new Market(trial, orders(seed, AT_ONCE), afterRetries == AfterRetries.KEEPS_TRYING);
          trial.start(new MemoryStore(), market.types());
          market.run();
        });
  }

  @ParameterizedTest
  @MethodSource("fewTrials")
  @Tag("WF-33")
  void orderIsPaidRightOnTwoNodes(AfterRetries afterRetries, long seed) throws SQLException {
    var _ = TestPostgres.newSchema(); // skips the test if there is no PostgreSQL
    simulation(seed)
        .withFaults(4, 150)
        .check(trial -> {
          DataSource source = TestPostgres.newSchema();
          var market =
              new Market(
                  trial, orders(seed + 500_000, 30), afterRetries == AfterRetries.KEEPS_TRYING);
          startNodes(trial, source, market.types());
          market.run();
        });
  }

  private static void startNodes(Trial trial, DataSource source, ActorType<?>[] types) {
    trial.startNodes(
        new FastClock(),
        faulty ->
            new Site(
                trial,
                it -> faulty.apply(it.withStore(Stores.postgres(source))),
                types,
                Optional.of(Nodes.Engine.POSTGRES),
                2));
  }
}
