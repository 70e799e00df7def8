package dev.talma.internal.stored;

import dev.talma.internal.MessageFromRuntime;
import dev.talma.internal.work.DurableWork;
import dev.talma.spi.Tracing.Trace;

/// The message of a due reminder in the mailbox.
public final class ReminderTick extends MessageFromRuntime {
  private final DurableWork.Reminder work;

  public ReminderTick(DurableWork.Reminder work) {
    super(work.message(), null, Trace.NONE);
    this.work = work;
  }

  @Override
  public DurableWork work() {
    return work;
  }
}
