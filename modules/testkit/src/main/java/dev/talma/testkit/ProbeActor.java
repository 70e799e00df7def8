package dev.talma.testkit;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.Signal;
import dev.talma.plumbing.BehaviourContext;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/// The actor of a probe. This actor keeps messages and signals for the test's thread. The test also
/// uses this actor for actions that only an actor can do, such as watching another actor.
///
/// The message type is `Object`, because the actor gets both the messages of the probe's protocol
/// and the commands of the test.
final class ProbeActor {
  final ProbeQueue<ReceivedMessage> received = new ProbeQueue<>();
  final ProbeQueue<Signal> signals = new ProbeQueue<>();
  private final List<Answer> answers = new CopyOnWriteArrayList<>();

  /// The requests without a reply, in the order of their arrival. Guarded by itself.
  private final List<ReceivedMessage> unanswered = new ArrayList<>();

  /// Code of the test that the actor runs.
  private record Command(Consumer<Context<Object>> action, CompletableFuture<Boolean> done) {
    void run(Context<Object> ctx) {
      try {
        action.accept(ctx);
        done.complete(true);
      } catch (RuntimeException e) {
        done.completeExceptionally(e);
      }
    }
  }

  private record Crash(Exception cause) {}

  private record Answer(Class<?> type, Function<Object, ?> function) {}

  Actor<Object> actor() {
    return Actor.handler(() ->
        new Handler<>() {
          @Override
          public void init(Context<Object> ctx) {
            BehaviourContext.of(ctx).onSignal(signals::add);
            ctx.trapExits();
          }

          @Override
          public void handle(Object message, Context<Object> ctx) throws Exception {
            switch (message) {
              case Command command -> command.run(ctx);
              case Crash(Exception cause) -> throw cause;
              default -> arrived(message, ctx);
            }
          }
        });
  }

  /// Runs an action in the actor, and waits until the action has ended. If the action throws an
  /// exception, this method throws the same exception.
  ///
  /// @return whether the action ended in time
  static boolean call(
      ActorRef<Object> self, Consumer<Context<Object>> action, WaitDeadline deadline)
      throws InterruptedException {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    self.send(new Command(action, done));
    try {
      return done.get(deadline.nanosLeft(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    }
  }

  static void crash(ActorRef<Object> self, Exception cause) {
    self.send(new Crash(cause));
  }

  <Q> void answer(Class<Q> type, Function<? super Q, ?> function) {
    answers.add(new Answer(type, message -> function.apply(type.cast(message))));
  }

  /// {@return the right to answer a request} The method first looks for exactly this request
  /// object, and then for an equal request. The probe gives out each right only once.
  @SuppressWarnings("ReferenceEquality") // two equal requests may wait; the test means this object
  Optional<ReplyTo<Object>> replyTo(Object request) {
    synchronized (unanswered) {
      return take(arrival -> arrival.message() == request)
          .or(() -> take(arrival -> arrival.message().equals(request)))
          .flatMap(ReceivedMessage::replyTo);
    }
  }

  private Optional<ReceivedMessage> take(Predicate<ReceivedMessage> fits) {
    for (Iterator<ReceivedMessage> each = unanswered.iterator(); each.hasNext(); ) {
      ReceivedMessage arrival = each.next();
      if (fits.test(arrival)) {
        each.remove();
        return Optional.of(arrival);
      }
    }
    return Optional.empty();
  }

  private void arrived(Object message, Context<Object> ctx) {
    Optional<ReplyTo<Object>> replyTo =
        message instanceof Request<?, ?> request
            ? Optional.of(defer(request, ctx))
            : Optional.empty();
    ReceivedMessage arrival = new ReceivedMessage(message, ctx.sender(), replyTo);
    if (replyTo.isPresent() && !answered(message, replyTo.get())) {
      synchronized (unanswered) {
        unanswered.add(arrival);
      }
    }
    received.add(arrival);
  }

  private boolean answered(Object request, ReplyTo<Object> replyTo) {
    for (Answer answer : answers) {
      if (answer.type.isInstance(request)) {
        try {
          replyTo.reply(answer.function.apply(request));
        } catch (RuntimeException e) {
          replyTo.fail(e);
        }
        return true;
      }
    }
    return false;
  }

  @SuppressWarnings("unchecked") // Probe.reply checks the type of the reply
  private static ReplyTo<Object> defer(Request<?, ?> request, Context<Object> ctx) {
    return ctx.deferReply((Request<Object, Object>) request);
  }
}
