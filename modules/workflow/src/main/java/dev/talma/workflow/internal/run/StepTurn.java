package dev.talma.workflow.internal.run;

import dev.talma.admission.WorkGate;
import dev.talma.admission.WorkGate.Demand;
import dev.talma.admission.WorkGate.Past;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.tx.OuterTransaction;
import java.util.regex.Pattern;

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

  private static final Pattern ID = Pattern.compile("\\b[\\w-]*\\d[\\w-]*");

  /// {@return the turn of an attempt} Ends the run if it must not begin.
  static WorkGate.Turn await(Calls calls, Call call, String key) {
    RunContext context = calls.context;
    context.requireRunning();
    var item =
        new StepTurn(
            context,
            calls.self.name(),
            key,
            kindOf(call),
            context.interruptions >= SUSPICIOUS ? Past.INTERRUPTED : Past.RESTED,
            OuterTransaction.isActive(),
            context.run.isCancelled());
    WorkGate.Turn turn =
        context.converted(() -> context.runs.gate.enter(item)).orElseThrow(context::stop);
    context.runs.stepBegan.run();
    return turn;
  }

  /// Steps such as `reserve item 4711` and `reserve item 4712` have the same code.
  private static String kindOf(Call call) {
    String text = call.toString();
    for (int i = 0; i < text.length(); i++) {
      if (Character.isDigit(text.charAt(i))) {
        return ID.matcher(text).replaceAll("…");
      }
    }
    return text;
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
