package dev.talma.internal;

import dev.talma.remote.Stay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Keeps the timers of an actor that [stays][HandoffDelay] from overtaking the messages that its
/// new node holds back. For example, a watchdog is due after 4 s without a reading, but eight
/// readings wait on the new node. The actor gets these readings first, and they replace the timer.
///
/// *Threading*: only the receiver, unless a method says otherwise.
final class HandoffTimerHoldback {
  private static final int MAX_DELAY_SECONDS = 1;

  private volatile boolean hasMessages;

  /// Whether the last fetch has asked for all messages. Only [#beginFetch] uses this field.
  private boolean fetchesAll;

  private final List<Envelope> timers = new ArrayList<>(0);

  /// The timers that are back in the mailbox. Later timers have to go behind them.
  private final Set<Envelope> released = new HashSet<>();

  /// The `System.nanoTime()` at which the first timer had to wait.
  private OptionalLong firstDue = OptionalLong.empty();

  /// Called by the thread that fetches the messages, after the former fetch has brought all of its own.
  ///
  /// @param demand null if the actor takes no messages now
  void beginFetch(Stay.@Nullable Demand demand) {
    if (demand != null && demand.senders().isPresent()) {
      hasMessages = true;
    } else if (fetchesAll) {
      hasMessages = false;
    }
    fetchesAll = demand != null && demand.senders().isEmpty();
  }

  /// Whether messages that were held back may still be on the new node. Any thread may call this.
  boolean hasMessages() {
    return hasMessages;
  }

  /// Called when a timer is due. {@return whether the timer has to wait}
  ///
  /// @param begin the `System.nanoTime()` at which the actor has got its current destination
  boolean delaysTimer(long begin) {
    if (hasMessages && !hasDelayedSince(begin)) {
      firstDue = OptionalLong.of(System.nanoTime());
    }
    return timersWait();
  }

  boolean hasDelayedSince(long begin) {
    return firstDue.isPresent() && firstDue.getAsLong() - begin >= 0;
  }

  private boolean timersWait() {
    return hasMessages
        && firstDue.isPresent()
        && System.nanoTime() - firstDue.getAsLong()
            < Duration.ofSeconds(MAX_DELAY_SECONDS).toNanos();
  }

  void keep(Envelope timer) {
    timers.add(timer);
  }

  /// Puts the messages of the timers at the end of the mailbox, unless they still have to wait.
  void releaseTimers(ActorRuntime<?> cell) {
    while (!timers.isEmpty() && !timersWait()) {
      Envelope timer = timers.removeFirst();
      released.add(timer);
      cell.deliver(timer);
    }
  }

  /// {@return whether this is the message of a timer that has waited already}
  boolean takeReleased(Envelope envelope) {
    return hasReleased() && released.remove(envelope);
  }

  boolean hasReleased() {
    return !released.isEmpty();
  }
}
