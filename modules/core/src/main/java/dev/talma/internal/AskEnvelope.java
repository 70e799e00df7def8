package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.internal.support.StackReserve;
import dev.talma.remote.AskFailure;
import dev.talma.remote.PendingReply;
import dev.talma.spi.Tracing.Trace;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A request with its pending ask. The actor that takes the request must reply, defer the reply,
/// forward the request, or release the ask with an [AskFailure]. So each ask gets an outcome.
public class AskEnvelope extends MarkableEnvelope {
  private static final VarHandle DUTY;

  static {
    try {
      DUTY = MethodHandles.lookup().findVarHandle(AskEnvelope.class, "duty", Duty.class);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  public final PendingAsk pending;

  /// What the handling actor has done about the reply. Only the handling actor uses this field.
  Duty duty = Duty.OPEN;

  /// What an actor has done about the reply to a request.
  enum Duty {
    /// Nothing yet.
    OPEN,
    /// The actor has replied.
    ANSWERED,
    /// The actor has taken a `ReplyTo`, to reply later.
    DEFERRED,
    /// The actor has forwarded the request. The actor may forward the same request to more actors.
    PASSED_ON,
    /// The actor has handled the request without a reply of its own.
    LEFT
  }

  AskEnvelope(Object message, @Nullable ActorRef<?> sender, PendingAsk pending) {
    super(message, sender);
    this.pending = pending;
    this.isLate = pending.system.shutdown.work.createsLate();
  }

  /// A request to the behaviour that the actor is built on, see [dev.talma.plumbing.SystemMessage].
  static final class OfSystem extends AskEnvelope {
    OfSystem(Object message, @Nullable ActorRef<?> sender, PendingAsk pending) {
      super(message, sender, pending);
    }

    @Override
    boolean isSystem() {
      return true;
    }
  }

  /// A request that a timer of the actor sends. The counters ignore this request, and even a full
  /// mailbox accepts it.
  static final class OfTimer extends AskEnvelope {
    private final Timer timer;

    OfTimer(Object message, PendingAsk pending, Timer timer) {
      super(message, null, pending);
      this.timer = timer;
    }

    @Override
    public void onTaken() {
      timer.requestTaken();
    }

    @Override
    boolean isWanted() {
      return timer.isOfPresentRun();
    }

    @Override
    public boolean isCounted() {
      return false;
    }

    @Override
    public boolean isExempt() {
      return true;
    }
  }

  @Override
  public void onTaken() {
    pending.onRequestTaken();
    if (pending instanceof InboundRemoteAsk) {
      ChildStopDeadlockGuard.takenAfterDetour(sender);
    }
  }

  @Override
  final @Nullable MessageEventTrail trail() {
    return pending.trail;
  }

  @Override
  public final Trace trace() {
    return pending.trace;
  }

  @Override
  public final Optional<PendingReply> ask() {
    return Optional.of(pending);
  }

  /// {@return an envelope with another request, whose reply goes to the given ask}
  AskEnvelope forwardedAs(Object request, PendingAsk ask) {
    return new AskEnvelope(request, sender, ask);
  }

  final boolean isOpen() {
    return duty == Duty.OPEN;
  }

  /// Called when the actor has finished with the request. If the actor has neither replied nor
  /// deferred the reply, this method releases the ask, see [PendingAsk].
  ///
  /// @param failure the reason that the asker gets for the missing reply. If the actor has
  ///   forwarded the request, this parameter is not used
  final void endHandling(AskFailure failure) {
    Duty last = duty;
    if (last != Duty.OPEN && last != Duty.PASSED_ON) {
      return;
    }
    StackReserve.require(3); // nothing may fail after the compare-and-set
    // If the actor is killed and given up, another thread may call this method, too.
    if (!DUTY.compareAndSet(this, last, Duty.LEFT)) {
      return;
    }
    if (last == Duty.OPEN) {
      pending.release(failure);
    } else {
      pending.releaseAfterForward();
    }
  }
}
