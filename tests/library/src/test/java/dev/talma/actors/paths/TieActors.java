package dev.talma.actors.paths;

import dev.talma.Actor;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.Supervision;
import dev.talma.otp.CallResult;
import dev.talma.otp.CastResult;
import dev.talma.otp.GenServer;
import dev.talma.otp.InitResult;
import java.util.function.Function;

/// The actors of [TiesTest]. Their state counts their messages.
final class TieActors {
  private TieActors() {}

  static Actor<TieMessage> of(TieCell cell) {
    Actor<TieMessage> actor =
        cell.origin == TieOrigin.FIRST_EVENT || cell.event == TieEvent.ROLLBACK
            ? GenServer.actor(() -> new TieServer(cell))
            : Actor.handler(TieMessage.class, () -> new TieHandler(cell));
    return actor.supervised(
        cell.event == TieEvent.RESTART ? Restart.always() : Supervision.resume());
  }

  /// {@return the peer of a tie} When the tie fires, the peer replies to its request, or ends.
  static Actor<TieMessage> peer(Function<String, Tie> ties) {
    Handler<TieMessage> handler =
        (message, ctx) -> {
          Tie tie = ties.apply(ctx.self().name());
          if (message instanceof TieMessage.Question request) {
            ReplyTo<Done> asker = ctx.deferReply(request);
            tie.cell.ties.get(request.tie()).onFire(() -> asker.reply(Done.DONE));
          } else {
            ctx.stopNow(ExitReason.shutdown(tie.name));
          }
        };
    return Actor.handler(TieMessage.class, () -> handler);
  }

  private static final class TieHandler implements Handler<TieMessage> {
    private final TieCell cell;
    private int count;

    TieHandler(TieCell cell) {
      this.cell = cell;
    }

    @Override
    public void init(Context<TieMessage> ctx) {
      cell.onStart(ctx);
      count = ctx.saved(Integer.class).orElse(0);
    }

    @Override
    public void handle(TieMessage message, Context<TieMessage> ctx) {
      cell.onMessage(message, ctx);
      ctx.save(++count);
    }

    @Override
    public void terminate(ExitReason reason, Context<TieMessage> ctx) {
      cell.onEnd(reason);
    }
  }

  private static final class TieServer extends GenServer<TieMessage, Integer> {
    private final TieCell cell;

    TieServer(TieCell cell) {
      this.cell = cell;
    }

    @Override
    protected InitResult<Integer> init() {
      cell.onStart(ctx());
      return cell.origin == TieOrigin.FIRST_EVENT
          ? ok(0, continueWith(new TieMessage.SetUp()))
          : ok(0);
    }

    @Override
    protected CastResult<Integer> handleContinue(TieMessage message, Integer count) {
      cell.setUp(message, ctx());
      return noReply(count);
    }

    @Override
    protected CallResult<Integer> handleCall(Request<TieMessage, ?> request, Integer count) {
      cell.onMessage((TieMessage) request, ctx());
      return noReply(count + 1);
    }

    @Override
    protected CastResult<Integer> handleInfo(TieMessage message, Integer count) {
      cell.onMessage(message, ctx());
      return noReply(count + 1);
    }

    @Override
    protected void terminate(ExitReason reason, Integer count) {
      cell.onEnd(reason);
    }
  }
}
