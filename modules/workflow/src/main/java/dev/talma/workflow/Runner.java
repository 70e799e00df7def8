package dev.talma.workflow;

import dev.talma.Actor;
import dev.talma.Context;
import dev.talma.Mailbox;
import dev.talma.durable.UnreadableStateException;
import dev.talma.spi.BehaviourContext;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The actor that runs the function for a [Keeper]: from its beginning to its end, or to a long
/// wait.
record Runner<I, R>(WorkflowHandle<I, R> self, Link.Start start, Run run)
    implements Actor<Run.Signal> {

  @Override
  public void run(Mailbox<Run.Signal> mailbox, Context<Run.Signal> ctx) {
    perform(
        start,
        new Link(start, run, mailbox, ctx),
        ctx,
        (link, instruments) -> {
          End end = isAdmitted(link) ? executeUntilEnd(link, instruments) : End.CANCELLED_IN_QUEUE;
          link.requireLive();
          run.leave(new Report.Finished(end, link.undone));
        });
  }

  /// The work of one run.
  interface Task {
    void run(Link link, Instruments instruments) throws Throwable;
  }

  /// Runs the function or a parallel step, as soon as the keeper has stored the begin of the run.
  static void perform(Link.Start start, Link link, Context<Run.Signal> ctx, Task task) {
    WorkflowHandle<?, ?> self = start.self();
    try {
      link.awaitKeeper();
      task.run(
          link,
          new Instruments(
              BehaviourContext.of(ctx), self.type().name(), self.name(), start.progress().trace()));
    } catch (Throwable thrown) {
      if (!link.isStopping()) {
        stuck(start, link.run, link.fault().orElse(thrown));
      }
    } finally {
      link.release();
      link.run.end();
    }
  }

  /// Gets the permit of the whole workflow. {@return false if it was cancelled before it began}
  private boolean isAdmitted(Link link) {
    if (!self.type().hasLimit()) {
      return true;
    }
    boolean hasBegun =
        Entry.callsIn(start.journal()) > 0
            || start.progress().pending().isPresent()
            || run.next() != Frontier.Next.NOT_BEGUN
            || !link.lineage.effects().isEmpty();
    if (link.cancel().isCancelled() && !hasBegun) {
      return false;
    }
    Limit limit = self.type().limitOf(input(link));
    if (link.holds(limit)) { // after a deploy, it may hold a permit of another limit
      return true;
    }
    if (!link.cancel().isCancelled()) { // a wrong bound keeps no undo from running
      link.requireDeclared(limit, "the workflow");
    }
    link.exchange(
        new Report.Admitted(
            link.request(limit, start.progress().id(), Optional.empty(), "the workflow")));
    return true;
  }

  I input(Link link) {
    return link.converted(
        () -> self.codecs().read(self.type().input(), start.journal().getFirst().value()));
  }

  /// Executes the function again each time that it has left an [OuterTransaction].
  private End executeUntilEnd(Link link, Instruments instruments) throws Throwable {
    while (true) {
      try {
        return execute(link, instruments);
      } catch (Throwable thrown) {
        if (!link.goesOn(thrown)) {
          throw thrown;
        }
      }
    }
  }

  End execute(Link link, @Nullable Instruments instruments) throws Throwable {
    WorkflowType<I, R> type = self.type();
    Codecs codecs = self.codecs();
    var calls = new Calls(self, start.progress().id(), link);
    var flow = new Flow(calls, instruments);
    requireKnown(link.inbox());
    I input = input(link);
    try {
      R result = type.body().run(input, flow);
      link.requireLive();
      flow.parallel.finish();
      calls.replay.requireEnd();
      return new End(
          WorkflowStatus.of(Phase.DONE, ""),
          Optional.of(link.converted(() -> codecs.write(type.result(), present(result)))));
    } catch (Throwable thrown) {
      if (link.isUnwinding()) {
        throw thrown;
      }
      Throwable cause = link.fault().orElse(thrown);
      Phase phase = phaseAfter(cause, calls).orElseThrow(() -> thrown);
      link.forgetFault();
      boolean isOwn = cause instanceof WorkflowCancelledException || phase == Phase.FAILED;
      Failure why = Failure.of(cause);
      End end = flow.fail(phase, isOwn ? why : Failure.of("Cancelled after " + why));
      calls.replay.requireEnd();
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
        !isChange(cause) && calls.replay.isAtEnd() && run.next() != Frontier.Next.BEGUN;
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
        throw new Replay.MismatchException(
            "a message of the class " + name, "no such class in withMessages");
      }
    }
  }

  private static boolean isChange(Throwable cause) {
    return cause instanceof Replay.MismatchException || cause instanceof UnreadableStateException;
  }

  private static void stuck(Link.Start start, Run run, Throwable cause) {
    Failure failure = Failure.of(cause);
    String detail = isChange(cause) ? failure.message() : failure.toString();
    run.leave(
        new Report.Stuck(
            detail, isChange(cause) ? "changed code" : cause.getClass().getSimpleName(), failure));
    if (start.runs().showsStuck(start.progress().phase() != Phase.STUCK)) {
      throw new WorkflowStuckException(start.self(), detail, cause);
    }
  }
}
