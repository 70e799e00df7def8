package dev.talma.workflows.laws;

import dev.talma.testkit.ExpectationError;
import dev.talma.testkit.Fault;
import dev.talma.testkit.Simulation;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;

/// Runs histories on a kind of store.
///
/// @param stores makes an empty store
record Laws(Callable<Database> stores) {
  Laws {
    Deployer.compileReleases();
  }

  /// {@return the broken law, or another failure of the trial}
  Optional<Throwable> breach(History history) {
    Simulation simulation =
        Simulation.defaults().withSeed(history.seed()).withPatience(Duration.ofSeconds(50));
    try {
      (history.seed() == 0 ? simulation.without(Fault.values()) : simulation)
          .check(trial -> new HistoryProgram(history, trial).run(stores.call()));
      return Optional.empty();
    } catch (ExpectationError failure) {
      return Optional.of(failure);
    }
  }

  /// @throws AssertionError with the shortest history found that breaks the same law
  void check(History history) {
    Optional<Throwable> first = breach(history);
    if (first.isPresent()) {
      String law = lawOf(first.get());
      long end = System.nanoTime() + Duration.ofSeconds(40).toNanos();
      History shortest =
          Shrinker.shrink(
              history,
              it ->
                  System.nanoTime() < end && breach(it).map(Laws::lawOf).equals(Optional.of(law)));
      throw new AssertionError(
          "%s%nAs a test:%nholds(%s);"
              .formatted(breach(shortest).orElse(first.get()).getMessage(), shortest),
          first.get());
    }
  }

  private static String lawOf(Throwable failure) {
    return String.valueOf(failure.getCause()).replaceFirst("(?s)(Law \\d|\\d).*", "$1");
  }
}
