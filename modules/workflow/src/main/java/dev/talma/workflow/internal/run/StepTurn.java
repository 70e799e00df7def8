package dev.talma.workflow.internal.run;

import dev.talma.admission.WorkGate;
import dev.talma.admission.WorkGate.Demand;
import dev.talma.admission.WorkGate.Past;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.tx.OuterTransaction;

/// An attempt that waits for room in its system. That wait is no part of its time limit.
///
/// @param holdsConnection whether a transaction is open around the function. Its pool is the bound then
/// @param wasCancelled false if a cancellation is news for the function, and so ends the wait
record StepTurn(
    RunContext context,
    String name,
    String id,
    String kind,
    Past past,
    boolean holdsConnection,
    boolean wasCancelled)
    implements WorkGate.Item {
  /// One interruption is a move, a deploy or any crash.
  private static final int SUSPICIOUS = 2;

  /// {@return the turn of an attempt} Ends the run if it must not begin.
  static WorkGate.Turn await(Calls calls, Call call, String key) {
    RunContext context = calls.context;
    context.requireRunning();
    var item =
        new StepTurn(
            context,
            calls.self.name(),
            key,
            call.toString(),
            context.interruptions >= SUSPICIOUS ? Past.INTERRUPTED : Past.RESTED,
            OuterTransaction.isActive(),
            context.run.isCancelled());
    WorkGate.Turn turn =
        context.converted(() -> context.runs.gate.enter(item)).orElseThrow(context::stop);
    context.runs.stepBegan.run();
    return turn;
  }

  @Override
  public Demand demand() {
    if (context.run.isStopping()
        || context.runs.isDraining()
        || context.run.isCancelled() != wasCancelled) {
      return Demand.GONE;
    }
    return holdsConnection ? Demand.REQUEST : context.run.demand;
  }
}
