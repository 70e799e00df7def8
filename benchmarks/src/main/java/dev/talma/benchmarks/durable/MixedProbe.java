package dev.talma.benchmarks.durable;

import static dev.talma.benchmarks.durable.DurableProbe.print;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;

/// Measures short calls while four actors for each core are busy with messages of 20 µs.
///
/// In each round, prints the samples `CALL-idle`, `CALL-median` and `CALL-slow` in milliseconds for each
/// call, and `rate`, the busy actors' messages per second. One platform thread makes the calls, with a
/// pause of about 1 ms. The busy actors stop after 3 s, so a starved call takes about that long. Its
/// sample begins with `atleast`.
public final class MixedProbe {
  static final int ACTORS = 4 * Runtime.getRuntime().availableProcessors();
  static final Duration TIMER = Duration.ofMillis(2);
  static final Duration PATIENCE = Duration.ofMinutes(1);

  private static final long PIECE_NANOS = 20_000;
  private static final Duration ROUND = Duration.ofMillis(1_500);
  private static final LongAdder PIECES = new LongAdder();

  private static volatile long busyUntil;

  private MixedProbe() {}

  /// One of the compared systems.
  interface Service extends AutoCloseable {
    /// Lets each busy actor send itself messages for as long as [#piece] returns true.
    void beginWork();

    /// {@return the calls by their names} Each returns its time in nanoseconds.
    Map<String, Callable<Long>> calls();

    @Override
    void close();
  }

  /// Computes for 20 µs. {@return whether more work follows}
  static boolean piece() {
    long end = System.nanoTime() + PIECE_NANOS;
    while (System.nanoTime() - end < 0) {
      Thread.onSpinWait();
    }
    PIECES.increment();
    return end - busyUntil < 0;
  }

  static Callable<Long> timed(Callable<?> call) {
    return () -> {
      long begin = System.nanoTime();
      var _ = call.call();
      return System.nanoTime() - begin;
    };
  }

  /// Runs the measurement.
  ///
  /// @param args `handler`, `loop` or `pekko`, and the number of rounds
  public static void main(String... args) throws Exception {
    int rounds = Integer.parseInt(args[1]);
    if (args[0].equals("pekko")) {
      try (var pekko = new MixedPekko()) {
        measure(pekko, rounds);
      }
    } else {
      try (var database = new PostgresDatabase();
          var talma = new MixedTalma(database, args[0].equals("loop"))) {
        measure(talma, rounds);
      }
    }
  }

  private static void measure(Service service, int rounds) throws Exception {
    for (int round = -1; round < rounds; round++) {
      long nanos = 0;
      long pieces = 0;
      for (var call : service.calls().entrySet()) {
        long[] idle = times(call.getValue(), ROUND.dividedBy(3));
        PIECES.reset();
        long begin = System.nanoTime();
        busyUntil = begin + 2 * ROUND.toNanos();
        service.beginWork();
        long[] busy = times(call.getValue(), ROUND);
        boolean isStarved = System.nanoTime() - busyUntil > 0;
        busyUntil = System.nanoTime();
        if (call.getKey().equals("ask")
            || call.getKey().equals("timer")) { // all systems have these
          nanos += busyUntil - begin;
          pieces += PIECES.sum();
        }
        print(round, call.getKey() + "-idle", idle[idle.length / 2] / 1e6);
        printBusy(round, call.getKey() + "-median", busy, busy.length / 2, isStarved);
        printBusy(round, call.getKey() + "-slow", busy, busy.length * 99 / 100, isStarved);
      }
      print(round, "rate", pieces * 1e9 / nanos);
    }
  }

  /// @param isStarved whether the slowest call has ended only after the busy actors had stopped
  private static void printBusy(
      int round, String metric, long[] sorted, int index, boolean isStarved) {
    if (round >= 0) {
      String kind = isStarved && index == sorted.length - 1 ? "atleast" : "sample";
      System.out.println(kind + " " + metric + " " + sorted[index] / 1e6);
    }
  }

  private static long[] times(Callable<Long> call, Duration time) throws Exception {
    var times = LongStream.builder();
    long end = System.nanoTime() + time.toNanos();
    do {
      LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(500_000, 1_500_000));
      times.add(call.call());
    } while (System.nanoTime() - end < 0);
    return times.build().sorted().toArray();
  }
}
