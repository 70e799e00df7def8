package dev.talma.benchmarks;

import java.lang.management.ManagementFactory;
import java.time.Duration;

/// Warms a probe up until the JIT compiler rests. Otherwise the compiler's time would count as the
/// measured work.
///
/// @param minTurns the compiler rests only after so many turns. The JVM counts a compilation only at
///   its end, so the first turn can look quiet
/// @param limit no turn begins after this time, even if the compiler still works. A number of turns
///   would be no bound, because a busy machine stretches each turn
/// @param restingShare the compiler rests if it works for less than this share of a turn
public record CompilerWait(int minTurns, Duration limit, double restingShare) {
  private static final String PREFIX = "warm-up: ";
  private static final String COLD = "; the figures will be cold";

  /// One turn of a warm-up.
  ///
  /// @param <E> what the turn may throw
  public interface Turn<E extends Exception> {
    /// Runs all code that the probe will measure.
    void run() throws E;
  }

  enum Decision {
    CONTINUE,
    RESTS,
    GIVE_UP
  }

  /// Repeats a turn until the wait ends, and prints a line at the beginning and after each turn.
  ///
  /// @param <E> what the turn may throw
  public <E extends Exception> void run(Turn<E> turn) throws E {
    var compiler = ManagementFactory.getCompilationMXBean();
    System.out.println(PREFIX + "at most " + limit.toSeconds() + " s");
    Duration elapsed = Duration.ZERO;
    Decision decision = Decision.CONTINUE;
    for (int turns = 1; decision == Decision.CONTINUE; turns++) {
      long before = compiler.getTotalCompilationTime();
      long begin = System.nanoTime();
      turn.run();
      Duration time = Duration.ofNanos(System.nanoTime() - begin);
      long compiling = compiler.getTotalCompilationTime() - before;
      elapsed = elapsed.plus(time);
      decision = after(turns, elapsed, compiling, time.toMillis());
      System.out.println(describe(elapsed, compiling, time.toMillis(), decision));
    }
  }

  /// @param elapsed the time of all turns so far
  /// @param compiling for how many of the last turn's `millis` the compiler has worked
  Decision after(int turns, Duration elapsed, long compiling, long millis) {
    if (turns >= minTurns && compiling < restingShare * millis) {
      return Decision.RESTS;
    }
    return elapsed.compareTo(limit) < 0 ? Decision.CONTINUE : Decision.GIVE_UP;
  }

  String describe(Duration elapsed, long compiling, long millis, Decision decision) {
    return "%s%d of %d s, compiling for %d of %d ms%s"
        .formatted(
            PREFIX,
            elapsed.toSeconds(),
            limit.toSeconds(),
            compiling,
            millis,
            switch (decision) {
              case CONTINUE -> "";
              case RESTS -> "; warm";
              case GIVE_UP -> COLD;
            });
  }

  /// {@return whether a wait has printed this line of a probe's output}
  static boolean isProgress(String line) {
    return line.startsWith(PREFIX);
  }

  /// {@return whether this line of a probe's output says that a wait has reached its limit}
  static boolean hasGivenUp(String line) {
    return isProgress(line) && line.endsWith(COLD);
  }
}
