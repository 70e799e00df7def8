package dev.talma.benchmarks.workload;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;

/// Measures the heap memory of an idle actor. The actor has handled a message, waits for the next
/// one, and has no state of its own. The figure includes the actor's entry in the parent's list of
/// children.
///
/// A waiting thread keeps its stack, and compiled code has much smaller stack frames than
/// interpreted code. So the probe first starts and stops many actors, until the JVM has compiled
/// the code. A loop actor that has waited since the start of the JVM needs more memory than this
/// figure.
///
/// Prints `sample bytes N`. [dev.talma.benchmarks.Main] runs this program in a new JVM.
public final class HeapProbe {
  private static final int ACTORS = 10 * Spawn.CHILDREN;
  private static final int WARMUPS = 60;
  private static final MemoryMXBean MEMORY = ManagementFactory.getMemoryMXBean();

  private HeapProbe() {}

  /// Runs the measurement for one of the compared systems.
  ///
  /// @param args the system to measure: `pekko`, `handler` or `loop`
  public static void main(String... args) throws Exception {
    switch (args[0]) {
      case "pekko" -> {
        var side = new SpawnOnPekko();
        measure(side::run, side::replaceParent);
        side.close();
      }
      case "handler" -> measure(new Spawn.Handlers());
      case "loop" -> measure(new Spawn.Loop());
      default -> throw new IllegalArgumentException(args[0]);
    }
  }

  private static void measure(Spawn.Family side) throws Exception {
    measure(side::run, side::replaceParent);
    side.close();
  }

  private static void measure(Step spawn, Step remove) throws Exception {
    for (int i = 0; i < WARMUPS; i++) {
      spawn.run();
      remove.run();
      if (i % 10 == 0) {
        Thread.sleep(100); // gives the compiler time to finish
      }
    }
    long before = settledHeap();
    for (int i = 0; i < ACTORS; i += Spawn.CHILDREN) {
      spawn.run();
    }
    long after = settledHeap();
    System.out.println("sample bytes " + (double) (after - before) / ACTORS);
  }

  /// {@return the used heap memory} Collects garbage until a further collection frees less than 64
  /// kB.
  static long settledHeap() throws InterruptedException {
    long used = Long.MAX_VALUE;
    for (int i = 0; i < 20; i++) {
      System.gc();
      long now = MEMORY.getHeapMemoryUsage().getUsed();
      if (Math.abs(used - now) < 64 * 1024) {
        return now;
      }
      used = now;
      Thread.sleep(50); // lets ending threads and queued tasks release their memory
    }
    throw new IllegalStateException("the size of the used heap does not become stable");
  }

  @FunctionalInterface
  private interface Step {
    void run() throws Exception;
  }
}
