package dev.talma.cluster.internal.link;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// Counts the bytes of the messages from one other node that wait in mailboxes of this node. If too
/// many bytes wait for one actor, this node tells the other node that the actor is busy. The other
/// node then sends nothing to this actor until about half of the waiting messages are handled.
///
/// The more actors are busy, the lower is the limit for one more actor. So the memory for all
/// waiting messages grows only slowly with the number of busy actors.
public final class InboundFlowControl {
  /// The memory that a message needs in addition to its encoded bytes, roughly.
  private static final int OVERHEAD = 100;

  /// If there are this many entries, this class looks for actors without waiting messages, and
  /// removes their entries.
  private static final int MANY = 1_000;

  /// Histories do not count against the limit. They are dropped while more bytes than this wait for
  /// an actor.
  private static final int MAX_BYTES_WITH_HISTORIES = 1 << 20;

  /// The memory for the histories of all waiting messages from the other node.
  private static final int MAX_BYTES_OF_HISTORIES = 16 << 20;

  private final AtomicLong historyBytes = new AtomicLong();

  private final long limit;
  private final AtomicInteger busy;
  private final Consumer<NodeMessage.Busy> tell;

  /// The actors that have got messages. Only the [InboundFrameExecutor] of the other node uses this
  /// field.
  private final Map<RemoteTarget, Backlog> backlogs = new HashMap<>();

  private int next = MANY;

  /// @param limit how many bytes may wait for one actor, if no other actor is busy
  /// @param busy the number of busy actors; all links of this node share this counter
  /// @param tell sends a node message to the other node, without blocking
  public InboundFlowControl(long limit, AtomicInteger busy, Consumer<NodeMessage.Busy> tell) {
    this.limit = limit;
    this.busy = busy;
    this.tell = tell;
  }

  /// Called on the [InboundFrameExecutor] of the other node when a message has arrived.
  ///
  /// @param bytes the size of the encoded message
  /// @param history the size of the history that the message keeps
  /// @return a task that must be run when the message does not wait any more; if the task runs
  ///   again, nothing happens
  Runnable arrived(RemoteTarget target, int bytes, int history) {
    if (backlogs.size() >= next) {
      backlogs.values().removeIf(each -> each.get() == 0);
      next = Math.max(MANY, 2 * backlogs.size());
    }
    return backlogs.computeIfAbsent(target, Backlog::new).add(bytes + OVERHEAD, history);
  }

  /// {@return whether the next message for an actor keeps its history} Called on the
  /// [InboundFrameExecutor] of the other node.
  boolean keepsHistories(RemoteTarget target) {
    Backlog backlog = backlogs.get(target);
    return (backlog == null || backlog.get() <= MAX_BYTES_WITH_HISTORIES)
        && historyBytes.get() <= MAX_BYTES_OF_HISTORIES;
  }

  /// The number of bytes that wait for one actor.
  private final class Backlog extends AtomicLong {
    private static final long serialVersionUID = 1;

    private final transient RemoteTarget target;

    /// If the actor is busy: the number of waiting bytes at which the actor stops being busy.
    /// Otherwise, a negative number.
    private final AtomicLong end = new AtomicLong(-1);

    Backlog(RemoteTarget target) {
      this.target = target;
    }

    Runnable add(int bytes, int history) {
      countHistory(history);
      long all = addAndGet(bytes);
      if (all > bytes && all > limit / (busy.get() + 1) && end.get() < 0) {
        busy.incrementAndGet();
        tell.accept(new NodeMessage.Busy(target, true));
        end.set(all / 2);
        check(get()); // the actor may have taken its messages meanwhile
      }
      return new Waiting(this, bytes, history);
    }

    void countHistory(int bytes) {
      if (bytes != 0) {
        historyBytes.addAndGet(bytes);
      }
    }

    void check(long left) {
      long most = end.get();
      if (left <= most && end.compareAndSet(most, -1)) {
        busy.decrementAndGet();
        tell.accept(new NodeMessage.Busy(target, false));
      }
    }
  }

  /// One message that waits. The value is its size, and 0 when the message does not wait any more.
  private static final class Waiting extends AtomicInteger implements Runnable {
    private static final long serialVersionUID = 1;

    private final transient Backlog backlog;
    private final int history;

    Waiting(Backlog backlog, int bytes, int history) {
      super(bytes);
      this.history = history;
      this.backlog = backlog;
    }

    @Override
    public void run() {
      int bytes = getAndSet(0);
      if (bytes > 0) {
        backlog.countHistory(-history);
        backlog.check(backlog.addAndGet(-bytes));
      }
    }
  }
}
