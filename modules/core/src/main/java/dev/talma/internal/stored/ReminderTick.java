package dev.talma.internal.stored;

import dev.talma.internal.Notice;
import dev.talma.internal.work.Work;
import dev.talma.spi.Tracing.Trace;

/// The message of a due reminder in the mailbox.
public final class ReminderTick extends Notice {
  private final Work.Reminder work;

  public ReminderTick(Work.Reminder work) {
    super(work.message(), null, Trace.NONE);
    this.work = work;
  }

  @Override
  public Work work() {
    return work;
  }
}
