package dev.talma.internal;

import dev.talma.ActorRef;
import org.jspecify.annotations.Nullable;

/// An envelope that can be marked as [late][ShutdownAcceptedWork]. A plain [Envelope] has no such field,
/// because the field would cost each message eight bytes.
public class MarkableEnvelope extends Envelope {
  /// Written before the envelope enters a mailbox.
  boolean isLate;

  MarkableEnvelope(Object message, @Nullable ActorRef<?> sender) {
    super(message, sender);
  }

  /// Sends and asks are marked at their creation, because a commit may push them on another thread. The
  /// outcome of a `ctx.ask` or a `ctx.async` has the mark of that call. All others are marked now.
  final void onPushInShutdown(ShutdownAcceptedWork work) {
    if (this instanceof SignalEnvelope.WatchDown || this instanceof SignalEnvelope.AskEnded) {
      work.hasCaused.compareAndSet(false, isAccepted());
    } else if (!(this instanceof AskEnvelope || this instanceof WithCause)) {
      isLate = work.createsLate();
    }
  }
}
