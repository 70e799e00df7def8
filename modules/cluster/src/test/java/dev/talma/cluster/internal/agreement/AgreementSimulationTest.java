package dev.talma.cluster.internal.agreement;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that all nodes follow the same views, whatever happens to nodes and links. Also tests that
/// named actors lose states and messages only if a node is lost. Durable actors must lose nothing
/// at all. To run more seeds than usual, set the system property `talma.seeds`.
@Tag("long")
class AgreementSimulationTest {
  private static final long SEEDS = Long.getLong("talma.seeds", 1000);
  private static final long FIRST = Long.getLong("talma.seed", 1);

  @Test
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  @Tag("C-2")
  @Tag("C-6")
  @Tag("C-38")
  @Tag("C-44")
  @Tag("C-46")
  @Tag("C-40")
  @Tag("C-39")
  void nodesAgreeThroughAllFaults() {
    long refused = 0;
    for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
      refused += simulate(seed);
    }
    assertTrue(refused > 0, "no durable actor has had two owners");
  }

  /// These seeds have shown faults that the other seeds do not show:
  ///
  /// - 5001687 and 5008196: a removed node created a second cluster, although the first one still
  ///   lived.
  /// - 5009026: a node got a lease from a majority of its former voters, although the present
  ///   voters had removed the node.
  /// - 5012147: after a cut, restarted nodes created a cluster at once. Half of the nodes joined
  ///   it, the other half stayed in the old cluster, and neither cluster had a majority.
  /// - 9004619: a node was removed and joined again, and then got a message from a node that still
  ///   followed a view from before the removal.
  @ParameterizedTest
  @ValueSource(longs = {5001687, 5008196, 5009026, 5012147, 9004619})
  void seedsOfFormerFaultsPass(long seed) {
    long _ = simulate(seed);
  }

  /// {@return how many changes of durable actors the store has refused}
  private static long simulate(long seed) {
    try {
      Simulation simulation = new Simulation(seed, 1 + (int) (seed % 6));
      simulation.run(12);
      return simulation.refusedChanges();
    } catch (RuntimeException | AssertionError e) {
      throw new AssertionError("With the seed " + seed + ": " + e.getMessage(), e);
    }
  }

  /// On a busy machine, a message can take longer than one attempt to decide a view. The seeds are
  /// fixed: nodes try again after random delays, so no limit holds for every seed.
  @Test
  void nodesFoundOneClusterAlthoughMessagesAreSlow() {
    for (long seed = 1; seed <= 100; seed++) {
      long millis = new Simulation(seed, 6).formation(600);
      assertTrue(millis < 30_000, "With the seed " + seed + ", it took " + millis + " ms");
    }
  }
}
