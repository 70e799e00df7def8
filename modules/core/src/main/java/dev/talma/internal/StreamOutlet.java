package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.internal.observe.OpenStreams;
import dev.talma.observation.DeadLetter;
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
    return target.offer(new Tracked(event, Instruments.current(target.system))) && !hasGap;
  }

  /// Whether an undelivered message is an event of a stream, and so no dead letter: either the reader
  /// has left, as with a closed browser tab, or the policy of the stream applies.
  static boolean isExpectedLoss(
      AbstractActorRef<?> target, Envelope envelope, DeadLetter.Reason reason) {
    boolean hasLeft = reason == DeadLetter.Reason.NO_PROCESS || reason == DeadLetter.Reason.STOPPED;
    return (hasLeft || reason == DeadLetter.Reason.OVERFLOW)
        && (OpenStreams.isFollower(target) || isFromOutlet(envelope));
  }

  private static boolean isFromOutlet(Envelope envelope) {
    return envelope instanceof Envelope.Received
        && envelope.sender instanceof AbstractActorRef<?> sender
        && OpenStreams.isFollower(sender);
  }

  /// An event for a follower on another node. It names the follower as its sender, because a frame
  /// has the path of its sender, but only the number of its target. After the end of the follower,
  /// that number tells its node nothing.
  private final class Tracked extends Envelope {
    private final Trace trace;

    Tracked(Object event, Trace trace) {
      super(event, to);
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
