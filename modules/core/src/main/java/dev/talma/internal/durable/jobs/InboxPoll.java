package dev.talma.internal.durable.jobs;

import dev.talma.Cancellable;
import dev.talma.durable.InboxStore;
import dev.talma.internal.durable.io.StoreWriter;
import dev.talma.internal.durable.io.SystemHost;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/// Tells actors that transactions of the program have left messages for them. Each actor then moves
/// these messages into its own outbox: see `OutputBuffer.takeInbox()`.
///
/// A commit of the program cannot be observed, so this class polls: often while this process sends
/// or finds messages, and otherwise with the searches of [JobScheduler]. If other programs may send
/// by SQL, the polls never pause for long. All times are real times, as those of the transactions
/// are.
///
/// *Threading*: any thread may call [#expect()]; one thread at a time runs [#run()].
final class InboxPoll {
  private static final Duration PERIOD = Duration.ofMillis(50);

  /// The period of an idle system that accepts calls from SQL.
  private static final Duration IDLE_PERIOD = Duration.ofMillis(100);

  /// How long the short period lasts after the last message.
  private static final long ATTENTION = Duration.ofSeconds(30).toNanos();

  /// When an actor that has not taken its messages is told again.
  private static final long AGAIN = Duration.ofSeconds(2).toNanos();

  private static final int MOST_NEW = 1_000;

  private final StoreWriter writer;
  private final SystemHost host;
  private final Runnable request;
  private final AtomicBoolean hasTimer = new AtomicBoolean();
  private volatile long attentiveUntil = System.nanoTime();
  private volatile boolean expectsSql;

  /// When the actors of the last poll were told.
  private Map<InboxStore.Waiting, Long> told = Map.of();

  /// @param request lets a thread call [#run()]
  InboxPoll(StoreWriter writer, SystemHost host, Runnable request) {
    this.writer = writer;
    this.host = host;
    this.request = request;
  }

  /// Called when a message may be committed soon.
  void expect() {
    attentiveUntil = System.nanoTime() + ATTENTION;
    pollAfter(PERIOD);
  }

  /// Called when other programs may commit messages at any time.
  void expectSql() {
    expectsSql = true;
    pollAfter(IDLE_PERIOD);
  }

  private void pollAfter(Duration pause) {
    if (!host.isClosing() && hasTimer.compareAndSet(false, true)) {
      Cancellable _ =
          TimeSource.system()
              .schedule(
                  pause,
                  () -> {
                    hasTimer.set(false);
                    request.run();
                  });
    }
  }

  /// @throws CompletionException if the store fails
  void run() {
    int limit = told.size() + MOST_NEW;
    List<InboxStore.Waiting> waiting =
        writer.insist(null, store -> store.inbox().waiting(limit)).join();
    long now = System.nanoTime();
    Map<InboxStore.Waiting, Long> next = HashMap.newHashMap(waiting.size());
    for (InboxStore.Waiting each : waiting) {
      Long time = told.get(each);
      if (time == null) {
        attentiveUntil = now + ATTENTION;
      }
      if (time == null || now - time > AGAIN) {
        time = now;
        host.tellOfInbox(each.actor());
      }
      next.put(each, time);
    }
    told = next;
    if (attentiveUntil - System.nanoTime() > 0) {
      pollAfter(PERIOD);
    } else if (expectsSql) {
      pollAfter(IDLE_PERIOD);
    }
  }
}
