package dev.talma.workflow.internal.run;

import dev.talma.Actor;
import dev.talma.Context;
import dev.talma.Mailbox;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.WorkflowCancelledException;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.End;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Failure;
import dev.talma.workflow.internal.model.Frontier;
import dev.talma.workflow.internal.model.Inbox;
import dev.talma.workflow.internal.model.LimitUse;
import dev.talma.workflow.internal.model.Report;
import dev.talma.workflow.internal.model.Uncompensated;
import dev.talma.workflow.internal.type.Codecs;
import dev.talma.workflow.internal.type.Definition;
import dev.talma.workflow.internal.type.Instruments;
import dev.talma.workflow.internal.type.WorkflowRef;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The actor that runs the function for a `WorkflowActor`: from its beginning to its end, or to a long
/// wait.
public record Runner<I, R>(WorkflowRef<I, R> self, RunStart start, Run run)
    implements Actor<Run.Signal> {

  @Override
  public void run(Mailbox<Run.Signal> mailbox, Context<Run.Signal> ctx) {
    RunTask.perform(
        start,
        new RunContext(start, run, mailbox, ctx),
        ctx,
        (context, instruments) -> {
          End end =
              isAdmitted(context) ? executeUntilEnd(context, instruments) : End.CANCELLED_IN_QUEUE;
          context.requireLive();
          run.leave(new Report.Finished(end, context.undone, context.uncompensated));
        });
  }

  /// Gets the permit of the whole workflow. {@return false if it was cancelled before it began}
  private boolean isAdmitted(RunContext context) {
    if (self.type().limit().isEmpty()) {
      return true;
    }
    boolean hasBegun =
        Entry.callsIn(start.journal()) > 0
            || start.progress().pending().isPresent()
            || run.next() != Frontier.Next.NOT_BEGUN
            || !context.lineage.effects().isEmpty();
    if (context.cancel().isCancelled() && !hasBegun) {
      return false;
    }
    LimitUse limit = self.type().limit().get().apply(input(context));
    if (context.holds(limit)) { // after a deploy, it may hold a permit of another limit
      return true;
    }
    if (!context.cancel().isCancelled()) { // a wrong bound keeps no undo from running
      context.requireDeclared(limit, "the workflow");
    }
    context.exchange(
        new Report.Admitted(
            context.request(limit, start.progress().id(), Optional.empty(), "the workflow")));
    return true;
  }

  I input(RunContext context) {
    return context.converted(
        () -> self.codecs().read(self.type().input(), start.journal().getFirst().value()));
  }

  /// Executes the function again each time that it has left an `OuterTransaction`.
  private End executeUntilEnd(RunContext context, Instruments instruments) throws Throwable {
    while (true) {
      try {
        return execute(context, instruments);
      } catch (Throwable thrown) {
        if (!context.goesOn(thrown)) {
          throw thrown;
        }
      }
    }
  }

  End execute(RunContext context, @Nullable Instruments instruments) throws Throwable {
    Definition<I, R> type = self.type();
    Codecs codecs = self.codecs();
    var calls = new Calls(self, start.progress().id(), context);

    requireKnown(context.inbox());
    I input = input(context);
    var wrapper = new Wrapping<I>(type.wrapper(), input);
    var flow = new Flow(calls, instruments, wrapper);
    try {
      R result = wrapper.around(context, () -> type.body().run(input, flow));
      context.requireLive();
      calls.endTrial();
      calls.requireNotCancelled();
      new OpenPromises(calls, flow.parallel).finish();
      flow.failed.compensate();
      flow.undos.requireNoneMissed();
      calls.replay.requireEnd();
      context.uncompensated = new Uncompensated(flow.undos.named.uncompensated(), "");
      return new End(
              new WorkflowStatus(Phase.DONE, flow.failed.unusedUndos(), Optional.empty()),
              Optional.of(context.converted(() -> codecs.write(type.result(), present(result)))))
          .leaving(flow.undos.remains());
    } catch (Throwable thrown) {
      if (context.isUnwinding()) {
        throw thrown;
      }
      Throwable own = context.fault().orElse(thrown);
      Throwable cause =
          RunTask.isChange(own)
              ? own
              : calls.lastingCancellation().<Throwable>map(it -> it).orElse(own);
      if (calls.trial.isPresent()
          && (cause instanceof WorkflowCancelledException
              || cause instanceof WorkflowFailedException)) {
        context.uncaughtAt = calls.replay.made();
        throw context.again();
      }
      calls.endTrial();
      Phase phase = phaseAfter(cause, calls).orElseThrow(() -> thrown);
      context.forgetFault();
      boolean isOwn = cause instanceof WorkflowCancelledException || phase == Phase.FAILED;
      Failure why = Failure.of(cause);
      End end =
          wrapper.around(
              context,
              () -> flow.undos.run(phase, isOwn ? why : Failure.of("Cancelled after " + why)));
      calls.replay.requireEnd();
      boolean isUnhandled = phase == Phase.FAILED && cause instanceof StepFailedException;
      context.uncompensated =
          new Uncompensated(
              flow.undos.named.uncompensated(), isUnhandled ? flow.undos.dropped.inWords() : "");
      return end;
    }
  }

  /// {@return how the workflow ends after an exception of its function; empty if it is stuck}
  private Optional<Phase> phaseAfter(Throwable cause, Calls calls) {
    if (cause instanceof WorkflowCancelledException
        || calls.replay.isNext(Call.ending(Phase.CANCELLED))) {
      return Optional.of(Phase.CANCELLED);
    }
    if (cause instanceof WorkflowFailedException) {
      return Optional.of(Phase.FAILED);
    }
    // Only code that has come as far as the earlier runs has registered all undos.
    boolean knowsUndos =
        !RunTask.isChange(cause) && calls.replay.isAtEnd() && run.next() != Frontier.Next.BEGUN;
    return Optional.of(Phase.CANCELLED).filter(_ -> knowsUndos && calls.isCancelDue());
  }

  private static <R> R present(R result) {
    return Optional.ofNullable(result)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "The function has returned null. Return a value, such as Done.DONE"));
  }

  /// Without this check, the messages of a renamed class would never be received.
  private void requireKnown(Inbox inbox) {
    for (String name : inbox.classes()) {
      if (self.type().messageClass(name).isEmpty()) {
        throw Replay.MismatchException.ofMessage(name);
      }
    }
  }
}
