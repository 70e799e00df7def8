package dev.talma.benchmarks.durable;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/// An engine, as [Callers] need it: each change is a new workflow.
final class NewWorkflows implements Accounts {
  static final int CALLERS = 200;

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
