package dev.talma.durable.simulation;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.testkit.ExpectationError;
import dev.talma.testkit.Fault;
import dev.talma.testkit.Simulation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("long")
class PlantedMistakesTest {
  /// A tenth of `talma.seeds`, and at least 10. The soak runs 1,000 seeds.
  static final Simulation SEEDS =
      Simulation.defaults()
          .withSeeds(Math.clamp(Integer.getInteger("talma.seeds", 0) / 10, 10, 1_000));

  @ParameterizedTest
  @EnumSource
  @Timeout(600)
  void defaultsFindTheMistake(Mistake mistake) {
    var error =
        assertThrows(
            ExpectationError.class,
            () -> Simulation.defaults().check(trial -> mistake.run(trial, true)));
    assertTrue(error.getMessage().contains("The shortest list of faults found"), error::getMessage);
    assertTrue(error.getCause().getMessage().startsWith("expected: "), error::getMessage);
  }

  @ParameterizedTest
  @EnumSource
  @Timeout(600)
  void correctProgramPasses(Mistake mistake) {
    List<Fault> faults = new ArrayList<>();
    SEEDS.check(trial -> {
      mistake.run(trial, false);
      faults.addAll(trial.faults());
    });
    assertFalse(faults.isEmpty());
  }
}
