package dev.talma.workflow.internal.run;

import dev.talma.Actor;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.RunNews;
import java.util.Map;
import org.slf4j.MDC;

/// The code of a parallel step, from an execution of the function.
public final class ParallelCode implements RunNews.StepCode {
  private final Map<String, String> logContext;
  private final boolean isStrict;
  private final Attempting attempts;

  interface Attempting {
    Encoded apply(Flow flow) throws Throwable;
  }

  /// @param logContext the MDC of the function
  /// @param attempts makes an attempt, and returns the outcome of the step or ends the run
  ParallelCode(Map<String, String> logContext, boolean isStrict, Attempting attempts) {
    this.isStrict = isStrict;
    this.logContext = logContext;
    this.attempts = attempts;
  }

  /// {@return the actor of one attempt}
  public Actor<Run.Signal> runner(RunStart start, Run run, String label, boolean isPastPivot) {
    return (mailbox, ctx) ->
        RunTask.perform(
            start,
            new RunContext(start, run, mailbox, ctx),
            ctx,
            (context, instruments) -> {
              logContext.forEach(MDC::put);
              var calls = new Calls(start, context, isStrict);
              if (isPastPivot) {
                calls.stage.passPivot();
              }
              Encoded outcome = attempts.apply(new Flow(calls, instruments, Wrapping.NONE));
              context.add(calls.entry(new Call(Kind.ENDED, label), outcome));
            });
  }
}
