package dev.talma.benchmarks;

import java.lang.management.ManagementFactory;
import java.time.Duration;

/// Warms a probe up until the JIT compiler rests. Otherwise the compiler's time would count as the
/// measured work.
///
/// @param minTurns the turns that run in any case. The JVM counts a compilation only at its end, so
///   the first turn can look quiet
/// @param maxTurns the turns after which the wait ends, even if the compiler still works
/// @param restingShare the compiler rests if it works for less than this share of a turn
public record CompilerWait(int minTurns, int maxTurns, double restingShare) {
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

  /// Repeats a turn until the wait ends, and prints a line after each turn.
  ///
  /// @param <E> what the turn may throw
  public <E extends Exception> void run(Turn<E> turn) throws E {
    var compiler = ManagementFactory.getCompilationMXBean();
    Decision decision = maxTurns > 0 ? Decision.CONTINUE : Decision.GIVE_UP;
    for (int turns = 1; decision == Decision.CONTINUE; turns++) {
      long before = compiler.getTotalCompilationTime();
      long begin = System.nanoTime();
      turn.run();
      long millis = Duration.ofNanos(System.nanoTime() - begin).toMillis();
      long compiling = compiler.getTotalCompilationTime() - before;
      decision = after(turns, compiling, millis);
      System.out.printf(
          "warm-up %d of at most %d: the compiler has worked for %d of %d ms%s%n",
          turns,
          maxTurns,
          compiling,
          millis,
          switch (decision) {
            case CONTINUE -> "";
            case RESTS -> ", and rests";
            case GIVE_UP -> ", and may disturb the measurement";
          });
    }
  }

  /// @param compiling for how many of the last turn's `millis` the compiler has worked
  Decision after(int turns, long compiling, long millis) {
    if (turns >= minTurns && compiling < restingShare * millis) {
      return Decision.RESTS;
    }
    return turns < maxTurns ? Decision.CONTINUE : Decision.GIVE_UP;
  }
}
