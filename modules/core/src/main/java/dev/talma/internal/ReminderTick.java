package dev.talma.internal;

import dev.talma.internal.work.Work;
import dev.talma.spi.Tracing.Trace;

/// The message of a due reminder in the mailbox.
final class ReminderTick extends Notice {
  private final Work.Reminder work;

  ReminderTick(Work.Reminder work) {
    super(work.message(), null, Trace.NONE);
    this.work = work;
  }

  @Override
  Work work() {
    return work;
  }
}
