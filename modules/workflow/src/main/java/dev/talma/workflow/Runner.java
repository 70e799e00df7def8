package dev.talma.workflow;

import dev.talma.Actor;
import dev.talma.Context;
import dev.talma.Mailbox;
import dev.talma.durable.UnreadableStateException;
import dev.talma.spi.BehaviourContext;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.util.List;
import java.util.Optional;

/// The child of a [Keeper] that runs the function once: from its beginning to its end, or to a long
/// wait.
///
/// @param progress the state at the beginning of the run
/// @param journal the entries at the beginning of the run
record Runner<I, R>(WorkflowHandle<I, R> self, Progress progress, List<Entry> journal, Run run)
    implements Actor<Run.Signal> {

  @Override
  public void run(Mailbox<Run.Signal> mailbox, Context<Run.Signal> ctx) {
    WorkflowType<I, R> type = self.type();
    var link =
        new Link(run, mailbox, ctx.self(), self.codecs().storage(), type.limit(self.codecs()));
    var instruments =
        new Instruments(BehaviourContext.of(ctx), type.name(), self.name(), progress.trace());
    try {
      link.begin(journal);
      run.leave(new Report.Finished(execute(link, instruments)));
    } catch (Throwable thrown) {
      if (!link.isStopped()) {
        stuck(link, link.fault().orElse(thrown));
      }
    } finally {
      link.leave();
    }
  }

  private End execute(Link link, Instruments instruments) throws Exception {
    WorkflowType<I, R> type = self.type();
    Codecs codecs = self.codecs();
    var replay = new Replay(progress.id(), journal, progress.pending());
    var flow = new Flow(self, progress.id(), replay, link, instruments);
    requireKnown(link.inbox);
    I input = link.converted(() -> codecs.read(type.input(), journal.getFirst().value()));
    End end;
    try {
      R result = type.body().run(input, flow);
      link.requireLive();
      end =
          new End(
              WorkflowStatus.of(Phase.DONE, ""),
              Optional.of(link.converted(() -> codecs.write(type.result(), present(result)))));
    } catch (WorkflowFailedException failed) {
      end = flow.fail(Phase.FAILED, Failure.of(failed));
    } catch (WorkflowCancelledException cancelled) {
      end = flow.fail(Phase.CANCELLED, Failure.of(cancelled));
    }
    replay.requireEnd();
    return end;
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

  private void stuck(Link link, Throwable cause) {
    try {
      link.checkpoint();
    } catch (Link.Unwind _) {
      return; // the shutdown or the move may have caused the exception
    }
    boolean isChange =
        cause instanceof Replay.MismatchException || cause instanceof UnreadableStateException;
    Failure failure = Failure.of(cause);
    String detail = isChange ? failure.message() : failure.toString();
    run.leave(
        new Report.Stuck(detail, isChange ? "changed code" : cause.getClass().getSimpleName()));
    boolean isNew = progress.phase() != Phase.STUCK;
    if (self.type().showsStuck(self, isNew)) {
      throw new WorkflowStuckException(self, detail, cause);
    }
  }
}
