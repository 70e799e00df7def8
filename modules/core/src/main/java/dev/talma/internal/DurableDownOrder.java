package dev.talma.internal;

import dev.talma.Cancellable;
import dev.talma.Done;
import dev.talma.ExitReason;
import dev.talma.durable.ActorId;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredReply.MessageId;
import dev.talma.internal.durable.DurableActor;
import dev.talma.internal.durable.delivery.RetryDecision;
import dev.talma.internal.durable.io.StoreWriter;
import dev.talma.internal.stored.SystemStorage;
import dev.talma.spi.Tracing.Trace;
import java.util.List;
import java.util.Optional;

/// Delivers the `Down` of a durable actor behind the stored messages of that actor to the watcher.
///
/// For example, a worker sends 500 results to a collector, and stops. Some results wait in the store,
/// because the collector has failed at one of them. The collector gets the `Down` only when it has
/// taken each result that is not parked. The watcher's node reads that from the store, because the
/// worker may have run on another node.
///
/// A watcher may hold the results back until the `Down`, in a stash or a selective receive. The sender
/// sends only a limited number of unconfirmed messages, so that watcher gets its `Down` at once.
///
/// *Threading*: any thread, one at a time.
final class DurableDownOrder {
  private static final int PAGE = 100;

  private final DeathWatchSubscription watch;
  private final SignalEnvelope.WatchDown down;
  private final StoreWriter store;
  private final ActorId sender;
  private final ActorId receiver;

  /// The watcher has taken all messages with lower numbers.
  private long first;

  /// The last message of the ended actor; -1 until it is known. Later ones are from a successor.
  private long last = -1;

  private int pauses;

  private DurableDownOrder(
      SignalEnvelope.WatchDown down, StoreWriter store, ActorId sender, ActorId receiver) {
    this.watch = down.watch;
    this.down = down;
    this.store = store;
    this.sender = sender;
    this.receiver = receiver;
  }

  /// Delivers a `Down` to its watcher, now or later.
  static void deliver(SignalEnvelope.WatchDown down) {
    ActorCell<?> watcher = down.watch.watcher;
    ActorId receiver = watcher.id();
    SystemStorage storage = watcher.system.storageIfAny();
    ActorId sender =
        receiver == null ? null : watcher.system.registry().durableId(down.watch.watched);
    if (receiver == null || sender == null || storage == null || !mayHaveLeftMessages(down)) {
      enqueue(down);
    } else {
      down.watch.isDownDelayed = true;
      new DurableDownOrder(down, storage.durable.writer, sender, receiver).read();
    }
  }

  private static void enqueue(SignalEnvelope.WatchDown down) {
    down.watch.hasDownArrived = true;
    down.watch.watcher.deliver(down);
  }

  /// After a lost connection, the watched actor may still run, and may send further messages.
  private static boolean mayHaveLeftMessages(SignalEnvelope.WatchDown down) {
    DurableActor local =
        down.watch.watched instanceof ActorCell<?> cell ? DurableEffectGate.of(cell) : null;
    return !(down.reason instanceof ExitReason.NoConnection)
        && (local == null || local.hasUnconfirmedMessages());
  }

  private void read() {
    if (watch.watcher.isEnding() || watch.watcher.system.isClosing()) {
      enqueue(down);
      return;
    }
    store.inOrder(
        sender,
        it -> {
          last = last < 0 ? it.lastMessage(sender) : last;
          return it.messages(sender, Optional.of(receiver), first, last, PAGE);
        },
        this::probe,
        _ -> readAfterPause());
  }

  /// An actor takes the messages of one sender in their order, so the last one of a page decides.
  private void probe(List<StoredMessage> page) {
    if (page.isEmpty() || watch.watcher.isEnding()) {
      enqueue(down);
      return;
    }
    long number = page.getLast().number();
    new DurableMessageTransport(watch.watcher, null, receiver, null, Trace.NONE)
        .probe(
            new MessageId(sender, number),
            answer -> {
              if (answer instanceof Done) {
                first = number + 1;
                read();
              } else if (watch.isHoldingMessages) {
                enqueue(down);
              } else {
                readAfterPause();
              }
            });
  }

  private void readAfterPause() {
    Cancellable _ =
        watch.watcher.system.time().schedule(RetryDecision.pauseAfter(++pauses), this::read);
  }
}
