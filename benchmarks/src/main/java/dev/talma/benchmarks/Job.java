package dev.talma.benchmarks;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/// A measurement that runs in a new process, and returns samples for one or more metrics.
sealed interface Job {

  /// The name of the metric of a JMH benchmark: the time for one operation.
  String PER_OPERATION = "op";

  /// A benchmark of JMH.
  ///
  /// @param name the class and the method of the benchmark
  /// @param parameters values for its `@Param` fields
  /// @param options more options of the JVM
  /// @param pace how long one invocation takes
  record Jmh(String name, Map<String, String> parameters, List<String> options, Pace pace)
      implements Job {}

  /// How long one invocation takes.
  enum Pace {
    /// A few milliseconds. An iteration runs as many invocations as fit into the iteration time of
    /// the [Effort].
    NORMAL,
    /// Seconds. Each invocation is one iteration.
    SLOW
  }

  /// A main class that prints its samples.
  ///
  /// @param mainClass the name of the class
  /// @param arguments the arguments; the number of rounds is added at the end
  /// @param options further options of the JVM
  /// @param limit the time after which the process counts as hanging
  record Probe(String mainClass, List<String> arguments, List<String> options, Duration limit)
      implements Job {
    Probe(String mainClass, List<String> arguments, List<String> options) {
      this(mainClass, arguments, options, JobRunner.TIMEOUT);
    }
  }

  /// A measurement with the Erlang script `bench.erl`.
  ///
  /// @param row the name of the measurement in the script
  /// @param flags further flags of `erl`
  record Beam(String row, List<String> flags) implements Job {
    Beam(String row) {
      this(row, List.of());
    }
  }
}
