package dev.talma.workflow;

import dev.talma.AskException;
import dev.talma.Cancellable;
import dev.talma.ExitReason;
import dev.talma.NotAnsweredException;
import dev.talma.RequestFailedException;
import dev.talma.TalmaException;
import dev.talma.TargetStoppedException;
import dev.talma.durable.StoreException;
import dev.talma.spi.PlainText;
import dev.talma.spi.TimeSource;
import dev.talma.spi.Tracing.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes the attempts of steps, and decides what follows a failed one.
///
/// *Threading*: the runner.
final class Attempts {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");

  /// Longer waits are cut to this time, so that their deadlines can be stored.
  private static final Duration LONGEST = Duration.ofDays(100 * 365);

  private final Workflow flow;
  private final WorkflowType<?, ?> type;
  private final Link link;
  private final Instruments instruments;
  private final TimeSource time;

  /// The end of an attempt.
  sealed interface Result<T> {
    record Returned<T>(T value) implements Result<T> {}

    /// The attempt has failed.
    ///
    /// @param next the call, with this attempt
    record Failed<T>(Pending next) implements Result<T> {}
  }

  /// What an exception means for a step.
  enum Verdict {
    /// The attempt counts.
    FAILED,
    /// The step ends.
    LAST,
    /// The outcome is unknown, so the attempt does not count.
    UNKNOWN,
    /// The program has a bug.
    STUCK;

    static Verdict of(Call.Kind kind, Throwable thrown) {
      if (!(thrown instanceof Exception)) {
        return STUCK;
      }
      return switch (kind) {
        case STEP -> thrown instanceof WorkflowFailedException ? LAST : FAILED;
        case UNDO -> FAILED;
        default -> ofRequest(thrown);
      };
    }

    private static Verdict ofRequest(Throwable thrown) {
      return switch (thrown) {
        case RequestFailedException _, WorkflowFailedException _ -> LAST;
        case NotAnsweredException _ -> FAILED;
        case TargetStoppedException stopped when stopped.reason() instanceof ExitReason.Crashed ->
            FAILED;
        case AskException _, StoreException _, TimeoutException _ -> UNKNOWN;
        default -> STUCK;
      };
    }
  }

  Attempts(Workflow flow, WorkflowType<?, ?> type, Link link, Instruments instruments) {
    this.flow = flow;
    this.type = type;
    this.link = link;
    this.instruments = instruments;
    this.time = flow.system().settings().timeSource();
  }

  Instant now() {
    return time.now();
  }

  Instant after(Duration wait) {
    return time.now().plus(bounded(wait));
  }

  private static Duration bounded(Duration wait) {
    return wait.compareTo(LONGEST) > 0 ? LONGEST : wait;
  }

  /// Makes one attempt.
  <T> Result<T> make(Pending pending, Retry retry, Workflow.Step<T> code) {
    Call call = pending.call();
    AtomicBoolean isOver = new AtomicBoolean();
    Cancellable limit =
        time.schedule(bounded(retry.timeout()), () -> giveUp(isOver, pending, retry));
    link.run.step = Optional.of(call);
    long begin = time.nanoTime();
    Span span = instruments.begin(call);
    T result = null;
    Throwable thrown = null;
    try {
      result =
          type.interceptor()
              .around(flow, call.name(), pending.key(), () -> code.run(pending.key()));
    } catch (Throwable any) {
      thrown = any;
    }
    limit.cancel();
    link.run.step = Optional.empty();
    boolean isInTime = isOver.compareAndSet(false, true);
    instruments.end(span, isInTime ? thrown : late(retry), time.nanoTime() - begin);
    if (!isInTime) {
      throw link.stop();
    }
    link.requireLive();
    if (thrown != null) {
      link.checkpoint();
      if (Verdict.of(call.kind(), thrown) == Verdict.STUCK) {
        throw link.fault(thrown);
      }
      return new Result.Failed<>(failed(pending, retry, thrown));
    }
    if (result == null) {
      throw link.fault(
          new IllegalArgumentException(
              "The " + call + " has returned null. Return a value, or use flow.run"));
    }
    return new Result.Returned<>(result);
  }

  /// Runs in a timer. The keeper kills the runner, so a step that ignores interrupts delays
  /// nothing.
  private void giveUp(AtomicBoolean isOver, Pending pending, Retry retry) {
    if (isOver.compareAndSet(false, true)) {
      try {
        link.run.send(new Report.Overdue(failed(pending, retry, late(retry))));
      } catch (TalmaException _) {
        // The keeper takes the report at its next message, or when the runner has ended.
      }
    }
  }

  private static TimeoutException late(Retry retry) {
    return new TimeoutException("The attempt has taken longer than " + retry.timeout());
  }

  private Pending failed(Pending pending, Retry retry, Throwable thrown) {
    int attempts =
        switch (Verdict.of(pending.call().kind(), thrown)) {
          case LAST -> Integer.MAX_VALUE;
          case UNKNOWN -> pending.attempts();
          case FAILED, STUCK -> pending.attempts() + 1;
        };
    Throwable shown =
        thrown instanceof RequestFailedException && thrown.getCause() != null
            ? thrown.getCause()
            : thrown;
    if (attempts != Integer.MAX_VALUE) {
      LOG.warn(
          "An attempt of the {} of the workflow {}:{} has failed; {}",
          pending.call(),
          type.name(),
          PlainText.of(flow.name()),
          attempts < retry.attempts() ? "it is tried again" : "it was the last one",
          thrown);
    }
    Duration delay =
        attempts < retry.attempts()
            ? retry.delays().delay(pending.attempts(), ThreadLocalRandom.current())
            : Duration.ZERO;
    return pending.failed(Failure.of(shown), attempts, after(delay));
  }
}
