package dev.talma.streams;

import dev.talma.ActorRef;
import dev.talma.AskException;
import dev.talma.Backoff;
import dev.talma.Cancellable;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.NoProcessException;
import dev.talma.NotAnsweredException;
import dev.talma.RequestFailedException;
import dev.talma.TargetStoppedException;
import dev.talma.internal.ShutdownStreamFlush;
import dev.talma.internal.StreamGapTracker;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Supplier;

/// Subscribes to the events of an actor, the *source*, and subscribes again when its subscription
/// has ended. The source sends the events to the follower itself, so the follower takes messages of
/// any type.
///
/// The subscription lasts as long as an ask without a deadline, see [Subscribe]. The runtime fails
/// the ask as soon as the source cannot reply any more: if the source stops, crashes, restarts or
/// moves, or if its node is lost. So the follower needs no monitor.
///
/// @param <M> the protocol of the source
/// @param <E> the type of the events
final class Follower<M, E> implements Handler<Object> {
  static final Duration WITHOUT_DEADLINE = ChronoUnit.FOREVER.getDuration();

  /// The pauses before the next subscriptions. The subscriber misses the events during a pause, so
  /// the pauses are short.
  private static final Backoff PAUSES = new Backoff(Duration.ZERO, Duration.ofSeconds(1), 2, 0.2);

  private final Supplier<? extends ActorRef<M>> source;
  private final boolean isNamed;
  private final Function<? super ActorRef<E>, ? extends Subscribe<M, E>> message;
  private final Delivery<E> delivery;

  /// How many subscriptions in a row have ended soon.
  private int failures;

  private boolean isOver;

  private record Ended(Subscribe.End end) {}

  private record Failed(AskException failure) {}

  private enum Cue {
    SUBSCRIBE,
    /// The present subscription did not end soon.
    LASTS
  }

  /// @param source finds the source
  /// @param isNamed whether another actor takes the place of the source after its end
  /// @param message makes the message that subscribes
  /// @param delivery gets the events
  Follower(
      Supplier<? extends ActorRef<M>> source,
      boolean isNamed,
      Function<? super ActorRef<E>, ? extends Subscribe<M, E>> message,
      Delivery<E> delivery) {
    this.source = source;
    this.isNamed = isNamed;
    this.message = message;
    this.delivery = delivery;
  }

  @Override
  public void init(Context<Object> ctx) {
    subscribe(ctx);
  }

  @Override
  @SuppressWarnings("unchecked") // all other messages are events
  public void handle(Object received, Context<Object> ctx) {
    if (isOver) {
      return; // the source did not know it yet
    }
    switch (received) {
      case Ended(Subscribe.End end) when end == Subscribe.End.COMPLETED -> complete(ctx);
      case Ended _ when delivery.miss(0) -> subscribeLater(ctx);
      case Ended _ -> end(ctx);
      case Failed(AskException failure) -> failed(failure, ctx);
      case Subscribe.End.MISSED -> { // a full connection has left a gap here
        if (!delivery.miss(StreamGapTracker.gap(ctx))) {
          end(ctx);
        }
      }
      case Cue.SUBSCRIBE -> subscribe(ctx);
      case Cue.LASTS -> failures = 0;
      default -> {
        if (!delivery.add((E) received, StreamGapTracker.gap(ctx), StreamGapTracker.backlog(ctx))) {
          end(ctx);
        }
      }
    }
  }

  @SuppressWarnings("unchecked") // the source sends only events
  private void subscribe(Context<Object> ctx) {
    ActorRef<?> self = ctx.self();
    try {
      if (failures > 0) {
        // The system may have stopped the source because it closes. The source must not start again
        // then. A system that closes throws an exception here.
        ctx.system().scope().close();
      }
      ctx.ask(
          source.get(),
          message.apply((ActorRef<E>) self),
          WITHOUT_DEADLINE,
          Ended::new,
          Failed::new);
      ctx.timers().start(Cue.LASTS, Cue.LASTS, PAUSES.forgetAfter());
    } catch (RuntimeException refused) { // also if the program's function throws
      fail(refused, ctx);
    }
  }

  private void failed(AskException failure, Context<Object> ctx) {
    if (ShutdownStreamFlush.isClosing(ctx.self())) {
      end(ctx); // the stream fails, because its source has not finished by itself
      return;
    }
    switch (failure) {
      case TargetStoppedException stopped when isFinished(stopped.reason()) -> complete(ctx);
      case NoProcessException ended when isFinished(ended.reason()) -> complete(ctx);
      case RequestFailedException _, NotAnsweredException _ -> fail(failure, ctx);
      case NoProcessException _ when !isNamed -> fail(failure, ctx);
      default -> subscribeLater(ctx);
    }
  }

  /// Returns whether the source has finished its work. A named actor that was stopped has not: the
  /// next actor of its name goes on.
  private boolean isFinished(ExitReason reason) {
    return reason instanceof ExitReason.Normal || (!isNamed && reason.isOrderly());
  }

  private void subscribeLater(Context<Object> ctx) {
    ctx.timers().cancel(Cue.LASTS);
    Cancellable _ = ctx.schedule(Cue.SUBSCRIBE, pauseAfter(failures++));
  }

  /// {@return the pause before the next subscription}
  static Duration pauseAfter(int failures) {
    return PAUSES.delay(failures, ThreadLocalRandom.current());
  }

  private void complete(Context<Object> ctx) {
    delivery.complete();
    end(ctx);
  }

  private void fail(RuntimeException failure, Context<Object> ctx) {
    delivery.fail(failure);
    end(ctx);
  }

  /// Ends this actor, and with it the subscription.
  private void end(Context<Object> ctx) {
    isOver = true;
    ctx.stop();
  }
}
