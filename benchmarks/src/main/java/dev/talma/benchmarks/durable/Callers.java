package dev.talma.benchmarks.durable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;

/// The callers of the accounts: one virtual thread for each account. Each thread changes its
/// account, waits for the reply, and begins again.
final class Callers {
  private Callers() {}

  /// The figures that the callers have measured.
  ///
  /// @param perSecond the number of confirmed changes per second
  /// @param median the median time until the reply, in milliseconds
  /// @param slow the 99th percentile of the time until the reply, in milliseconds
  record Result(double perSecond, double median, double slow) {}

  /// Runs the callers for the given time.
  static Result run(Accounts accounts, Duration time) throws InterruptedException {
    return run(accounts, Accounts.COUNT, time);
  }

  /// Runs only the callers of the first accounts.
  static Result run(Accounts accounts, int count, Duration time) throws InterruptedException {
    var callers = new ArrayList<Future<long[]>>();
    long begin = System.nanoTime();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < count; i++) {
        int account = i;
        callers.add(threads.submit(() -> call(accounts, account, begin + time.toNanos())));
      }
    }
    double seconds = (System.nanoTime() - begin) / 1e9;
    long[] times = times(callers);
    return new Result(
        times.length / seconds,
        times[times.length / 2] / 1e6,
        times[times.length * 99 / 100] / 1e6);
  }

  /// {@return the time until each reply, in nanoseconds}
  private static long[] call(Accounts accounts, int account, long end) {
    var times = LongStream.builder();
    long last = 0;
    for (long now = System.nanoTime(); now - end < 0; ) {
      long changes = accounts.change(account);
      if (last != 0 && changes != last + 1) {
        throw new IllegalStateException(
            "account %d has %d changes after %d".formatted(account, changes, last));
      }
      last = changes;
      long then = now;
      now = System.nanoTime();
      times.add(now - then);
    }
    if (last != 0) {
      accounts.finish(account, last);
    }
    return times.build().toArray();
  }

  private static long[] times(List<Future<long[]>> callers) throws InterruptedException {
    var times = LongStream.builder();
    for (var caller : callers) {
      try {
        Arrays.stream(caller.get()).forEach(times::add);
      } catch (ExecutionException e) {
        throw new IllegalStateException("a caller has failed", e);
      }
    }
    return times.build().sorted().toArray();
  }
}
