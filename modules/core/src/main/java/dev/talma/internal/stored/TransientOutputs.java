package dev.talma.internal.stored;

import dev.talma.ExitReason;
import dev.talma.TalmaException;
import dev.talma.internal.AbstractActorRef;
import dev.talma.internal.ActorCell;
import dev.talma.internal.AskEnvelope;
import dev.talma.internal.BlockingAsk;
import dev.talma.internal.DurableRequestEnvelope;
import dev.talma.internal.Envelope;
import dev.talma.internal.MessageRejections;
import dev.talma.internal.PendingAsk;
import dev.talma.internal.observe.RuntimeLog;
import dev.talma.internal.work.OutputAwaitingCommit;
import dev.talma.observation.DeadLetter;
import dev.talma.remote.AskFailure;
import org.jspecify.annotations.Nullable;

/// The messages, replies and signals of a durable actor that the store does not keep.
public final class TransientOutputs {
  private TransientOutputs() {}

  /// A message or a request.
  public record Sent(AbstractActorRef<?> target, Envelope envelope)
      implements OutputAwaitingCommit {
    @Override
    public void release() {
      try {
        target.deliver(envelope);
      } catch (TalmaException refused) { // the sender has continued, so it gets no exception
        MessageRejections.discardOne(
            target, envelope, DeadLetter.Reason.OVERFLOW, new AskFailure.Refused(refused));
      }
    }

    @Override
    public boolean tryRelease() {
      return target instanceof ActorCell<?> cell && cell.tryEnqueue(envelope);
    }

    @Override
    public void discard(AskFailure failure) {
      if (envelope instanceof AskEnvelope ask) {
        ask.pending.release(failure);
      }
    }

    @Override
    public void refuse(AskFailure failure) {
      MessageRejections.discardOne(target, envelope, DeadLetter.Reason.STOPPED, failure);
    }

    @Override
    public Object receiver() {
      return target.identity();
    }

    @Override
    public boolean maySkipCommit() {
      return true;
    }

    @Override
    public boolean isRepeatable() {
      return envelope instanceof DurableRequestEnvelope
          && target.system().registry().durableId(target) != null;
    }
  }

  /// A stop signal.
  public record Stop(AbstractActorRef<?> target, ExitReason reason)
      implements OutputAwaitingCommit {
    @Override
    public void release() {
      try {
        target.stopAtOnce(reason);
      } catch (TalmaException notSent) {
        RuntimeLog.logSignalNotSent(target, notSent);
      }
    }

    @Override
    public Object receiver() {
      return target.identity();
    }

    @Override
    public boolean maySkipCommit() {
      return true;
    }

    @Override
    public boolean isRepeatable() {
      return false;
    }
  }

  /// The reply to a request, or the failure of the request.
  ///
  /// @param deferrer another actor whose gate the reply has to pass, too; null if there is none
  public record Reply(@Nullable ActorCell<?> deferrer, PendingAsk pending, Object value)
      implements OutputAwaitingCommit {
    @Override
    public void release() {
      pending.answerFrom(deferrer, value);
    }

    @Override
    public boolean tryRelease() {
      boolean onlyWakes =
          deferrer == null && pending instanceof BlockingAsk && pending.system.telemetry == null;
      if (onlyWakes) {
        release();
      }
      return onlyWakes;
    }

    @Override
    public @Nullable Object receiver() {
      return pending.askerIdentity();
    }

    @Override
    public void discard(AskFailure failure) {
      pending.answerFrom(deferrer, failure);
    }
  }
}
