package dev.talma.cluster.internal.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LoneNodeSimulationTest {
  /// A node loses its actors in memory if it is removed, or if it creates a new cluster.
  @ParameterizedTest
  @EnumSource
  @Tag("C-23")
  void loneNodeStaysAMemberThroughPausesOfAnyLength(Simulation.Kind kind) {
    var simulation = new Simulation(kind, Long.getLong("talma.seed", 1), 1, 1);
    simulation.settle();
    World world = simulation.world;
    SimulatedNode node = world.running().getFirst();
    View before = Objects.requireNonNull(node.view);

    for (long running : new long[] {60_000, 1, 30, 200, 1_000}) {
      for (long pause : new long[] {4_000, 4_000, 60_000, 600_000, 1_000}) {
        node.pause(pause);
        world.advance(pause + running);
      }
    }
    world.advance(10_000);

    View after = Objects.requireNonNull(node.view);
    assertEquals(before.identity(), after.identity(), world::trace);
    assertTrue(after.keeps(before, node.id), world::trace);
    assertTrue(node.isValid(), world::trace);
  }
}
