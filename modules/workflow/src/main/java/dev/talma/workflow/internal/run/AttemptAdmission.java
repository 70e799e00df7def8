package dev.talma.workflow.internal.run;

import dev.talma.admission.RetryGate;
import dev.talma.admission.WorkGate;
import dev.talma.admission.WorkGate.Demand;
import dev.talma.admission.WorkGate.Past;
import dev.talma.workflow.internal.decide.RetryRule;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.ExecutionState;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.RunReport;
import dev.talma.workflow.internal.tx.OuterTransaction;
import java.time.Duration;
import java.util.regex.Pattern;

/// The right of one attempt to run: the place of a retry in its lane, and room in its system. The
/// wait for these is no part of the attempt's time limit.
///
/// *Threading*: the runner; any thread may call [#failed()].
final class AttemptAdmission {
  /// One interruption is a move, a deploy or any crash.
  private static final int SUSPICIOUS = 2;

  private static final Pattern ID = Pattern.compile("\\b[\\w-]*\\d[\\w-]*");

  private final Run run;
  private final RetryGate.Running lane;
  private final WorkGate.AdmissionPermit permit;
  private boolean awaitsCommit;

  private AttemptAdmission(Run run, RetryGate.Running lane, WorkGate.AdmissionPermit permit) {
    this.run = run;
    this.lane = lane;
    this.permit = permit;
  }

  /// {@return the admission of an attempt} Ends the run if the attempt must not begin, or has to
  /// wait for its retry lane.
  static AttemptAdmission await(CallRecorder calls, Call call, Pending pending, RetryRule rule) {
    RunContext context = calls.context;
    context.requireRunning();
    RetryGate.Running lane = enterLane(calls, pending, rule);
    var item =
        new Item(
            context,
            calls.self.name(),
            pending.key(),
            kindOf(call),
            context.interruptions() >= SUSPICIOUS ? Past.INTERRUPTED : Past.RESTED,
            OuterTransaction.isActive(),
            context.run.isCancelled());
    WorkGate.AdmissionPermit permit;
    try {
      permit = context.converted(() -> context.runs.gate.enter(item)).orElseThrow(context::stop);
    } catch (Throwable notAdmitted) {
      lane.end(false);
      throw notAdmitted;
    }
    context.runs.stepBegan.run();
    return new AttemptAdmission(context.run, lane, permit);
  }

  /// The try of a stuck workflow has no lane: it has no attempt to lose. A retry that comes from the
  /// queue of a limit has passed its lane before. If it waited again, it would lose the permit of
  /// that limit.
  private static RetryGate.Running enterLane(CallRecorder calls, Pending pending, RetryRule rule) {
    RunContext context = calls.context;
    boolean hasPassed = context.takeServedTicket(pending);
    int left = rule.retry().attempts() - pending.attempts() - 1;
    boolean hasLanes = rule.hasDefaultLanes() || calls.self.type().actors().hasOwnRetryLanes();
    if (pending.attempts() == 0 || left < 0 || !hasLanes) {
      return RetryGate.Running.NONE;
    }
    RetryGate.Answer answer =
        context
            .runs
            .gate
            .retries()
            .enter(
                calls.self.name(),
                pending.key(),
                hasPassed ? RetryGate.AT_ONCE : left,
                context.runs.invitation(calls.self, pending.key()));
    return switch (answer) {
      case RetryGate.Running lane -> lane;
      case RetryGate.Wait(Duration atMost) ->
          throw context.stopWith(
              new RunReport.AwaitsLane(
                  new ExecutionState.AwaitingLane(pending, calls.after(atMost))));
    };
  }

  /// Called when the attempt has a result. A crash mark stays until that is stored.
  void succeeded() {
    lane.end(true);
    awaitsCommit = permit.isMarked();
    if (awaitsCommit) {
      permit.leave();
      run.uncommitted.endAfterCommit(permit);
    }
  }

  /// Called when an undo has found nothing. Its service is healthy, so the lane must not narrow.
  void answered() {
    lane.end(true);
  }

  /// Called when the attempt has failed, also if its code still runs.
  void failed() {
    lane.end(false);
    permit.end();
  }

  /// Called after each attempt.
  void end() {
    if (!awaitsCommit) {
      failed();
    }
  }

  /// The heap is measured for each kind. Steps such as `reserve item 4711` and `reserve item 4712`
  /// have the same code.
  private static String kindOf(Call call) {
    String text = call.toString();
    for (int i = 0; i < text.length(); i++) {
      if (Character.isDigit(text.charAt(i))) {
        return ID.matcher(text).replaceAll("…");
      }
    }
    return text;
  }

  /// An attempt that waits for room in its system.
  ///
  /// @param holdsConnection whether a transaction is open around the function. Its pool is the bound then
  /// @param wasCancelled false if a cancellation is news for the function, and so ends the wait
  private record Item(
      RunContext context,
      String name,
      String id,
      String kind,
      Past past,
      boolean holdsConnection,
      boolean wasCancelled)
      implements WorkGate.Item {
    @Override
    public Demand demand() {
      if (context.run.isStopping()
          || context.runs.isDraining()
          || context.run.isCancelled() != wasCancelled) {
        return Demand.GONE;
      }
      return holdsConnection ? Demand.REQUEST : context.run.demand();
    }
  }
}
