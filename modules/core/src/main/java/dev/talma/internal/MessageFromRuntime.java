package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.internal.observe.EventBus;
import dev.talma.spi.Tracing.Trace;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// A message that the runtime creates for a signal, a timer or an event. The counters ignore such a
/// message, and a full mailbox accepts it.
public class MessageFromRuntime extends MarkableEnvelope {
  private final Trace trace;

  /// The tie whose result this is; null if there is none. A new tie may continue it as a poll.
  @Nullable Tie cause;

  public MessageFromRuntime(Object message, @Nullable ActorRef<?> sender, Trace trace) {
    super(message, sender);
    this.trace = trace;
  }

  @Override
  public final Trace trace() {
    return trace;
  }

  @Override
  public final boolean isCounted() {
    return false;
  }

  @Override
  public boolean isExempt() {
    return true;
  }

  /// {@return what any thread can call to give a message to the current run of an actor}
  ///
  /// @param isCurrent asked when the actor takes the message; false drops the message
  public static Runnable prepare(Context<?> ctx, Object message, BooleanSupplier isCurrent) {
    ActorRuntime<?> receiver = ActorRuntime.of(ctx);
    int run = receiver.restarts();
    return () ->
        receiver.deliver(
            new MessageFromRuntime(message, null, Trace.NONE) {
              @Override
              boolean isWanted() {
                return run == receiver.restarts() && isCurrent.getAsBoolean();
              }
            });
  }

  /// A message that only one run of the receiver may get: the outcome of an ask, the end of a
  /// monitored actor, or the exit of a child. After a restart, such a message can still be in the
  /// mailbox if the former run has put it on hold, or has skipped it in a selective receive.
  static final class OfRun extends MessageFromRuntime {
    private final ActorCell<?> receiver;
    private final int run;

    OfRun(ActorCell<?> receiver, Object message, @Nullable ActorRef<?> sender, Trace trace) {
      super(message, sender, trace);
      this.receiver = receiver;
      this.run = receiver.restarts();
    }

    OfRun causedBy(@Nullable Tie tie) {
      cause = tie != null && tie.isOfPoll() ? tie : null;
      return this;
    }

    @Override
    boolean isWanted() {
      return run == receiver.restarts();
    }
  }

  /// An event for a subscriber. The counters ignore events, because otherwise an event about a dead
  /// letter could cause the next dead letter. A full mailbox does not accept events, so a slow
  /// subscriber can use a bounded mailbox to limit the number of waiting events.
  public static final class OfEvent extends MessageFromRuntime {
    private final EventBus.Subscription subscription;
    private final MessageEventTrail trail;

    public OfEvent(Object message, EventBus.Subscription subscription, MessageEventTrail trail) {
      super(message, null, Trace.NONE);
      this.subscription = subscription;
      this.trail = trail;
    }

    @Override
    boolean isWanted() {
      return !subscription.isOver();
    }

    @Override
    MessageEventTrail trail() {
      return trail;
    }

    @Override
    public boolean isExempt() {
      return false;
    }
  }
}
