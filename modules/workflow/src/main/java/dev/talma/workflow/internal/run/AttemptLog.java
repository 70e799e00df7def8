package dev.talma.workflow.internal.run;

import dev.talma.plumbing.SafeToString;
import dev.talma.spi.PlainText;
import dev.talma.workflow.internal.decide.KeyLife;
import dev.talma.workflow.internal.decide.RetryRule;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.StepRules;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs the failed attempts of one call.
record AttemptLog(CallRecorder calls, Call call, RetryRule rule, StepRules<?> options) {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");

  /// After a timeout, the caller is not the thread of the attempt.
  void failed(Pending before, Pending after, Throwable thrown) {
    calls.context.run.log.during(() -> write(before, after, thrown));
  }

  private void write(Pending before, Pending after, Throwable thrown) {
    if (after.attempts() == RetryRule.FINAL) {
      return;
    }
    if (!rule.isStuck(after)) {
      Cause cause = cause(thrown, LOG.isWarnEnabled());
      LOG.warn(
          "Attempt {} of the {} of the workflow {} failed; {}{}",
          before.attempts() + 1,
          call,
          calls.self,
          next(after),
          cause.text,
          cause.trace);
    } else if (after.waitsForHelp()) {
      Cause cause = cause(thrown, LOG.isErrorEnabled());
      LOG.error(
          "The workflow {} waits for help at the {}. Nothing is undone. Repair the cause, and retry the workflow{}{}",
          calls.self,
          call,
          advice(after),
          cause.text,
          cause.trace);
    } else if (calls.context.runs.showsStuck(!rule.isExhausted(before))) {
      Cause cause = cause(thrown, LOG.isErrorEnabled());
      LOG.error(
          "The workflow {} is stuck at the {}, which is tried again each minute. {}{}",
          calls.self,
          call,
          call.kind() == Kind.UNDO
              ? "Later undos wait. Repair the cause, or skip this undo"
              : calls.cancellationScope.isPastPivot()
                  ? "It is past its point of no return, so nothing is undone. Repair the cause"
                  : "Nothing is undone. After the time of withKeepTrying, it waits for help",
          cause.text,
          cause.trace);
    }
  }

  /// {@return what follows a failed attempt of a call that is not stuck}
  private String next(Pending after) {
    if (rule.isExhausted(after)) {
      return "it was the last one";
    }
    return after
        .until()
        .map(time -> Duration.between(calls.time.now(), time))
        .filter(Duration::isPositive)
        .map(delay -> "retrying in " + SafeToString.of(delay))
        .orElse("retrying");
  }

  /// An exception in the log: either a text at the end of the line, or a stack trace.
  private record Cause(String text, @Nullable Throwable trace) {}

  /// In an outage, all workflows fail in the same way, so one stack trace a minute is enough.
  private Cause cause(Throwable thrown, boolean isLogged) {
    return isLogged && calls.context.runs.logged.admit(thrown.getClass()) >= 0
        ? new Cause("", thrown)
        : new Cause(". The cause: " + PlainText.of(thrown.toString()), null);
  }

  /// {@return the end of the message for a step that waits only because its type does not keep trying}
  String advice(Pending step) {
    boolean lacksOption =
        step.waitsForHelp()
            && rule.keepTrying().isEmpty()
            && options.waitsForHelp().isEmpty()
            && !KeyLife.hasStopped(step);
    return lacksOption
        ? "; with WorkflowType.withKeepTrying, Talma retries such a step by itself"
        : "";
  }
}
