package dev.talma.streams;

import dev.talma.Cancellable;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Handler;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.SystemClosedException;
import dev.talma.plumbing.InternalRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/// The child that subscribes to a topic for its parent, and so ends with the parent's run. The
/// [Relay] sends the topic's messages to this actor, so it takes messages of any type.
///
/// @param <E> the type of the topic's messages
final class TopicSubscriber<E> implements Handler<Object> {
  private final Topic<E> topic;
  private final Consumer<E> pass;
  private Optional<ReplyTo<Done>> parent = Optional.empty();
  private int failures;

  /// Begins the subscription. The reply confirms it.
  record Confirm() implements InternalRequest, Request<Object, Done> {}

  private enum Cue {
    SUBSCRIBE,
    CONFIRMED,
    ENDED
  }

  TopicSubscriber(Topic<E> topic, Consumer<E> pass) {
    this.topic = topic;
    this.pass = pass;
  }

  @Override
  @SuppressWarnings("unchecked") // all other messages come from the topic
  public void handle(Object message, Context<Object> ctx) {
    switch (message) {
      case Confirm confirm -> {
        parent = Optional.of(ctx.deferReply(confirm));
        subscribe(ctx);
      }
      case Cue.SUBSCRIBE -> subscribe(ctx);
      case Cue.CONFIRMED -> {
        parent.filter(ReplyTo::isOpen).ifPresent(waiting -> waiting.reply(Done.DONE));
        failures = 0;
      }
      case Cue.ENDED -> {
        Cancellable _ = ctx.schedule(Cue.SUBSCRIBE, Follower.pauseAfter(failures++));
      }
      default -> pass((E) message, ctx);
    }
  }

  private void subscribe(Context<Object> ctx) {
    try {
      var watch = new Relay.Watch(ctx.self(), List.of(Cue.CONFIRMED));
      ctx.ask(topic.relay(), watch, Follower.WITHOUT_DEADLINE, _ -> Cue.ENDED, _ -> Cue.ENDED);
    } catch (SystemClosedException closing) {
      ctx.stopNow();
    }
  }

  /// A crash of this child would end the subscription, and the parent would not notice.
  private void pass(E message, Context<Object> ctx) {
    try {
      pass.accept(message);
    } catch (RuntimeException failure) {
      LoggerFactory.getLogger("dev.talma")
          .warn(
              "A subscriber of the topic {} has lost a message, behind {}",
              topic,
              ctx.self(),
              failure);
    }
  }
}
