package dev.talma.benchmarks.durable;

import static dev.talma.benchmarks.durable.DurableProbe.print;

import java.time.Duration;
import java.util.List;

/// Measures how much longer a `resilient` workflow of three steps takes than one that is not strict.
/// The two kinds take turns in this process, on one database.
///
/// In each round, prints the ratio of their times in percent: `many` for 200 callers, and `one` for a
/// single caller.
public final class ResilientCostProbe {
  private static final Duration TURN = Duration.ofSeconds(1);

  private ResilientCostProbe() {}

  /// Runs the measurement.
  ///
  /// @param args the number of rounds
  public static void main(String... args) throws Exception {
    try (var database = new PostgresDatabase();
        var resilient = new TalmaWorkflows(database.storeInNewSchema("resilient"));
        var nonStrict = TalmaWorkflows.nonStrict(database.storeInNewSchema("non_strict"))) {
      var measured = new NewWorkflows(resilient);
      var baseline = new NewWorkflows(nonStrict);
      double _ = percent(measured, baseline, NewWorkflows.CALLERS);
      database.analyze(); // without statistics, plans for empty tables can stay
      NewWorkflows.runUntilCompiled(List.of(measured, baseline));
      database.analyze();
      for (int round = 0; round < Integer.parseInt(args[0]); round++) {
        print(round, "many", percent(measured, baseline, NewWorkflows.CALLERS));
        print(round, "one", percent(measured, baseline, 1));
      }
    }
  }

  /// The turns are symmetric, so that a steady change of the machine's speed favours neither kind.
  private static double percent(NewWorkflows measured, NewWorkflows baseline, int callers)
      throws InterruptedException {
    double first = rate(baseline, callers);
    double between = rate(measured, callers) + rate(measured, callers);
    return 100 * (first + rate(baseline, callers)) / between;
  }

  private static double rate(NewWorkflows workflows, int callers) throws InterruptedException {
    double rate = Callers.run(workflows, callers, TURN).perSecond();
    workflows.rest();
    return rate;
  }
}
