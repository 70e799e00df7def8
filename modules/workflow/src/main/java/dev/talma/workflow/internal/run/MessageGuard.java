package dev.talma.workflow.internal.run;

import dev.talma.ActorSystem;
import dev.talma.Request;
import dev.talma.durable.ActorId;
import dev.talma.plumbing.OutputGuard;
import dev.talma.plumbing.RejectedCalls;
import dev.talma.plumbing.SystemMessage;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Failure;
import dev.talma.workflow.internal.model.Frontier;
import dev.talma.workflow.internal.model.LimitCommand;
import dev.talma.workflow.internal.model.Misuse;
import dev.talma.workflow.internal.model.Progress;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Keeps the function from reaching another actor outside of a step.
///
/// For example, a function debits a wallet with `ref.ask`, and then sleeps twice. Each wake-up replays
/// the function, so the wallet would be debited three times.
///
/// | the call | at a new place | at a place that the workflow has passed |
/// |---|---|---|
/// | `askOnce`, or a change through a handle | is made, and [KeptCalls] stores its outcome | gets the stored outcome |
/// | has no reply, such as `send`, `stop` or `erase` | the workflow is stuck | is left out |
/// | has a reply, such as `ask` or `spawn` | the workflow is stuck | is made again, but not each minute while the workflow is stuck |
///
/// *Threading*: the runner.
final class MessageGuard extends OutputGuard {
  private static final String NEEDS_RETRY =
      "Each try would repeat a message that the function has sent outside of a step, so the workflow continues only at a retry, or at a cancellation before its pivot. It is stuck for this reason: ";

  private final CallRecorder calls;
  private final Progress start;

  /// What the function has spawned at a passed place. It may end these actors, or each replay would leak them.
  private final Set<Object> spawned = new HashSet<>();

  private boolean isInKeptCall;
  private boolean hasRejected;

  MessageGuard(CallRecorder calls, Progress start) {
    this.start = start;
    this.calls = calls;
  }

  /// Runs the function, and checks each call of its thread.
  <T> T around(WrapperInvoker.Code<T> function) throws Throwable {
    T result = OutputGuard.<T, Throwable>with(this, () -> RejectedCalls.around(function::run));
    calls.kept.confirmFailure();
    return result;
  }

  boolean hasRejected() {
    return hasRejected;
  }

  @Override
  public boolean allowsSend(Object message) {
    if (isOfWorkflows(message) || !isOfFunction()) {
      return true;
    }
    requirePassed(wordsFor(message));
    return false;
  }

  @Override
  public void beforeAsk(Object request) {
    if (!isOfWorkflows(request) && isOfFunction()) {
      requirePassed(wordsFor(request));
      requireNotStuck();
    }
  }

  @Override
  public boolean allowsCall(String method) {
    if (!isOfFunction()) {
      return true;
    }
    requirePassed(wordsForCall(method));
    return false; // an earlier run has made the call, or a deploy has added it since
  }

  @Override
  public void beforeCall(String method) {
    if (isOfFunction()) {
      requirePassed(wordsForCall(method));
      requireNotStuck();
    }
  }

  @Override
  public void onSpawned(Object actor) {
    if (isOfFunction()) {
      spawned.add(actor);
    }
  }

  @Override
  public boolean allowsStop(String method, Object actor) {
    return !isOfFunction() || spawned.contains(actor) || allowsCall(method);
  }

  @Override
  public <R> R once(
      ActorSystem system, ActorId receiver, String id, Request<?, R> request, Supplier<R> ask) {
    if (!isOfFunction()) {
      return ask.get();
    }
    isInKeptCall = true;
    try {
      return calls.kept.outcomeOf(system, receiver, id, request, ask);
    } finally {
      isInKeptCall = false;
    }
  }

  /// Whether the function itself makes a call, and not one of its steps or undos.
  private boolean isOfFunction() {
    return calls.isOwnThread() && calls.inside().isEmpty() && !isInKeptCall;
  }

  /// Whether this is a message of the run itself, or a question of a handle. Each change through a handle
  /// passes [#once].
  private static boolean isOfWorkflows(Object message) {
    return message instanceof Command || message instanceof LimitCommand;
  }

  private static String wordsFor(Object message) {
    Object carried = message instanceof SystemMessage it ? it.carried() : message;
    return "sends a %s outside of a step, so each replay would send it again. That message was not sent. Use flow.ask, or send it inside flow.run"
        .formatted(carried.getClass().getName());
  }

  private static String wordsForCall(String method) {
    return "calls %s outside of a step, so each replay would call it again. That call was not made. Make it inside flow.run"
        .formatted(method);
  }

  private void requirePassed(String what) {
    calls.context.requireLive(); // a finally block sends nothing when a wait frees the thread
    if (!hasPassedThisPlace()) {
      throw reject(
          "The function %s. If workflows are open, put that step behind flow.changed. No step runs after a cancellation, so a message for that case belongs into an undo"
              .formatted(what));
    }
  }

  private void requireNotStuck() {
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
        ? calls.context.run.next() != Frontier.Next.NOT_BEGUN
            || calls.origin.hasPassed(replay.made())
        : !replay.isNext(Call.ending(Phase.CANCELLED));
  }
}
