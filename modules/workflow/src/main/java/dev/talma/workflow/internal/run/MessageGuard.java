package dev.talma.workflow.internal.run;

import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Failure;
import dev.talma.workflow.internal.model.Frontier;
import dev.talma.workflow.internal.model.LimitCommand;
import dev.talma.workflow.internal.model.Misuse;
import dev.talma.workflow.internal.model.Progress;
import java.util.Optional;

/// Makes the workflow stuck before its function sends or asks outside of a step.
///
/// For example, a function debits a wallet with `ref.ask`, and then sleeps twice. Each wake-up replays
/// the function, so the wallet would be debited three times. A place that an open workflow has passed still
/// replays, but not each minute while the workflow is stuck.
///
/// *Threading*: the runner.
final class MessageGuard {
  private static final String NEEDS_RETRY =
      "Each try would repeat a message that the function has sent outside of a step, so the workflow continues only at a retry, or at a cancellation before its pivot. It is stuck for this reason: ";

  private final CallRecorder calls;

  private final Progress start;

  private boolean isInFunction;
  private boolean hasRejected;

  MessageGuard(CallRecorder calls, Progress start) {
    this.start = start;
    this.calls = calls;
  }

  /// Runs the function, and checks each message that its thread is about to send.
  <T> T around(WrapperInvoker.Code<T> function) throws Throwable {
    calls.context.beforeMessage(this::check);
    isInFunction = true;
    try {
      return function.run();
    } finally {
      isInFunction = false;
    }
  }

  boolean hasRejected() {
    return hasRejected;
  }

  private void check(Object message) {
    boolean isOfHandle = message instanceof Command || message instanceof LimitCommand;
    if (!isInFunction || isOfHandle || calls.inside().isPresent()) {
      return;
    }
    calls.context.requireLive(); // a finally block sends nothing when a wait frees the thread
    if (!hasPassedThisPlace()) {
      throw reject(
          "The function sends a %s outside of a step, so each replay would send it again. That message was not sent. Use flow.ask, or send it inside flow.run. If workflows are open, put that step behind flow.changed. No step runs after a cancellation, so a message for that case belongs into an undo"
              .formatted(message.getClass().getName()));
    }
    Optional<Failure> bug = start.parts().bug();
    boolean endsBug = bug.isPresent() && calls.context.cancel().isForced();
    if (start.phase() == Phase.STUCK && !endsBug) {
      throw reject(
          bug.map(Failure::message)
              .filter(it -> it.startsWith(NEEDS_RETRY))
              .orElseGet(() -> NEEDS_RETRY + start.status().detail()));
    }
  }

  private Unwind reject(String advice) {
    hasRejected = true;
    return calls.context.fault(new Misuse(advice));
  }

  /// Whether an earlier run has continued after this place, so that `flow.changed` would choose the old
  /// code here. A workflow that was cancelled while it was stuck here has not.
  private boolean hasPassedThisPlace() {
    Replay replay = calls.replay;
    return replay.isAtEnd()
        ? calls.context.run.next() != Frontier.Next.NOT_BEGUN || calls.reruns.hasPassed(replay)
        : !replay.isNext(Call.ending(Phase.CANCELLED));
  }
}
