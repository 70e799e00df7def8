package dev.talma.benchmarks.durable;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/// An engine, as [Callers] need it: each change is a new workflow.
final class NewWorkflows implements Accounts {
  static final int CALLERS = 200;

  /// The length of a turn with [#CALLERS] callers.
  static final Duration MANY = Duration.ofSeconds(3);

  /// The length of a turn with one caller.
  static final Duration ONE = Duration.ofSeconds(1);

  private static final int MOST_TURNS_TO_COMPILE = 30;

  private final WorkflowEngine engine;
  private final AtomicLong names = new AtomicLong();
  private final AtomicLongArray counts;

  NewWorkflows(WorkflowEngine engine) {
    this(engine, CALLERS);
  }

  NewWorkflows(WorkflowEngine engine, int callers) {
    this.engine = engine;
    this.counts = new AtomicLongArray(callers);
  }

  /// Warms up engines that share their code, in turns. On slow cores, the JIT compiler takes a minute,
  /// and would count as the work of an engine.
  static void runUntilCompiled(List<NewWorkflows> engines) throws InterruptedException {
    var compiler = ManagementFactory.getCompilationMXBean();
    for (int i = 0; i < MOST_TURNS_TO_COMPILE; i++) {
      NewWorkflows next = engines.get(i % engines.size());
      long before = compiler.getTotalCompilationTime();
      var _ = Callers.run(next, CALLERS, MANY);
      var _ = Callers.run(next, 1, ONE);
      if (compiler.getTotalCompilationTime() - before < MANY.toMillis() / 10) {
        break;
      }
    }
    engines.forEach(NewWorkflows::rest);
  }

  /// See [WorkflowEngine#rest()].
  void rest() {
    engine.rest();
  }

  long started() {
    return names.get();
  }

  @Override
  public long change(int caller) {
    String name = "order-" + names.incrementAndGet();
    String result = engine.run(name);
    if (!result.equals(name + "+++")) {
      throw new IllegalStateException(name + " has the result " + result);
    }
    return counts.incrementAndGet(caller);
  }
}
