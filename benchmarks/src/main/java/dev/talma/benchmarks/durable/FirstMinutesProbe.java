package dev.talma.benchmarks.durable;

import static dev.talma.benchmarks.durable.DurableProbe.print;

import java.time.Duration;

/// Measures how the rate of workflows rises in a new JVM, while its JIT compiler works.
///
/// Prints `sample until-SECOND N` for each period, in workflows per second.
public final class FirstMinutesProbe {
  /// The length of a period, in seconds.
  public static final int PERIOD = 15;

  /// The number of periods.
  public static final int PERIODS = 8;

  private FirstMinutesProbe() {}

  /// Runs the measurement.
  ///
  /// @param args are ignored
  public static void main(String... args) throws Exception {
    try (var database = new PostgresDatabase();
        var talma = new TalmaWorkflows(database.store())) {
      var workflows = new NewWorkflows(talma);
      for (int i = 1; i <= PERIODS; i++) {
        print(
            0,
            "until-" + i * PERIOD,
            Callers.run(workflows, NewWorkflows.CALLERS, Duration.ofSeconds(PERIOD)).perSecond());
      }
    }
  }
}
