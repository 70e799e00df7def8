package dev.talma.cluster.internal.sharding;

import dev.talma.cluster.Outbound;
import dev.talma.cluster.internal.link.MessageSizes;
import dev.talma.cluster.internal.link.PeerLink;
import dev.talma.cluster.internal.remoting.OutboundEncoder;
import dev.talma.cluster.internal.remoting.SenderBackPressure;
import dev.talma.plumbing.ChangeSignal;
import dev.talma.remote.Gateway;
import dev.talma.remote.RoutableEnvelope;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// Counts the messages that wait on this node for a lease, a view or a link, against the [Outbound] limits.
/// So a long outage does not fill the heap of a node whose states should outlast it. Messages that wait for
/// a move do not count, because they are only the mailbox of their actor.
///
/// A message is added when it begins to wait. No code subtracts it. Instead, a sweep drops the requests whose
/// askers have left, and counts the rest again. It runs each second while anything waits.
///
/// A message from another node is never refused. At the limit, this node tells that node to hold its senders
/// back, until there is room again.
///
/// *Threading*: any thread; the lock of this object guards its mutable fields. The sweep runs on the thread of the [PlacementDriver].
final class WaitingMessageLimit {
  private static final Duration SWEEP_PERIOD = Duration.ofSeconds(1);

  private static final long LOOK_NANOS = Duration.ofMillis(20).toNanos();

  /// The memory that a message needs in addition to its encoded bytes, roughly.
  private static final int MESSAGE_OVERHEAD = 100;

  /// The same for a name: its reference, its route and its [Activation].
  private static final int NAME_OVERHEAD = 1_000;

  private record Load(long messages, long bytes) {
    static final Load NONE = new Load(0, 0);

    Load plus(Load other) {
      return new Load(messages + other.messages, bytes + other.bytes);
    }
  }

  private final Outbound limits;
  private final MessageSizes sizes;
  private final Activations activations;
  private final UnroutedMessageBuffer unrouted;
  private final EnvelopeDispatcher dispatcher;
  private final PlacementDriver driver;
  private final ChangeSignal signal = new ChangeSignal();

  /// Grows with each event after which a sender that is held back should try again.
  private final AtomicLong changes = new AtomicLong();

  /// What the last sweep has found, and what was added since its begin.
  private Load load = Load.NONE;

  private Load sinceSweepBegan = Load.NONE;

  /// The messages of this outage for actors that are paused in a message. No sweep sees their mailboxes.
  private Load inMailboxes = Load.NONE;

  private final Set<PeerLink> heldBack = new HashSet<>();

  private boolean isSweepScheduled;

  WaitingMessageLimit(
      MessageSizes sizes,
      Activations activations,
      UnroutedMessageBuffer unrouted,
      EnvelopeDispatcher dispatcher,
      PlacementDriver driver) {
    this.limits = dispatcher.encoder().frameSender().outbound();
    this.sizes = sizes;
    this.activations = activations;
    this.unrouted = unrouted;
    this.dispatcher = dispatcher;
    this.driver = driver;
  }

  /// Whether this node lacks its lease, or a view.
  boolean isOutage() {
    return !driver.routing().isValid();
  }

  /// {@return the bytes with which a message counts} Calls code of the program.
  int weigh(NamedRoute to, RoutableEnvelope message) {
    boolean isKnown = activations.find(to.target()) != null || unrouted.holds(to.target());
    return sizes.of(message.message()) + MESSAGE_OVERHEAD + (isKnown ? 0 : NAME_OVERHEAD);
  }

  synchronized boolean isFull() {
    return load.messages >= limits.frames() || load.bytes >= limits.bytes();
  }

  String fullText() {
    return "too many messages wait until this node has its lease, or reaches their actors. The limit is %d messages or %d bytes"
        .formatted(limits.frames(), limits.bytes());
  }

  /// Counts a message that has begun to wait. Does nothing for a weight of 0.
  ///
  /// @param isInMailbox whether its actor still runs
  void add(ShardEnvelope.OfMessage message, boolean isInMailbox) {
    if (message.weight() == 0) {
      return;
    }
    var added = new Load(1, message.weight());
    synchronized (this) {
      load = load.plus(added);
      if (isInMailbox) {
        inMailboxes = inMailboxes.plus(added);
      } else {
        sinceSweepBegan = sinceSweepBegan.plus(added);
      }
      scheduleSweep();
    }
  }

  /// Called after a message from another node was added.
  synchronized void holdBackIfFull(PeerLink link) {
    if (isFull() && heldBack.add(link)) {
      dispatcher.encoder().tellFull(link, true);
    }
  }

  private void scheduleSweep() {
    if (!isSweepScheduled) {
      driver.runAfter(SWEEP_PERIOD, this::sweepOnTime);
      isSweepScheduled = true;
    }
  }

  private void sweepOnTime() {
    synchronized (this) {
      isSweepScheduled = false;
    }
    sweep();
  }

  /// Drops the requests whose askers have left, and counts the other messages. Then the senders try again.
  void sweep() {
    synchronized (this) {
      sinceSweepBegan = Load.NONE;
    }
    if (!isEmpty()) {
      boolean isOutage = isOutage();
      var found = new LongSummaryStatistics();
      Consumer<ShardEnvelope> count =
          it -> {
            if (it instanceof ShardEnvelope.OfMessage message && message.weight() > 0) {
              found.accept(message.weight());
            }
          };
      // A failed ask runs code of the program. If that code sends, it must not wait for this
      // thread.
      ScopedValue.where(Gateway.AT_ONCE, true)
          .run(() -> {
            unrouted.removeAbandoned().forEach(WaitingMessageLimit::reportAbandoned);
            unrouted.forEach(count);
            if (isOutage) {
              activations.all().forEach(it -> sweep(it, count));
            }
          });
      onCounted(new Load(found.getCount(), found.getSum()), isOutage);
    }
    wakeSenders();
  }

  private synchronized boolean isEmpty() {
    return load.messages == 0;
  }

  private void sweep(Activation activation, Consumer<ShardEnvelope> count) {
    List<ShardEnvelope> abandoned = activation.removeAbandoned();
    abandoned.forEach(WaitingMessageLimit::reportAbandoned);
    if (!abandoned.isEmpty() && activation.endIfIdle()) {
      activations.remove(activation);
    }
    activation.forEachWaiting(count);
  }

  private static void reportAbandoned(ShardEnvelope request) {
    OutboundEncoder.abandoned(((ShardEnvelope.OfMessage) request).envelope(), request.to().ref());
  }

  private synchronized void onCounted(Load found, boolean isOutage) {
    inMailboxes = isOutage ? inMailboxes : Load.NONE;
    load = found.plus(sinceSweepBegan).plus(inMailboxes);
    if (!isOutage || !isFull()) {
      heldBack.forEach(link -> dispatcher.encoder().tellFull(link, false));
      heldBack.clear();
    }
    if (load.messages > 0) {
      scheduleSweep();
    }
  }

  /// Lets each sender that is held back try again.
  void wakeSenders() {
    changes.incrementAndGet();
    signal.signalAll();
  }

  /// {@return a wait for the next [#wakeSenders()]} Call this before the check that holds a sender back.
  SenderBackPressure.Wait nextChange() {
    long seen = changes.get();
    return nanos -> signal.await(() -> changes.get() != seen, nanos);
  }

  /// {@return as [#nextChange()], for room that comes without a signal, such as that of a link}
  SenderBackPressure.Wait nextLook() {
    SenderBackPressure.Wait change = nextChange();
    return nanos -> change.await(Math.min(nanos, LOOK_NANOS)) || nanos > LOOK_NANOS;
  }
}
