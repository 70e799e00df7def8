package dev.talma.internal;

import dev.talma.Cancellable;
import dev.talma.Context;
import dev.talma.Overflow;
import dev.talma.SendInterruptedException;
import dev.talma.internal.dispatch.Dispatcher;
import dev.talma.internal.mailbox.BoundedInbox;
import dev.talma.internal.mailbox.Inbox;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Consumer;

/// Passes the messages of a topic into a mailbox that makes its senders wait.
///
/// A publisher never waits, so the messages queue in the mailbox of the subscriber's hidden child.
/// A burst may queue there. If the subscriber stays behind, the oldest messages become dead
/// letters.
///
/// *Threading*: only that child.
public final class StreamTopicRelay<M> implements Consumer<M> {
  private static final int MOST_QUEUED = 1_000;

  // These are real times, because the memory grows in real time.
  private static final Duration BURST = Duration.ofSeconds(3);
  private static final Duration RECHECK = Duration.ofMillis(100);

  private final ActorCell<?> subscriber;
  private OptionalLong behindSince = OptionalLong.empty();

  private StreamTopicRelay(ActorCell<?> subscriber) {
    this.subscriber = subscriber;
  }

  /// {@return what the child calls with each message for the actor of this context}
  ///
  /// @throws IllegalStateException if a move would end the subscription: see [HandoffRestoreCheck]
  public static <M> Consumer<M> to(Context<M> ctx) {
    HandoffRestoreCheck.check(ActorThreadLookup.currentCell(), TieKind.TOPIC_SUBSCRIPTION);
    return ctx instanceof ActorContext<M> own
            && own.cell.blueprint.bound().filter(it -> it.overflow() == Overflow.BLOCK).isPresent()
        ? new StreamTopicRelay<>(own.cell)
        : ctx.self()::send;
  }

  @Override
  public void accept(M message) {
    ActorCell<?> child = Objects.requireNonNull(ActorThreadLookup.currentCell());
    if (child.gate != null && !child.gate.awaitOpen(child, null)) {
      throw new SendInterruptedException(
          "The thread was interrupted while " + child + " waited to send; nothing was sent");
    }
    Envelope envelope =
        Envelope.sent(
            subscriber, AbstractActorRef.requireMessage(subscriber, message), child, child, false);
    if (behindSince.isPresent() && child.waiting() < MOST_QUEUED / 2) {
      behindSince = OptionalLong.empty();
    }
    Inbox.Push push = subscriber.push(envelope);
    while (push == Inbox.Push.REJECTED) {
      push = staysBehind(child) || !awaitRoom() ? Inbox.Push.DROPPED : subscriber.push(envelope);
    }
    if (push == Inbox.Push.WAKE) {
      subscriber.wakeOrStrand();
    } else if (push != Inbox.Push.ACCEPTED) {
      MessageRejections.onPushFailed(subscriber, envelope, push);
    }
  }

  private boolean staysBehind(ActorCell<?> child) {
    if (child.waiting() < MOST_QUEUED) {
      return false;
    }
    long now = System.nanoTime();
    behindSince = OptionalLong.of(behindSince.orElse(now));
    return now - behindSince.getAsLong() > BURST.toNanos();
  }

  /// {@return false if the child was killed}
  private boolean awaitRoom() {
    BoundedInbox<Envelope> inbox = subscriber.inbox.bounded();
    long end = System.nanoTime() + RECHECK.toNanos();
    Cancellable alarm = TimeSource.system().schedule(RECHECK, inbox::recheckWaiters);
    Dispatcher.prepareToBlock();
    try {
      inbox.awaitRoom(() -> System.nanoTime() - end >= 0);
      return true;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      alarm.cancel();
    }
  }
}
