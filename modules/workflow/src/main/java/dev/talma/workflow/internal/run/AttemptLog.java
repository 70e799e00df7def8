package dev.talma.workflow.internal.run;

import dev.talma.workflow.internal.decide.RetryRule;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Pending;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs the failed attempts of one call.
record AttemptLog(Calls calls, Call call, RetryRule rule) {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");

  void failed(Pending before, Pending after, Throwable thrown) {
    if (after.attempts() == RetryRule.FINAL) {
      return;
    }
    if (!rule.isStuck(after)) {
      LOG.warn(
          "An attempt of the {} of the workflow {} has failed; {}",
          call,
          calls.self,
          rule.isExhausted(after) ? "it was the last one" : "it is tried again",
          thrown);
    } else if (after.waitsForHelp()) {
      LOG.error(
          "The workflow {} waits for help at the {}. Nothing is undone. Repair the cause, and retry the workflow",
          calls.self,
          call,
          thrown);
    } else if (calls.context.runs.showsStuck(!rule.isExhausted(before))) {
      LOG.error(
          "The workflow {} is stuck at the {}, which is tried again each minute. {}",
          calls.self,
          call,
          call.kind() == Kind.UNDO
              ? "Later undos wait. Repair the cause, or skip this undo"
              : "It is past its point of no return, so nothing is undone. Repair the cause",
          thrown);
    }
  }
}
