package dev.talma.otp;

import dev.talma.plumbing.BehaviourContext;
import dev.talma.plumbing.SystemRequest;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Replies to the requests of [Sys] to one server.
final class SysResponder<M, S> {
  private final ServerHandler<M, S> server;
  private final BehaviourContext<M> ctx;
  private @Nullable SysDebugState debugState;

  SysResponder(ServerHandler<M, S> server, BehaviourContext<M> ctx) {
    this.server = server;
    this.ctx = ctx;
  }

  void handle(SysRequest<?> request) {
    switch (request) {
      case SysRequest.GetState get -> ctx.replySystem(get, server.state());
      case SysRequest.GetStatus get -> ctx.replySystem(get, server.status());
      case SysRequest.ReplaceState replace -> replaceState(replace, replace.change());
      case SysRequest.Suspend suspend -> {
        server.suspend();
        ctx.replySystem(suspend, true);
      }
      case SysRequest.Resume resume -> {
        ctx.replySystem(resume, true);
        server.resume();
      }
      case SysRequest.Trace trace -> {
        ensureDebugState().add(trace.listener());
        ctx.replySystem(trace, true);
      }
      case SysRequest.NoTrace trace -> {
        ensureDebugState().remove(trace.listener());
        ctx.replySystem(trace, true);
      }
      case SysRequest.Statistics statistics -> {
        ensureDebugState().count(statistics.on());
        ctx.replySystem(statistics, true);
      }
      case SysRequest.GetStatistics get ->
          replyOrFail(get, ensureDebugState().statistics(), "The statistics are off");
      case SysRequest.Log log -> {
        ensureDebugState().log(log.size());
        ctx.replySystem(log, true);
      }
      case SysRequest.GetLog get -> replyOrFail(get, ensureDebugState().log(), "The log is off");
    }
  }

  private <R> void replyOrFail(SystemRequest<R> request, Optional<R> value, String failure) {
    value.ifPresentOrElse(
        present -> ctx.replySystem(request, present),
        () -> ctx.deferSystemReply(request).fail(new IllegalStateException(failure)));
  }

  private void replaceState(SysRequest.ReplaceState request, UnaryOperator<Object> change) {
    Object next;
    try {
      next = Objects.requireNonNull(change.apply(server.state()), "the new state");
    } catch (Exception
        | AssertionError
        | LinkageError
        | StackOverflowError e) { // the function may throw undeclared exceptions
      ctx.deferSystemReply(request).fail(e);
      return;
    }
    server.replaceState(next);
    ctx.replySystem(request, next);
  }

  /// {@return the traces, the statistics and the log; empty if none of them was ever turned on}
  Optional<SysDebugState> debugState() {
    return Optional.ofNullable(debugState);
  }

  private SysDebugState ensureDebugState() {
    SysDebugState existing = debugState;
    if (existing == null) {
      existing = new SysDebugState(ctx.self(), ctx.system().settings().timeSource());
      debugState = existing;
    }
    return existing;
  }
}
