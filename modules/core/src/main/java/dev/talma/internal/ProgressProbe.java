package dev.talma.internal;

import dev.talma.Cancellable;
import dev.talma.Request;
import dev.talma.TalmaException;
import dev.talma.internal.stored.DurableSystemHost;
import dev.talma.plumbing.SystemRequest;
import java.time.Duration;

/// Asks another node whether an actor works through a queue: see [AskTimeoutDiagnosis].
///
/// @param nanos how long the node watches the actor before it replies
public record ProgressProbe(long nanos)
    implements SystemRequest<Boolean>, Request<ProgressProbe, Boolean> {

  /// {@return the ask of a probe, whose reply comes shortly before a time is over}
  static PendingAsk send(RemoteRef<?> target, long nanos) {
    var probe = new ProgressProbe(nanos - nanos / 8);
    PendingAsk ask =
        new PendingAsk(target.system, null, probe, target, nanos) {
          @Override
          void onCompleted() {}
        };
    try {
      target.deliverOrDrop(new Carrier(probe, ask));
    } catch (TalmaException _) {
      // without a reply, the timeout counts as any other
    }
    return ask;
  }

  /// The envelope of a probe, which does not wait in the mailbox.
  static final class Carrier extends AskEnvelope {
    Carrier(ProgressProbe probe, PendingAsk pending) {
      super(probe, null, pending);
    }

    @Override
    boolean isSystem() {
      return true;
    }

    @Override
    public boolean isCounted() {
      return false;
    }

    @Override
    public Object message() {
      return message;
    }

    @Override
    boolean deliverLocally(ActorCell<?> cell, boolean atOnce) {
      onTaken();
      var timeoutDiagnosis = new AskTimeoutDiagnosis(cell);
      Runnable reply =
          () -> {
            boolean _ = pending.complete(timeoutDiagnosis.hasSeenProgress() && cell.waiting() > 0);
          };
      Cancellable _ =
          cell.system
              .time()
              .schedule(
                  Duration.ofNanos(((ProgressProbe) message).nanos),
                  () -> new DurableSystemHost(cell.system).inBackground("talma-ask", reply));
      return true;
    }
  }
}
