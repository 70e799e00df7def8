package dev.talma.internal.observe;

import dev.talma.internal.LocalSystem;
import dev.talma.jdbc.WarmUp;
import dev.talma.observation.DeadLetter;
import java.util.concurrent.atomic.AtomicLong;

/// Logs the dead letters of one system. The first 10 dead letters get a line each. Later dead
/// letters are only counted: the log gets their number at most every 10 s, and once more when the
/// system closes.
///
/// This class uses no `LogThrottle`, because the senders to a full mailbox must not wait for a lock.
public final class DeadLetterLog {
  private static final int LINES = 10;
  private static final long BETWEEN_SUMMARIES_NANOS = 10_000_000_000L;

  private final boolean isSilent = WarmUp.isCurrent();
  private final AtomicLong count = new AtomicLong();
  private final AtomicLong nextSummary = new AtomicLong(Long.MIN_VALUE);

  /// How many dead letters the log shows, one by one or in a summary.
  private final AtomicLong logged = new AtomicLong();

  public void add(DeadLetter letter) {
    if (isSilent) {
      return;
    }
    long number = count.incrementAndGet();
    if (number <= LINES) {
      logged.accumulateAndGet(number, Math::max);
      RuntimeLog.logDeadLetter(letter, number == LINES);
      return;
    }
    long now = System.nanoTime();
    long due = nextSummary.get();
    if ((due == Long.MIN_VALUE || now - due >= 0)
        && nextSummary.compareAndSet(due, now + BETWEEN_SUMMARIES_NANOS)) {
      logged.accumulateAndGet(number, Math::max);
      RuntimeLog.logDeadLetterSummary(number, letter);
    }
  }

  /// Logs how many dead letters there were, unless the log already shows this number. If two
  /// threads call this, both return after the line is logged.
  public synchronized void close(LocalSystem system) {
    long all = count.get();
    if (logged.getAndAccumulate(all, Math::max) < all) {
      RuntimeLog.logDeadLettersAtShutdown(system, all);
    }
  }
}
