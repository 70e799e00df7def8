package dev.talma.cluster.internal.agreement;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests that all nodes follow the same views, and that a lock has one holder, whatever happens to
/// nodes, links and the database. Also tests that named actors lose states and messages only if a
/// node is lost. Durable actors must lose nothing at all. To run more seeds than usual, set the
/// system property `talma.seeds`.
@Tag("long")
@ParameterizedClass
@EnumSource(Simulation.Kind.class)
@Tag("soak")
class AgreementSimulationTest {
  private static final long SEEDS = Long.getLong("talma.seeds", 200);
  private static final long FIRST = Long.getLong("talma.seed", 1);

  @Parameter Simulation.Kind kind;

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  @Tag("C-2")
  @Tag("C-6")
  @Tag("C-38")
  @Tag("C-44")
  @Tag("C-46")
  @Tag("C-40")
  @Tag("C-39")
  @Tag("C-41")
  void nodesAgreeThroughAllFaults() {
    long refused = 0;
    for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
      refused += simulate(seed).store.refused();
    }
    assertTrue(refused > 0, "no durable actor has had two owners");
  }

  /// With this seed, a node takes a lock after a merge that was granted before the merge.
  @Test
  @Tag("C-41")
  void tokensGrowAfterAMerge() {
    assertTrue(simulate(1798577151).invariants.locks() > 0);
  }

  private Simulation simulate(long seed) {
    try {
      Simulation simulation = new Simulation(kind, seed, 1 + (int) (seed % 6));
      simulation.run(12);
      return simulation;
    } catch (AssertionError e) {
      throw new AssertionError("With the seed " + seed + ": " + e.getMessage(), e);
    }
  }

  /// On a busy machine, a message can take longer than an election.
  @Test
  void nodesFoundOneClusterAlthoughMessagesAreSlow() {
    for (long seed = FIRST; seed < FIRST + 100; seed++) {
      long millis = new Simulation(kind, seed, 6).formation(600);
      assertTrue(millis < 30_000, "With the seed " + seed + ", it took " + millis + " ms");
    }
  }

  /// With this seed, five rivals for the first election would split their votes for 45 s.
  @Test
  void founderWinsFirstElectionAlthoughMessagesAreSlow() {
    Simulation simulation = new Simulation(kind, 309, 6, 5);
    simulation.ledger.quiet = true;
    assertTrue(simulation.formation(600) < 15_000, simulation.world::trace);
  }

  /// Late answers make the nodes renew more often. That must not delay the answers further.
  @Test
  void largeClusterKeepsItsLeasesAlthoughMessagesAreSlow() {
    assertTrue(new Simulation(kind, 1, 20).keepsLeases(300));
  }

  @Test
  void idleNodeWithoutVoteSendsNoMoreInLargerCluster() {
    long few = new Simulation(kind, 1, 7).idleMessages();
    long many = new Simulation(kind, 1, 30).idleMessages();
    assertTrue(few >= 15 && many <= few + 2, () -> few + " and " + many + " messages");
  }
}
