package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.internal.observe.OpenStreams;
import dev.talma.spi.Tracing.Trace;
import java.util.Objects;

/// Sends the events of one subscription, and never waits for room.
///
/// The network can accept an event and still drop it: a full queue with `WhenFull.DROP` does, and so
/// does a connection that is given up. The reader of a stream could not see that gap, so it gets no
/// further event in this subscription.
///
/// *Threading*: one actor sends. Any thread may report a dropped event.
///
/// @param <E> the type of the events
public final class StreamOutlet<E> {
  private final ActorRef<E> to;
  private final boolean isRemoteStream;
  private volatile boolean hasGap;

  public StreamOutlet(ActorRef<E> to) {
    this.to = to;
    this.isRemoteStream = to instanceof RemoteRef<E> remote && OpenStreams.isFollower(remote);
  }

  /// Waits for the lease if the calling actor needs one, so that a lost lease does not look like a
  /// full mailbox. {@return false if the subscriber misses this event, or an earlier one}
  public boolean send(E event) {
    ActorCell<?> self = Objects.requireNonNull(Runner.currentCell());
    if (self.gate instanceof LeaseGate lease) {
      lease.await(self);
    }
    if (!(to instanceof AbstractActorRef<E> target)) {
      return to.trySend(event);
    }
    if (!isRemoteStream) {
      return target.offer(Envelope.sent(target.system, event, self, self, false));
    }
    if (hasGap) {
      return false;
    }
    return target.offer(new Tracked(event, self, Instruments.current(target.system))) && !hasGap;
  }

  private final class Tracked extends Envelope {
    private final Trace trace;

    Tracked(Object event, ActorRef<?> sender, Trace trace) {
      super(event, sender);
      this.trace = trace;
    }

    @Override
    public Trace trace() {
      return trace;
    }

    @Override
    void undelivered(AbstractActorRef<?> target, ExitReason end) {
      hasGap = true;
    }
  }
}
