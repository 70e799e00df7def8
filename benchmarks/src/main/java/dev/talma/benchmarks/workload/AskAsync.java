package dev.talma.benchmarks.workload;

import dev.talma.benchmarks.workload.Ask.Get;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;

/// A thread makes many asks that return futures, and then waits for all replies. One operation is one
/// ask with its reply.
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@OperationsPerInvocation(AskAsync.ASKS)
public class AskAsync {
  static final int ASKS = 1_000;

  @Benchmark
  public int pekko(AskOnPekko side) {
    return askAndJoin(side::askForFuture);
  }

  @Benchmark
  public int handler(Ask.Handlers side) {
    return askAndJoin(() -> side.target.askAsync(new Get()));
  }

  @Benchmark
  public int loop(Ask.Loop side) {
    return askAndJoin(() -> side.target.askAsync(new Get()));
  }

  private static int askAndJoin(Supplier<CompletableFuture<Integer>> ask) {
    List<CompletableFuture<Integer>> replies = new ArrayList<>(ASKS);
    for (int i = 0; i < ASKS; i++) {
      replies.add(ask.get());
    }
    return replies.stream().mapToInt(CompletableFuture::join).sum();
  }
}
