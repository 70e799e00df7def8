package dev.talma.actors.paths;

import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.Signal;
import dev.talma.otp.After;
import dev.talma.otp.CallResult;
import dev.talma.otp.CastResult;
import dev.talma.otp.GenServer;
import dev.talma.otp.InitResult;

/// Runs a case as a `GenServer`. Each signal becomes the word "signal".
final class CaseServer extends GenServer<Word, Bag> {
  private final PathCell cell;

  CaseServer(PathCell cell) {
    this.cell = cell;
  }

  @Override
  protected InitResult<Bag> init() {
    Invocation result = cell.start(ctx());
    return ok(result.state, after(result));
  }

  @Override
  protected CallResult<Bag> handleCall(Request<Word, ?> request, Bag state) {
    Invocation result = cell.handle(ctx(), (Word) request, state);
    if (request instanceof Word.Ask ask && result.reply != null) {
      return result.stops
          ? stop(ExitReason.shutdown(), ask, result.reply, result.state)
          : reply(ask, result.reply, result.state, after(result));
    }
    return result.stops
        ? stop(ExitReason.shutdown(), result.state)
        : noReply(result.state, after(result));
  }

  @Override
  protected CastResult<Bag> handleCast(Word message, Bag state) {
    Invocation result = cell.handle(ctx(), message, state);
    return result.stops
        ? stop(ExitReason.shutdown(), result.state)
        : noReply(result.state, after(result));
  }

  @Override
  protected CastResult<Bag> handleInfo(Word message, Bag state) {
    return handleCast(message, state);
  }

  @Override
  protected CastResult<Bag> handleContinue(Word message, Bag state) {
    return handleCast(message, state);
  }

  @Override
  protected CastResult<Bag> handleTimeout(Bag state) {
    return handleCast(Word.tell("idle"), state);
  }

  @Override
  protected CastResult<Bag> handleSignal(Signal signal, Bag state) {
    return handleCast(Word.tell("signal"), state);
  }

  @Override
  protected void terminate(ExitReason reason, Bag state) {
    cell.cleanUp(ctx(), state, ctx()::save);
  }

  private After after(Invocation result) {
    PlainStyles.setDeadlines(result);
    if (result.next != null) {
      return continueWith(Word.tell(result.next));
    }
    return result.idleTimeout == null ? hibernate() : timeout(result.idleTimeout);
  }
}
