package dev.talma.workflow;

import static java.util.Objects.requireNonNull;

import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.ReplyTo;
import dev.talma.spi.BehaviourContext;
import dev.talma.spi.PlainText;
import dev.talma.workflow.Command.Answer;
import dev.talma.workflow.Progress.Restarts;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The durable actor of one workflow. It owns the state and the journal, and starts a [Runner]
/// whenever the function can go on.
///
/// After each commit, something in the store continues an open workflow: the mark "has work" while
/// the function runs, a reminder while it waits for a time or is stuck, or else the message for
/// which it waits.
final class Keeper {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");
  private static final String WAKE = "wake";
  private static final String TELL = "tell";
  private static final String EXPIRE = "expire";
  private static final Duration TRY_AGAIN = Duration.ofMinutes(1);

  /// How long a waiting function keeps its thread. Without that, each message would replay the
  /// whole journal.
  private static final Duration SHORT_WAIT = Duration.ofSeconds(2);

  /// A journal up to this size is replayed in microseconds, so its function keeps no thread.
  private static final int SHORT_JOURNAL = 20;

  private final Context<Command> ctx;
  private final WorkflowHandle<?, ?> self;
  private final Notebook notebook;
  private final List<ReplyTo<End>> askers = new ArrayList<>(1);
  private Progress progress;
  private @Nullable Child child;
  private long runs;

  private Keeper(Context<Command> ctx, WorkflowHandle<?, ?> self) {
    this.ctx = ctx;
    this.self = self;
    this.notebook = new Notebook(self, ctx.journal());
    this.progress = ctx.saved(Progress.class).orElse(Progress.NONE);
  }

  /// {@return the handler of a workflow's actor}
  static Handler<Command> handler(WorkflowType<?, ?> type, String name) {
    return new Handler<>() {
      private @Nullable Keeper keeper;

      @Override
      public void init(Context<Command> ctx) {
        keeper = new Keeper(ctx, type.on(ctx.system(), name));
        keeper.load();
      }

      @Override
      public void handle(Command command, Context<Command> ctx) {
        requireNonNull(keeper).handle(command);
      }

      @Override
      public void terminate(ExitReason reason, Context<Command> ctx) {
        if (!(reason instanceof ExitReason.Crashed)) {
          requireNonNull(keeper).leave();
        }
      }
    };
  }

  private void load() {
    Phase phase = progress.phase();
    if (phase == Phase.RUNNING || (phase == Phase.STUCK && ctx.reminder(WAKE).isEmpty())) {
      recover();
    }
  }

  private void handle(Command command) {
    look();
    switch (command) {
      case Command.Start start -> ctx.reply(start, new Answer(start(start.input())));
      case Command.Launch launch -> launch(launch);
      case Command.Deliver deliver -> ctx.reply(deliver, new Answer(deliver(deliver)));
      case Command.Cancel cancel -> ctx.reply(cancel, ifOpen(this::cancel));
      case Command.Abandon abandon -> ctx.reply(abandon, ifOpen(this::abandon));
      case Command.Show show -> ctx.reply(show, status());
      case Command.AwaitEnd await when progress.isOpen() -> {
        askers.removeIf(asker -> !asker.isOpen());
        askers.add(ctx.deferReply(await));
      }
      case Command.AwaitEnd await -> ctx.reply(await, progress.end());
      case Command.Watch(Recipient parent) -> addRecipient(parent);
      case Command.Ended ended -> awaitedHasEnded(ended);
      case Command.Wake() -> resume();
      case Command.TellAgain() -> tellRecipients();
      case Command.Expire() -> expire();
      case Command.Look() -> {}
      case Command.RunEnded(long run) -> {
        if (child != null && child.number == run) { // without a report: the runner was killed
          takeEntries(child);
          child = null;
          recover();
        }
      }
      case Command.FreeThread() -> freeThread();
    }
  }

  /// Called at a move, a shutdown or the idle end, after the runner has finished its step.
  private void leave() {
    if (child != null) {
      takeEntries(child);
      save(progress.with(Restarts.NONE));
    }
  }

  // --- requests

  /// {@return the refusal}
  private Optional<String> start(Encoded input) {
    if (progress.phase() != Phase.NOT_STARTED) {
      return self.isSameInput(notebook.entries().getFirst().value(), input)
          ? Optional.empty()
          : Optional.of(
              "The workflow %s was started with another input, and stays as it is. Use another name"
                  .formatted(self));
    }
    notebook.append(new Entry(new Call(Call.Kind.INPUT, "input"), input));
    String id = UUID.randomUUID().toString();
    save(Progress.of(id, Instruments.currentTrace(ctx.system()), Phase.RUNNING));
    count("started", "none");
    resume();
    return Optional.empty();
  }

  private void launch(Command.Launch launch) {
    Optional<String> refusal = start(launch.input());
    if (refusal.isEmpty()) {
      launch.starter().ifPresent(this::addRecipient);
    } else if (launch.starter().isPresent()) {
      self.tell(launch.starter().get(), End.without(Phase.FAILED, refusal.get()));
    } else {
      LOG.error("A durable actor or a transaction could not start a workflow. {}", refusal.get());
    }
  }

  /// {@return the refusal}
  private Optional<String> deliver(Command.Deliver deliver) {
    if (notebook.hasMessage(deliver.id())) {
      return Optional.empty();
    }
    if (!progress.isOpen() || notebook.size() >= self.type().maxEntries()) {
      String why =
          progress.isOpen() ? self.type().journalIsFull(self) : progress.end().explain(self);
      return Optional.of(
          PlainText.of("The message \"" + deliver.id() + "\" was not delivered. " + why));
    }
    arrive(Entry.ofMessage(deliver.messageClass(), deliver.id(), deliver.message()));
    Call receive = new Call(Call.Kind.RECEIVE, deliver.messageClass());
    if (progress.phase() == Phase.WAITING
        && progress.pending().map(Pending::call).equals(Optional.of(receive))) {
      resume();
    }
    return Optional.empty();
  }

  private void awaitedHasEnded(Command.Ended ended) {
    String ofStart = progress.id() + " ";
    boolean isOfStart = progress.isOpen() && ended.key().startsWith(ofStart);
    Optional<Pending> wait =
        progress
            .pending()
            .filter(it -> it.call().kind() == Call.Kind.AWAIT)
            .filter(
                it ->
                    ended.key().equals(it.key()) || ended.key().equals(ofStart + it.call().name()));
    if (isOfStart || wait.isPresent()) {
      String other =
          wait.map(it -> it.call().name()).orElseGet(() -> ended.key().substring(ofStart.length()));
      End end = ended.end();
      Encoded value =
          end.result().orElseGet(() -> self.codecs().write(Failure.of(end.explain(other))));
      arrive(new Entry(new Call(Call.Kind.ENDED, ended.key()), value));
      wait.ifPresent(_ -> resume());
    }
  }

  /// Asks a workflow that this one has started for its end. It may be deleted before it is awaited.
  private void watchIfStarted(Entry entry) {
    if (entry.call().kind() == Call.Kind.START && entry.value().is(Encoded.NOTHING)) {
      String key = Recipient.Parent.keyOfStart(progress.id(), entry.call());
      self.actorOf(entry.call().name())
          .send(new Command.Watch(new Recipient.Parent(self.id(), key)));
    }
  }

  private void arrive(Entry entry) {
    notebook.append(entry);
    if (child != null) {
      child.arrived(entry);
    }
  }

  private Answer ifOpen(Runnable change) {
    if (progress.phase() == Phase.NOT_STARTED) {
      return new Answer(Optional.of(progress.end().explain(self)));
    }
    if (progress.isOpen()) {
      change.run();
    }
    return new Answer(Optional.empty());
  }

  private void cancel() {
    if (!progress.isCancelled()) {
      save(progress.cancelled());
      resume();
    }
  }

  private void abandon() {
    if (child != null) {
      takeEntries(child);
      child.kill();
    }
    finish(End.without(Phase.ABANDONED, "it was " + status()));
  }

  private WorkflowStatus status() {
    return Optional.ofNullable(child)
        .flatMap(present -> present.run.step)
        .filter(_ -> progress.phase() == Phase.RUNNING)
        .map(step -> WorkflowStatus.of(Phase.RUNNING, "the " + step))
        .orElse(progress.status());
  }

  // --- runs

  /// Continues a workflow whose run was cut off.
  private void recover() {
    Restarts restarts = progress.restarts().next(notebook.size());
    save(progress.with(restarts));
    if (restarts.delay().isZero()) {
      resume();
      return;
    }
    LOG.warn(
        "The workflow {} was cut off {} times without progress, and waits {} s. Check whether its next step ends the process",
        self,
        restarts.count(),
        restarts.delay().toSeconds());
    String detail = "the next run, after " + restarts.count() + " runs without progress";
    pause(new WorkflowStatus(Phase.WAITING, detail, Optional.of(now().plus(restarts.delay()))));
  }

  /// Lets the function go on, unless it runs. A stuck workflow stays so until it makes progress.
  private void resume() {
    if (!progress.isOpen() || (child != null && !child.isWaiting)) {
      return;
    }
    if (progress.phase() == Phase.WAITING) {
      save(progress.with(WorkflowStatus.of(Phase.RUNNING, "")));
    }
    ctx.cancelReminder(WAKE);
    ctx.journal().markWork(true);
    if (child == null) {
      child = new Child(ctx, self, progress, notebook.entries(), ++runs);
    } else {
      ctx.timers().cancel(WAKE);
    }
    child.go(progress);
  }

  private void pause(WorkflowStatus status) {
    save(progress.with(status));
    ctx.journal().markWork(false);
    status
        .until()
        .map(until -> Duration.between(now(), until))
        .ifPresent(
            left -> ctx.remind(WAKE, left.isNegative() ? Duration.ZERO : left, new Command.Wake()));
  }

  /// Handles the report of the runner, if there is one.
  private void look() {
    Child present = child;
    Report report = present == null ? null : present.run.takeReport().orElse(null);
    if (present == null || report == null) {
      return;
    }
    takeEntries(present);
    switch (report) {
      case Report.Stepped() -> present.go(progress);
      case Report.Waiting waiting -> await(present, waiting);
      case Report.Overdue(Pending pending) -> {
        present.kill();
        child = null;
        await(pending);
        if (present.hasNews(progress)) {
          resume();
        }
      }
      case Report.Stuck(String detail, String cause) -> {
        child = null;
        save(progress.with(Restarts.NONE));
        pause(new WorkflowStatus(Phase.STUCK, detail, Optional.of(now().plus(TRY_AGAIN))));
        count("stuck", cause);
      }
      case Report.Finished(End end) -> finish(end);
    }
  }

  private void takeEntries(Child from) {
    List<Entry> entries = from.run.takeEntries();
    entries.forEach(notebook::append);
    entries.forEach(this::watchIfStarted);
    if (!entries.isEmpty() && (progress.pending().isPresent() || progress.phase() == Phase.STUCK)) {
      save(progress.withPending(Optional.empty()).with(WorkflowStatus.of(Phase.RUNNING, "")));
    }
  }

  private void await(Child present, Report.Waiting waiting) {
    Pending pending = waiting.pending();
    if (!progress.pending().equals(Optional.of(pending))) {
      var parent = new Recipient.Parent(self.id(), pending.key());
      waiting.awaited().ifPresent(other -> other.actor().send(new Command.Watch(parent)));
    }
    await(pending);
    present.isWaiting = true;
    boolean isLong =
        pending.call().kind() != Call.Kind.RECEIVE
            && pending.until().filter(now().plus(SHORT_WAIT)::isBefore).isPresent();
    if (present.hasNews(progress)) {
      resume();
    } else if (isLong || notebook.size() <= SHORT_JOURNAL) {
      freeThread();
    } else {
      ctx.timers().start(WAKE, new Command.FreeThread(), SHORT_WAIT);
    }
  }

  private void await(Pending pending) {
    save(progress.withPending(Optional.of(pending)).with(Restarts.NONE));
    pause(pending.status());
  }

  private void freeThread() {
    if (child != null && child.isWaiting) {
      child.stop();
      child = null;
    }
  }

  // --- the end

  private void finish(End end) {
    child = null;
    save(progress.ended(end));
    ctx.journal().markWork(false);
    ctx.cancelReminder(WAKE);
    ctx.remind(EXPIRE, self.type().retention(), new Command.Expire());
    Inbox.unread(notebook.entries()).forEach(self::discard);
    askers.forEach(asker -> asker.reply(end));
    askers.clear();
    tellRecipients();
    count(end.status().phase().name().toLowerCase(Locale.ROOT), "none");
  }

  private void addRecipient(Recipient recipient) {
    if (progress.phase() == Phase.NOT_STARTED) {
      self.tell(recipient, progress.end());
    } else if (!progress.recipients().contains(recipient)) {
      save(
          progress.with(
              Stream.concat(progress.recipients().stream(), Stream.of(recipient)).toList()));
      tellRecipients();
    }
  }

  private void tellRecipients() {
    if (progress.isOpen() || progress.recipients().isEmpty()) {
      return;
    }
    List<Recipient> left = new ArrayList<>();
    for (Recipient recipient : progress.recipients()) {
      try {
        self.tell(recipient, progress.end());
      } catch (RuntimeException refused) {
        LOG.error(
            "The outcome of the workflow {} cannot be sent to {}, and is tried again each minute",
            self,
            PlainText.of(recipient.actor().toString()),
            refused);
        left.add(recipient);
        ctx.remind(TELL, TRY_AGAIN, new Command.TellAgain());
      }
    }
    save(progress.with(List.copyOf(left)));
  }

  private void expire() {
    if (progress.recipients().isEmpty()) {
      progress = Progress.NONE;
      ctx.deleteState();
      ctx.journal().label(Optional.empty());
      notebook.clear();
    } else {
      ctx.remind(EXPIRE, Duration.ofDays(1), new Command.Expire());
    }
  }

  private void save(Progress next) {
    if (!next.equals(progress)) {
      progress = next;
      ctx.save(next);
      ctx.journal().label(Optional.of(next.phase().name()));
    }
  }

  private void count(String event, String cause) {
    BehaviourContext.of(ctx).record(metrics -> metrics.workflow(self.type().name(), event, cause));
  }

  private Instant now() {
    return ctx.now();
  }
}
