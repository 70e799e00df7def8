package dev.talma.otp;

import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.plumbing.HandlerWrapper;

/// A handler that reports the end of its `init` to its supervisor.
record ReadyHandler<M>(Handler<M> inner, Start.Report report)
    implements Handler<M>, HandlerWrapper {

  @Override
  public void init(Context<M> context) throws Exception {
    BehaviourContext<M> ctx = BehaviourContext.of(context);
    ctx.onSystemMessage(message -> {
      if (message instanceof ServerMessage.AwaitStart request) {
        ctx.replySystem(request, true);
        return true;
      }
      return false;
    });
    Object _ =
        report.runInit(
            ctx,
            () -> {
              inner.init(ctx);
              return true;
            });
  }

  @Override
  public void handle(M message, Context<M> ctx) throws Exception {
    inner.handle(message, ctx);
  }

  @Override
  public void terminate(ExitReason reason, Context<M> ctx) throws Exception {
    inner.terminate(reason, ctx);
  }

  @Override
  public Object wrapped() {
    return inner;
  }
}
