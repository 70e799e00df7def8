package dev.talma.benchmarks;

import java.time.Duration;

/// The number and the length of the measurements. A figure is the median of all iterations in all
/// processes.
///
/// @param name the name in the output
/// @param forks the number of processes for each figure
/// @param warmups the number of warm-up iterations in each process
/// @param warmup the length of a warm-up iteration
/// @param iterations the number of measured iterations in each process
/// @param iteration the length of a measured iteration
/// @param rounds the number of samples in each process that does not use JMH
record Effort(
    String name,
    int forks,
    int warmups,
    Duration warmup,
    int iterations,
    Duration iteration,
    int rounds) {

  /// Measures all rows with targets in about ten minutes. The warm-up takes more than two
  /// seconds, because benchmarks that create actors need that long until the JVM has compiled their
  /// code.
  static final Effort QUICK =
      new Effort("quick", 2, 4, Duration.ofMillis(600), 5, Duration.ofMillis(200), 5);

  /// {@return a copy of this effort, for benchmarks whose invocations take seconds} Each invocation
  /// is one iteration, and a few invocations are enough to warm up.
  Effort forSlow() {
    return new Effort(name, forks, 2, Duration.ofMillis(1), 3, Duration.ofMillis(1), rounds);
  }

  /// Measures figures for publication.
  static final Effort FULL =
      new Effort("full", 5, 5, Duration.ofSeconds(1), 8, Duration.ofMillis(500), 10);

  @Override
  public String toString() {
    return "%s: %d forks of %d × %s ms warm-up and %d × %s ms"
        .formatted(name, forks, warmups, warmup.toMillis(), iterations, iteration.toMillis());
  }
}
