package dev.talma.workflow.internal.decide;

import dev.talma.Done;
import dev.talma.Request;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.internal.model.Activity;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.Progress;
import dev.talma.workflow.internal.model.Recipient;
import dev.talma.workflow.internal.model.RunNews;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/// The decisions of one workflow's actor, from the load of its state on, as a state machine. The
/// same events always give the same actions, and this class runs none of them.
///
/// *Threading*: one event at a time.
public final class WorkflowMachine {
  private final WorkflowState state;
  private final FunctionScheduler function;
  private final ParallelScheduler parallel;
  private final Recipients recipients;
  private final Lifecycle lifecycle;
  private final Retention retention;
  private final Reports reports;
  private final Arrivals arrivals;
  private final Cancellations cancellations;
  private final Reruns reruns;
  private final Repairs repairs;
  private final NewStarts newStarts;
  private final PermitQuestions permits;

  /// Makes the machine for what the store has of a workflow.
  ///
  /// @param stored [Progress#NONE] if there is no state
  /// @param reminders when each stored reminder is due
  public WorkflowMachine(
      Rules rules, Progress stored, History history, Map<Reminder, Instant> reminders) {
    state = new WorkflowState(rules, stored, history, reminders);
    function = new FunctionScheduler(state);
    parallel = new ParallelScheduler(state, function);
    recipients = new Recipients(state);
    lifecycle = new Lifecycle(state, function, parallel, recipients);
    retention = new Retention(state);
    reports = new Reports(state, function, parallel, recipients, lifecycle);
    arrivals = new Arrivals(state, function, recipients);
    cancellations = new Cancellations(state, function, parallel, lifecycle);
    reruns = new Reruns(state, function, parallel, recipients, lifecycle);
    newStarts = new NewStarts(state);
    repairs = new Repairs(state, function, parallel, reports, lifecycle, reruns);
    permits = new PermitQuestions(state, function, parallel);
  }

  /// Whether a message has to come as an [Event.MayBegin].
  public static boolean mayBegin(Command message) {
    return message instanceof Command.Start
        || message instanceof Command.Launch
        || message instanceof Command.RestartNow
        || message instanceof Command.ForkAs
        || message instanceof Command.Rerun
        || message instanceof Command.StartOver
        || message instanceof Command.Forked;
  }

  /// Takes an event. {@return what has to be done now}
  public List<Action> on(Event event, Conditions conditions) {
    state.begin(conditions);
    switch (event) {
      case Event.Loaded() -> function.load();
      case Event.Received(Command message) -> received(message);
      case Event.MayBegin begin -> begin(begin);
      case Event.PermitAsked asked -> permits.asked(asked);
      case Event.MayRetry(String key) -> {
        function.mayRetry(key);
        parallel.mayRetry(key);
      }
      case Event.Reported(SortedMap<Integer, RunNews> news) -> news.forEach(this::reported);
      case Event.RunEnded(int slot, RunNews news) when slot == Event.FUNCTION ->
          reports.runEnded(news);
      case Event.RunEnded(int slot, RunNews news) -> parallel.ended(slot, news);
      case Event.Leaving leaving -> reports.leave(leaving);
      case Event.Room(boolean isGranted) -> function.room(isGranted);
      case Event.CutOff ended -> repairs.cutOff(ended);
      case Event.ForkReserved answer when answer.request() instanceof Command.StartOver request ->
          newStarts.reserved(request, answer);
      case Event.ForkReserved answer -> reruns.reserved(answer);
      case Event.Answered(Map<String, Command.Standing> answers, Optional<Event.MayBegin> rerun) ->
          rerun.ifPresentOrElse(
              it -> answered(it, answers), () -> retention.holdersAnswered(answers));
      case Event.NotStarted(int slot) -> notStarted(slot);
      case Event.NotTold(Recipient recipient) -> recipients.notTold(recipient);
    }
    if (!(event instanceof Event.Leaving)) {
      parallel.settle();
    }
    function.settle();
    return state.end();
  }

  /// {@return what an operator can do} This needs no event, so a tool can ask it of a stored workflow.
  public Options options() {
    boolean rests =
        state.status().phase() != WorkflowStatus.Phase.RUNNING
            || state.activity() instanceof Activity.Queued;
    return new Options(
        repairs.canRetry(),
        rests ? reruns.forkPoints() : List.of(),
        rests && reruns.canRestart(),
        newStarts.isPossible(),
        state.history.isStrict(),
        repairs.stuckUndo(),
        cancellations.canCancel(),
        cancellations.outcome());
  }

  private void answered(Event.MayBegin event, Map<String, Command.Standing> answers) {
    if (event.message() instanceof Command.StartOver request) {
      newStarts.answered(request, answers);
    } else {
      reruns.rerun(event, answers);
    }
  }

  /// {@return the open calls whose last attempt has failed}
  public List<Pending> failingCalls() {
    return state.isOpen() ? state.progress().failingCalls().toList() : List.of();
  }

  /// Whether the function has closed its inbox. This stays true after the workflow's end.
  public boolean hasClosedInbox() {
    return state.history.has(Encoded.CLOSED);
  }

  /// {@return the stored checkpoint of a step}
  public Optional<Encoded> checkpoint(String key) {
    return Optional.ofNullable(state.extras().checkpoints().get(key));
  }

  private void reported(int slot, RunNews news) {
    if (slot == Event.FUNCTION) {
      reports.reported(news);
    } else {
      parallel.ended(slot, news);
    }
  }

  /// The mark "has work" stays for the next system.
  private void notStarted(int slot) {
    state.leave();
    if (slot == Event.FUNCTION) {
      function.forgetRun();
    } else {
      parallel.notStarted(slot);
    }
  }

  private void begin(Event.MayBegin event) {
    retention.expireIfDue();
    switch (event.message()) {
      case Command.Start start -> state.reply(start, lifecycle.start(start, event));
      case Command.Launch launch -> lifecycle.launch(launch, event);
      case Command.Forked forked -> reruns.forked(forked, event.trace());
      case Command.StartOver request -> newStarts.asked(request, event);
      default -> reruns.rerun(event);
    }
  }

  private void received(Command message) {
    retention.expireIfDue();
    if (reruns.forwards(message)) {
      return;
    }
    switch (message) {
      // callers and operators
      case Command.Deliver deliver -> state.reply(deliver, arrivals.deliver(deliver));
      case Command.Cancel cancel -> answer(cancel, cancellations.byCaller());
      case Command.AwaitEnd await -> lifecycle.await(await);
      case Command.RetryNow retry -> state.reply(retry, repairs.retry());
      case Command.SkipUndo skip -> repairs.skipUndo(skip);
      case Command.Abandon abandon -> repairs.abandon(abandon);
      case Command.Show show -> state.reply(show, state.undoNote().addTo(function.status()));
      case Command.ShowCause show -> state.reply(show, cause());
      case Command.ShowValue show -> state.reply(show, arrivals.show(show));
      case Command.ShowCancellation show -> state.reply(show, cancellations.outcome());
      // other workflows
      case Command.Watch(Recipient parent, boolean isStored) when isStored ->
          retention.confirmedBy(parent);
      case Command.Watch(Recipient parent, _) -> recipients.add(parent);
      case Command.Ended ended -> arrivals.ended(ended);
      case Command.ShowPivot show -> {
        show.parent().ifPresent(_ -> cancellations.byWaitingParent());
        state.reply(show, recipients.standing(show.parent()));
      }
      case Command.ShowBlockers show -> state.reply(show, permits.blockers());
      case Command.Deadlock(Optional<String> advice) -> permits.deadlock(advice);
      case Command.Reserve reserve -> answer(reserve, reruns.reserve(reserve.origin()));
      case Command.Inherit(Entry entry) -> state.append(entry);
      // reminders
      case Command.Wake() -> reminded(Reminder.WAKE, function::wake);
      case Command.WakeBranches() -> state.reminded(Reminder.PARALLEL);
      case Command.Overdue() -> reminded(Reminder.DEADLINE, cancellations::byDeadline);
      case Command.TellAgain() -> reminded(Reminder.TELL, recipients::tell);
      case Command.Expire() -> reminded(Reminder.EXPIRE, retention::expire);
      // runs
      case Command.Admit admit -> admit(admit);

      case Command.FreeThread() -> function.freeThread();
      case Command.StoreValue value -> {
        arrivals.store(value);
        state.reply(value, Done.DONE);
      }
      case Command.StepRuns step -> state.reply(step, reports.runsElsewhere(step.id()));
      case Command.StepEnded ended -> {
        reports.endedElsewhere(ended);
        state.reply(ended, Done.DONE);
      }
      case Command.Start _,
          Command.Launch _,
          Command.RestartNow _,
          Command.ForkAs _,
          Command.Rerun _,
          Command.StartOver _,
          Command.Forked _,
          Command.NeedsPermit _,
          Command.Fetched _,
          Command.TakeReport _,
          Command.RunEnded _ ->
          throw new IllegalArgumentException(message + " has an event of its own");
    }
  }

  private void answer(Request<Command, Command.Answer> request, Optional<String> refusal) {
    state.reply(request, new Command.Answer(refusal));
  }

  private void reminded(Reminder reminder, Runnable decision) {
    state.reminded(reminder);
    decision.run();
  }

  private void admit(Command.Admit request) {
    if (function.isQueued() || state.phase() == Phase.STUCK) {
      function.resume();
    }
    state.reply(request, Done.DONE);
  }

  private Optional<Pending> cause() {
    return state.progress().pending().filter(it -> it.failure().isPresent()).or(parallel::failing);
  }
}
