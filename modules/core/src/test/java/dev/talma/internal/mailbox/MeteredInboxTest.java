package dev.talma.internal.mailbox;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;

class MeteredInboxTest {
  private static final class Entry extends MailboxNode<Entry> {}

  private static final class CounterInFullHeap extends LongAdder {
    private static final long serialVersionUID = 1;

    @Override
    public void add(long messages) {
      throw new OutOfMemoryError("on purpose");
    }
  }

  /// A sender that gets an error wakes nobody, so its message would lie beside a sleeping receiver.
  @Test
  void pushThatFailsInTheCounterLeavesNoMessage() {
    Inbox<Entry> inbox =
        Inbox.<Entry>unbounded(false).metered(new CounterInFullHeap(), new AtomicInteger());
    assertThrows(OutOfMemoryError.class, () -> inbox.push(new Entry()));
    assertTrue(inbox.isEmpty());
  }
}
