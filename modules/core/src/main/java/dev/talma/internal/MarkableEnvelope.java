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
  final void onPushInShutdown(ActorCell<?> target) {
    ShutdownAcceptedWork work = target.system.shutdown.work;
    if (this instanceof SignalEnvelope.WatchDown || this instanceof SignalEnvelope.AskEnded) {
      if (isAccepted()) {
        work.hasCaused.set(true);
        if (this instanceof SignalEnvelope.WatchDown down) {
          target.system.shutdown.losses.onDown(target, down);
        }
      }
    } else if (isSendOfThread() && firstReceiver(target) == target) {
      target.system.shutdown.losses.onSendOfThread(target);
    } else if (!(this instanceof AskEnvelope || this instanceof WithCause)) {
      isLate = work.createsLate();
    }
  }
}
