package dev.talma.workflow;

import static java.util.Objects.requireNonNull;

import dev.talma.Context;
import dev.talma.Done;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.spi.PlainText;
import dev.talma.workflow.Command.Answer;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The durable actor of one workflow. This class answers the requests. The [Driver] runs the
/// function, and the [Ending] ends the workflow.
final class Keeper {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");
  private static final Optional<String> ACCEPTED = Optional.empty();

  private final Context<Command> ctx;
  private final WorkflowHandle<?, ?> self;
  private final WorkflowState state;
  private final Notebook notebook;
  private final Ending ending;
  private final Driver driver;
  private final Mending mending;
  private final Blocking blocking;

  private Keeper(Context<Command> ctx, WorkflowHandle<?, ?> self) {
    this.ctx = ctx;
    this.self = self;
    this.state = new WorkflowState(ctx, self);
    this.notebook = state.notebook;
    this.ending = new Ending(ctx, state);
    this.driver = new Driver(ctx, state, ending);
    this.mending = new Mending(ctx, state, driver, ending);
    this.blocking = new Blocking(state, driver);
  }

  /// {@return the handler of a workflow's actor}
  static Handler<Command> handler(WorkflowType<?, ?> type, String name) {
    return new Handler<>() {
      private @Nullable Keeper keeper;

      @Override
      public void init(Context<Command> ctx) {
        keeper = new Keeper(ctx, type.on(ctx.system(), name));
        keeper.driver.load();
        keeper.driver.branches.settle();
      }

      @Override
      public void handle(Command command, Context<Command> ctx) {
        requireNonNull(keeper).handle(command);
      }

      @Override
      public void terminate(ExitReason reason, Context<Command> ctx) {
        if (!(reason instanceof ExitReason.Crashed)) {
          requireNonNull(keeper).driver.leave();
        }
      }
    };
  }

  private Progress progress() {
    return state.progress();
  }

  private void handle(Command command) {
    if (mending.forwards(command)) {
      return;
    }
    if (driver.look()) {
      driver.branches.settle(); // first, so that an answer knows the steps of this report
    }
    switch (command) {
      case Command.Start start -> ctx.reply(start, new Answer(start(start.input(), start.id())));
      case Command.Launch launch -> launch(launch);
      case Command.Deliver deliver -> ctx.reply(deliver, new Answer(deliver(deliver)));
      case Command.Cancel cancel -> ctx.reply(cancel, ifOpen(() -> cancel(false)));
      case Command.Abandon abandon -> ctx.reply(abandon, ifOpen(this::abandon));
      case Command.SkipUndo skip -> ctx.reply(skip, new Answer(skipUndo(skip)));
      case Command.Show show -> ctx.reply(show, driver.status());
      case Command.ShowCancellation show -> ctx.reply(show, cancellation());
      case Command.ShowPivot show -> ctx.reply(show, ending.standing(show.parent()));
      case Command.ShowBlockers show -> ctx.reply(show, blocking.blockers());
      case Command.Deadlock(Optional<String> advice) -> blocking.found(advice);
      case Command.AwaitEnd await -> ending.await(await);
      case Command.Watch(Recipient parent) -> ending.addRecipient(parent);
      case Command.Ended(String key, _) when Recipient.Parent.isOfPivot(key) ->
          driver.childHasNews();
      case Command.Ended ended -> awaitedHasEnded(ended);
      case Command.Wake() -> driver.wake();
      case Command.TellAgain() -> ending.tellRecipients();
      case Command.Expire() -> ending.expire();
      case Command.Admit admit -> {
        if (progress().isQueued() || state.phase() == Phase.STUCK) {
          driver.resume();
        }
        ctx.reply(admit, Done.DONE);
      }
      case Command.StepEnded ended -> {
        driver.stepEnded(ended);
        ctx.reply(ended, Done.DONE);
      }
      case Command.RetryNow retry -> ctx.reply(retry, new Answer(mending.retry()));
      case Command.RestartNow restart ->
          ctx.reply(restart, mending.rerun(Command.Rerun.of(restart.id(), Optional.empty())));
      case Command.ForkAs fork ->
          ctx.reply(fork, mending.rerun(Command.Rerun.of(fork.name(), Optional.of(fork))));
      case Command.Rerun rerun -> ctx.reply(rerun, mending.rerun(rerun));
      case Command.Reserve reserve ->
          ctx.reply(reserve, new Answer(mending.reserve(reserve.origin())));
      case Command.Inherit(Entry entry) -> notebook.append(entry);
      case Command.Forked forked -> mending.forked(forked);
      case Command.ShowCause show ->
          ctx.reply(
              show,
              progress()
                  .pending()
                  .filter(it -> it.failure().isPresent())
                  .or(driver.branches::failing));
      case Command.ShowValue show ->
          ctx.reply(
              show,
              show.step().isEmpty()
                  ? state.extras().published()
                  : show.step().map(state.extras().checkpoints()::get));
      case Command.StoreValue value -> {
        store(value);
        ctx.reply(value, Done.DONE);
      }
      case Command.NeedsPermit permit -> {
        ctx.reply(permit, driver.needs(permit));
        blocking.audited(permit);
      }
      case Command.WakeBranches() -> driver.branches.woken();
      case Command.Overdue() -> overdue();
      case Command.Look() -> {}
      case Command.RunEnded(long run) -> driver.runEnded(run);
      case Command.FreeThread() -> driver.freeThread();
    }
    driver.branches.settle();
  }

  private void store(Command.StoreValue value) {
    if (progress().isOpen() && value.step().isEmpty()) {
      state.save(state.extras().withPublished(Optional.of(value.value())));
    } else if (progress().isOpen()) {
      Map<String, Encoded> checkpoints = new HashMap<>(state.extras().checkpoints());
      checkpoints.put(value.step().orElseThrow(), value.value());
      state.save(state.extras().withCheckpoints(checkpoints));
    }
  }

  private void overdue() {
    if (progress().isOpen() && !notebook.hasEnding() && notebook.note(Encoded.OVERDUE).isEmpty()) {
      Optional<String> _ = cancel(true); // after the point of no return, the workflow goes on
    }
  }

  // --- the start

  /// {@return the refusal}
  ///
  /// @param id see [Command.Start#id()]
  private Optional<String> start(Encoded input, Optional<String> id) {
    if (state.phase() == Phase.NOT_STARTED && state.extras().lineage().origin().isPresent()) {
      return Optional.of(
          "The name of the workflow " + self + " is reserved for a fork. Use another name");
    }
    if (state.phase() == Phase.NOT_STARTED) {
      notebook.append(new Entry(new Call(Call.Kind.INPUT, "input"), input));
      String own = id.orElseGet(() -> UUID.randomUUID().toString());
      state.save(Progress.of(own, Instruments.currentTrace(ctx.system()), Phase.RUNNING));
      state.count("started", "none");
      driver.start();
      return ACCEPTED;
    }
    if (!self.isSameInput(notebook.entries().getFirst().value(), input)) {
      return Optional.of(
          "The workflow %s was started with another input, and stays as it is. Use another name"
              .formatted(self));
    }
    return id.filter(wanted -> !wanted.equals(progress().id()))
        .map(
            _ ->
                "The workflow %s has run for an earlier start, and its retention keeps its name. Use another name for each start"
                    .formatted(self));
  }

  private void launch(Command.Launch launch) {
    Optional<String> refusal = start(launch.input(), Optional.empty());
    if (refusal.isEmpty()) {
      launch.starter().ifPresent(ending::addRecipient);
    } else if (launch.starter().isPresent()) {
      self.tell(launch.starter().get(), End.without(Phase.FAILED, refusal.get()));
    } else {
      LOG.error("A durable actor or a transaction could not start a workflow. {}", refusal.get());
    }
  }

  // --- arrivals

  /// {@return the refusal}
  private Optional<String> deliver(Command.Deliver deliver) {
    if (notebook.hasMessage(deliver.id())) {
      return ACCEPTED;
    }
    Optional<String> why = whyNoMessage();
    if (why.isPresent()) {
      return Optional.of(
          PlainText.of("The message \"" + deliver.id() + "\" was not delivered. " + why.get()));
    }
    driver.arrive(Entry.ofMessage(deliver.messageClass(), deliver.id(), deliver.message()));
    Call receive = new Call(Call.Kind.RECEIVE, deliver.messageClass());
    if (state.phase() == Phase.WAITING
        && progress().pending().map(Pending::toCall).equals(Optional.of(receive))) {
      driver.resume();
    }
    return ACCEPTED;
  }

  private Optional<String> whyNoMessage() {
    if (!progress().isOpen()) {
      return Optional.of(progress().end().explain(self));
    }
    if (notebook.note(Encoded.CLOSED).isPresent()) {
      return Optional.of("The workflow " + self + " has closed its inbox");
    }
    return notebook.size() >= self.type().maxEntries()
        ? Optional.of(self.type().journalIsFull(self))
        : Optional.empty();
  }

  private void awaitedHasEnded(Command.Ended ended) {
    Optional<String> started =
        Recipient.Parent.startedBy(progress().id(), ended.key()).filter(_ -> progress().isOpen());
    Optional<String> awaited =
        progress()
            .pending()
            .filter(it -> it.toCall().kind() == Call.Kind.AWAIT)
            .filter(
                it ->
                    ended.key().equals(it.key()) || started.equals(Optional.of(it.toCall().name())))
            .map(it -> it.toCall().name());
    Optional<String> other = awaited.or(() -> started);
    if (other.isPresent()) {
      End end = ended.end();
      Encoded value =
          end.result().orElseGet(() -> self.codecs().write(Failure.of(end.explain(other.get()))));
      driver.arrive(new Entry(new Call(Call.Kind.ENDED, ended.key()), value));
      awaited.ifPresent(_ -> driver.resume());
    }
  }

  // --- the requests of operators

  private Answer ifOpen(Supplier<Optional<String>> change) {
    if (state.phase() == Phase.NOT_STARTED) {
      return new Answer(Optional.of(progress().end().explain(self)));
    }
    return new Answer(progress().isOpen() ? change.get() : ACCEPTED);
  }

  /// {@return the refusal}
  private Optional<String> cancel(boolean isDeadline) {
    Cancels before = state.cancel();
    if (isDeadline) {
      notebook.append(Entry.note(Encoded.OVERDUE, "deadline"));
    }
    Optional<String> refusal =
        notebook
            .note(Encoded.PIVOT)
            .map(it -> "it has passed its point of no return \"%s\"".formatted(PlainText.of(it)))
            .or(
                () ->
                    notebook
                        .note(Encoded.TOO_LATE)
                        .map(
                            it ->
                                "its child "
                                    + PlainText.of(it)
                                    + " has passed a point of no return"));
    Cancels after = refusal.isPresent() ? before : before.and(isDeadline, notebook.cancellations());
    if (before.isCancelled() && (isDeadline || !after.equals(before))) {
      state.save(state.extras().withCancels(Optional.of(after.forced(false))));
    }
    boolean isStuck = state.phase() == Phase.STUCK;
    if (refusal.isEmpty() && (isStuck || !after.equals(before))) {
      state.save(progress().cancelled());
      if (isStuck) {
        state.save(state.frontier().cancelledStuck());
      }
      if (driver.hasNotBegun()) {
        driver.finish(End.CANCELLED_IN_QUEUE);
      } else {
        driver.cancel();
      }
    }
    return refusal.map(why -> "The workflow " + self + " was not cancelled: " + why);
  }

  private Cancellation cancellation() {
    return progress().isOpen()
            && state.isCancelDue()
            && state.cancel().byCaller() > notebook.cancellations()
        ? Cancellation.PENDING
        : Cancellation.of(state.phase(), notebook.entries());
  }

  private Optional<String> abandon() {
    WorkflowStatus before = driver.status();
    driver.interrupt();
    List<String> standing = mending.standing();
    String left = standing.isEmpty() ? "" : "; not undone: " + String.join(", ", standing);
    driver.finish(End.without(Phase.ABANDONED, "it was " + before + left));
    return ACCEPTED;
  }

  /// {@return the refusal}
  private Optional<String> skipUndo(Command.SkipUndo skip) {
    Call undo = new Call(Call.Kind.UNDO, skip.undo());
    var skipped = new Entry(undo, self.codecs().skipped(skip.id()));
    if (notebook.entries().stream().anyMatch(skipped::isLike)) {
      return ACCEPTED;
    }
    if (isStuckAt(undo)) {
      driver.interrupt(); // its next attempt may run, or may have just succeeded
      if (isStuckAt(undo)) {
        driver.append(List.of(skipped));
        LOG.warn("The {} of the workflow {} is skipped", undo, self);
      }
      driver.resume();
      return ACCEPTED;
    }
    if (notebook.entries().stream()
        .anyMatch(it -> it.call().equals(undo) && it.value().type().equals(Encoded.SKIPPED))) {
      return ACCEPTED;
    }
    return Optional.of(
        "The workflow %s is not stuck at the %s, and nothing was skipped. It is %s"
            .formatted(self, undo, PlainText.of(driver.status().toString())));
  }

  private boolean isStuckAt(Call call) {
    return state.phase() == Phase.STUCK
        && progress().pending().map(Pending::toCall).equals(Optional.of(call));
  }
}
