package dev.talma.benchmarks.durable;

import dev.talma.benchmarks.CompilerWait;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/// An engine, as [Callers] need it: each change is a new workflow.
final class NewWorkflows implements Accounts {
  static final int CALLERS = 200;

  /// The length of a turn with [#CALLERS] callers.
  static final Duration MANY = Duration.ofSeconds(3);

  /// The length of a turn with one caller.
  static final Duration ONE = Duration.ofSeconds(1);

  private static final CompilerWait WARM_UP = new CompilerWait(2, Duration.ofMinutes(2), 0.075);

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

  /// Warms the engine up. On slow cores, the JIT compiler takes a minute.
  void runUntilCompiled() throws InterruptedException {
    WARM_UP.run(() -> {
      var _ = Callers.run(this, CALLERS, MANY);
      var _ = Callers.run(this, 1, ONE);
    });
    rest();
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
