package dev.talma.benchmarks.workload;

import com.sun.management.ThreadMXBean;
import dev.talma.benchmarks.CompilerWait;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.Callable;

/// Times batches of operations for a probe, and prints the samples.
final class Rounds {
  private static final long WARM_UP_NANOS = 500_000_000;
  private static final CompilerWait WARM_UP = new CompilerWait(2, Duration.ofSeconds(8), 0.05);

  private static final long ROUND_NANOS = 100_000_000;
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  /// The work of one batch.
  ///
  /// @param nanos its time, without its set-up
  record Batch(int operations, long nanos) {
    /// @param work returns its number of operations
    static Batch of(Callable<Integer> work) throws Exception {
      long begin = System.nanoTime();
      int operations = work.call();
      return new Batch(operations, System.nanoTime() - begin);
    }
  }

  private final int rounds;

  Rounds(String count) {
    this.rounds = Integer.parseInt(count);
  }

  /// As [#measureBatches], for work that needs no set-up for each batch.
  ///
  /// @param work returns its number of operations
  void measure(String key, int nanosPerUnit, Callable<Integer> work) throws Exception {
    measureBatches(key, nanosPerUnit, () -> Batch.of(work));
  }

  /// In each round, prints `sample KEY N` with the time of an operation, and `sample KEY-bytes N` with
  /// the bytes that all threads have allocated for it.
  void measureBatches(String key, int nanosPerUnit, Callable<Batch> work) throws Exception {
    WARM_UP.run(() -> repeat(work, WARM_UP_NANOS));
    for (int round = 0; round < rounds; round++) {
      long before = THREADS.getTotalThreadAllocatedBytes();
      Batch sum = repeat(work, ROUND_NANOS);
      double bytes = THREADS.getTotalThreadAllocatedBytes() - before;
      System.out.println(
          "sample " + key + " " + (double) sum.nanos / nanosPerUnit / sum.operations);
      System.out.println("sample " + key + "-bytes " + bytes / sum.operations);
    }
  }

  private static Batch repeat(Callable<Batch> work, long nanos) throws Exception {
    Batch sum = new Batch(0, 0);
    for (long begin = System.nanoTime(); System.nanoTime() - begin < nanos; ) {
      Batch next = work.call();
      sum = new Batch(sum.operations + next.operations, sum.nanos + next.nanos);
    }
    return sum;
  }
}
