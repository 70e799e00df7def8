package dev.talma.benchmarks.workload;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/// Measures a system in which 10,000 actors block at the same time, each for 100 ms. The first
/// figure, `all`, is the time until all blocked actors have finished. One more actor gets its message
/// last. The time until it has answered counts from its own message in `quick`, and from the first
/// message in `quick-total`. A system with slow sends has a short first time, but no short second one.
///
/// Prints `sample METRIC MS`. Prints `atleast` instead of `sample` if the true
/// time is longer than the probe waits. [dev.talma.benchmarks.Main] runs this program in a new JVM.
public final class BlockedProbe {
  private static final int ACTORS = 10_000;

  /// The number of warm-up rounds. Before the JVM has compiled the code, a round takes two to three
  /// times as long.
  private static final int WARMUPS = 10;

  private static final long BLOCKED_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final ActorGroup group;
  private final Blocker blocker;

  private BlockedProbe(ActorGroup group, Blocker blocker) {
    this.group = group;
    this.blocker = blocker;
  }

  /// Runs the measurement for one of the compared systems.
  ///
  /// @param args the system to measure: `pekko`, `handler` or `loop`; the way to block: `sleep`,
  ///   `lock` or `monitor`; the number of rounds
  public static void main(String... args) throws InterruptedException {
    var blocker =
        switch (args[1]) {
          case "sleep" -> new Sleep();
          case "lock" -> new Lock();
          case "monitor" -> new Monitor();
          default -> throw new IllegalArgumentException(args[1]);
        };
    var probe = new BlockedProbe(ActorGroup.of(args[0], ACTORS + 1), blocker);
    boolean inTime = true;
    for (int i = 0; i < WARMUPS && inTime; i++) {
      inTime = probe.round(false);
    }
    for (int i = 0; i < Integer.parseInt(args[2]) && inTime; i++) {
      inTime = probe.round(true);
    }
    System.out.flush();
    Runtime.getRuntime().halt(0); // does not wait for actors that are still blocked
  }

  private boolean round(boolean counts) throws InterruptedException {
    var done = new CountDownLatch(ACTORS);
    var answered = new CountDownLatch(1);
    var answerTime = new AtomicLong();
    var sent = new AtomicLong();
    long begin = System.nanoTime();
    blocker.during(() -> {
      for (int i = 0; i < ACTORS; i++) {
        group.tell(
            i,
            () -> {
              if (blocker.block() > 0) {
                done.countDown();
              }
            });
      }
      sent.set(System.nanoTime());
      group.tell(
          ACTORS,
          () -> {
            answerTime.set(System.nanoTime());
            answered.countDown();
          });
      sleepUntil(begin + BLOCKED_NANOS);
    });
    boolean all = await(done, begin);
    long allNanos = System.nanoTime() - begin;
    boolean quick = await(answered, begin);
    long answer = quick ? answerTime.get() : System.nanoTime();
    if (counts || !all || !quick) {
      print(all, "all", allNanos);
      print(quick, "quick", answer - sent.get());
      print(quick, "quick-total", answer - begin);
    }
    return all && quick;
  }

  private static void print(boolean inTime, String metric, long nanos) {
    System.out.println((inTime ? "sample " : "atleast ") + metric + " " + nanos / 1e6);
  }

  private static boolean await(CountDownLatch latch, long begin) throws InterruptedException {
    return latch.await(begin + TIMEOUT_NANOS - System.nanoTime(), TimeUnit.NANOSECONDS);
  }

  private static void sleepUntil(long time) {
    sleep(time - System.nanoTime());
  }

  private static void sleep(long nanos) {
    try {
      TimeUnit.NANOSECONDS.sleep(nanos);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /// A way to block.
  private interface Blocker {
    /// Runs the given work while the blocked actors cannot continue.
    void during(Runnable work);

    /// Blocks the caller.
    ///
    /// @return a number above 0, which the caller reads while it holds the lock, so that the JVM
    ///   cannot remove the lock
    int block();
  }

  private static final class Sleep implements Blocker {
    @Override
    public void during(Runnable work) {
      work.run();
    }

    @Override
    public int block() {
      sleep(BLOCKED_NANOS);
      return 1;
    }
  }

  private static final class Lock implements Blocker {
    private final ReentrantLock lock = new ReentrantLock();
    private int passed;

    @Override
    public void during(Runnable work) {
      lock.lock();
      try {
        work.run();
      } finally {
        lock.unlock();
      }
    }

    @Override
    public int block() {
      lock.lock();
      try {
        return ++passed;
      } finally {
        lock.unlock();
      }
    }
  }

  private static final class Monitor implements Blocker {
    private final Object monitor = new Object();
    private int passed;

    @Override
    public void during(Runnable work) {
      synchronized (monitor) {
        work.run();
      }
    }

    @Override
    public int block() {
      synchronized (monitor) {
        return ++passed;
      }
    }
  }
}
