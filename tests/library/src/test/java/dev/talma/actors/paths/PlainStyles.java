package dev.talma.actors.paths;

import dev.talma.Actor;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.Supervision;
import java.time.Duration;
import java.util.Optional;

/// Runs a case as a loop, as a `Handler`, or with `Actor.stateful`.
final class PlainStyles {
  private PlainStyles() {}

  static Actor<Word> loop(PathCell cell) {
    return Actor.of(
        Word.class,
        (mailbox, ctx) -> {
          Bag state = start(cell, ctx);
          for (Word message : mailbox) {
            try {
              state = apply(cell.handle(ctx, message, state));
              ctx.save(state);
            } catch (Exception e) {
              if (cell.pathCase.supervision != Supervision.resume()) {
                throw e;
              }
              ctx.resume(e);
            }
          }
          cell.cleanUp(ctx, state, ctx::save);
        });
  }

  static Actor<Word> handler(PathCell cell) {
    return Actor.handler(
        Word.class,
        () ->
            new Handler<>() {
              private Bag state;

              @Override
              public void init(Context<Word> ctx) {
                state = start(cell, ctx);
              }

              @Override
              public void handle(Word message, Context<Word> ctx) {
                state = apply(cell.handle(ctx, message, state));
                ctx.save(state);
              }

              @Override
              public void terminate(ExitReason reason, Context<Word> ctx) {
                cell.cleanUp(ctx, state, ctx::save);
              }
            });
  }

  static Actor<Word> stateful(PathCell cell) {
    return Actor.stateful(
        Word.class,
        ctx -> start(cell, ctx),
        (state, message, ctx) -> apply(cell.handle(ctx, message, state)));
  }

  private static Bag start(PathCell cell, Context<Word> ctx) {
    Invocation start = cell.start(ctx);
    start.state = ctx.saved(Bag.class).orElse(start.state);
    return apply(start);
  }

  /// Applies the results of an invocation. {@return the next state}
  private static Bag apply(Invocation result) {
    Context<Word> ctx = result.realContext;
    if (result.message instanceof Word.Ask ask && result.reply != null) {
      ctx.reply(ask, result.reply);
    }
    setTimer(ctx, "idle", Optional.ofNullable(result.idleTimeout));
    setDeadlines(result);
    if (result.stops) {
      ctx.stopNow();
    }
    return result.next == null
        ? result.state
        : apply(result.cell.handle(ctx, Word.tell(result.next), result.state));
  }

  static void setDeadlines(Invocation result) {
    result.deadlines.forEach((word, time) -> setTimer(result.realContext, word, time));
  }

  private static void setTimer(Context<Word> ctx, String word, Optional<Duration> time) {
    time.ifPresentOrElse(
        delay -> ctx.timers().start(word, Word.tell(word), delay), () -> ctx.timers().cancel(word));
  }
}
