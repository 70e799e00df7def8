package dev.talma.schedules.scenarios;

import static dev.talma.schedules.scenarios.Checks.check;
import static dev.talma.schedules.scenarios.Choices.MILLISECOND;
import static dev.talma.schedules.scenarios.Choices.choose;
import static dev.talma.schedules.scenarios.Choices.maybe;
import static dev.talma.schedules.scenarios.Choices.moment;

import dev.talma.Actor;
import dev.talma.ActorStoppingException;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.Overflow;
import dev.talma.Restart;
import dev.talma.Supervision;
import dev.talma.schedules.scenarios.Msg.Crash;
import dev.talma.schedules.scenarios.Msg.Do;
import dev.talma.schedules.scenarios.Msg.Get;
import dev.talma.schedules.scenarios.Msg.Note;
import dev.talma.schedules.scenarios.Msg.Num;
import dev.talma.schedules.scenarios.Msg.Quit;
import dev.talma.schedules.scenarios.Msg.Step;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// The actors of the scenarios. The seed decides whether each one is a handler or a loop.
final class Actors {
  static final Supervision RESTART =
      Restart.always().backoff(Backoff.between(Duration.ZERO, MILLISECOND));
  static final Step NO_INIT = _ -> {};
  static final Body IGNORE = (_, _) -> {};

  /// Replies to each [Get] with its id.
  static final Body ECHO =
      (message, ctx) -> {
        if (message instanceof Get get) {
          ctx.reply(get, get.id());
        }
      };

  interface Body {
    void handle(Msg message, Context<Msg> ctx) throws Exception;
  }

  private enum Style {
    HANDLER,
    LOOP,
    POLLING_LOOP
  }

  private Actors() {}

  static Actor<Msg> echo() {
    return actor(ECHO);
  }

  /// {@return a body that records each [Num], and replies as [#ECHO] does}
  static Body recording(Queue<Num> seen) {
    return (message, ctx) -> {
      if (message instanceof Num num) {
        seen.add(num);
      }
      ECHO.handle(message, ctx);
    };
  }

  /// {@return a body that passes on the content of each [Note]}
  static Body onNote(Consumer<Object> consumer) {
    return (message, _) -> {
      if (message instanceof Note(Object content)) {
        consumer.accept(content);
      }
    };
  }

  static ActorType<Msg> typeOf(Actor<Msg> code) {
    return ActorType.of("cart", Msg.class, () -> code);
  }

  static Actor<Msg> maybeBounded(Actor<Msg> code, int capacity) {
    return maybe("bounded") ? code.bounded(capacity, Overflow.BLOCK) : code;
  }

  static Actor<Msg> actor(Body body) {
    return actor(NO_INIT, body);
  }

  static Actor<Msg> actor(Step init, Body body) {
    return actor(init, body, () -> {});
  }

  /// {@return an actor in one of the styles} Its clean-up runs only at an orderly end.
  static Actor<Msg> actor(Step init, Body body, Runnable cleanUp) {
    Body whole = obeying(body);
    return switch (choose(
        Style.HANDLER, Style.HANDLER, Style.LOOP, Style.LOOP, Style.POLLING_LOOP)) {
      case HANDLER -> handler(init, body, cleanUp);
      case LOOP -> loop(init, whole, cleanUp, 0);
      case POLLING_LOOP -> loop(init, whole, cleanUp, 3);
    };
  }

  /// {@return an actor that runs on the dispatcher's workers}
  static Actor<Msg> handler(Body body) {
    return handler(NO_INIT, body, () -> {});
  }

  private static Actor<Msg> handler(Step init, Body body, Runnable cleanUp) {
    return Actor.handler(Msg.class, () -> checkedHandler(init, body, cleanUp));
  }

  static Handler<Msg> checkedHandler(Step init, Body body, Runnable cleanUp) {
    return new CheckedHandler(init, obeying(body), cleanUp);
  }

  private static Actor<Msg> loop(Step init, Body body, Runnable cleanUp, int polls) {
    return (mailbox, ctx) -> {
      init.run(ctx);
      try {
        for (int i = 0; i < polls; i++) {
          Optional<Msg> message = mailbox.poll(moment());
          if (message.isPresent()) {
            body.handle(message.get(), ctx);
          }
        }
        for (Msg message : mailbox) {
          body.handle(message, ctx);
        }
      } catch (ActorStoppingException stopping) {
        if (polls > 0) { // a poll reports a stop with this exception
          cleanUp.run();
        }
        throw stopping;
      }
      cleanUp.run();
    };
  }

  private static Body obeying(Body body) {
    return (message, ctx) -> {
      switch (message) {
        case Crash _ -> throw new PlannedCrash();
        case Quit _ -> ctx.stopNow();
        case Do(Step step) -> step.run(ctx);
        default -> body.handle(message, ctx);
      }
    };
  }

  private static final class CheckedHandler implements Handler<Msg> {
    private final AtomicBoolean isHandling = new AtomicBoolean();
    private final Step init;
    private final Body body;
    private final Runnable cleanUp;

    CheckedHandler(Step init, Body body, Runnable cleanUp) {
      this.init = init;
      this.body = body;
      this.cleanUp = cleanUp;
    }

    @Override
    public void init(Context<Msg> ctx) throws Exception {
      init.run(ctx);
    }

    @Override
    public void handle(Msg message, Context<Msg> ctx) throws Exception {
      check(!isHandling.getAndSet(true), "ES-1: two threads run one handler");
      try {
        body.handle(message, ctx);
      } finally {
        isHandling.set(false);
      }
    }

    @Override
    public void terminate(ExitReason reason, Context<Msg> ctx) {
      if (reason.isOrderly()) {
        cleanUp.run();
      }
    }
  }
}
