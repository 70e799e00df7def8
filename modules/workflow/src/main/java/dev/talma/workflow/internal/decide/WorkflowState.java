package dev.talma.workflow.internal.decide;

import dev.talma.Request;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.internal.model.Activity;
import dev.talma.workflow.internal.model.ActivityReader;
import dev.talma.workflow.internal.model.Branch;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Cancels;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Extras;
import dev.talma.workflow.internal.model.Frontier;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.Progress;
import dev.talma.workflow.internal.model.UndoNote;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/// What the store has of one workflow, as the decisions change it. It also collects the actions of
/// the present event, and adds one [Action.Save] if the state has changed.
final class WorkflowState {
  final Rules rules;
  final History history;

  private final Map<Reminder, Instant> reminders = new EnumMap<>(Reminder.class);
  private final List<Action> actions = new ArrayList<>();
  private Conditions conditions = new Conditions(Instant.EPOCH, false, false, Optional.empty());

  /// Its status is that of `activity`.
  private Progress progress;

  /// What the function alone is doing.
  private Activity activity;

  /// The state after the last event, with the status that callers see.
  private Progress stored;

  /// Where the open parallel steps stand; empty if there are none.
  private Optional<WorkflowStatus> parallel;

  // Either of these sets the mark "has work".
  private boolean functionRuns;
  private boolean stepRuns;

  /// The started workflows that have run again since their failure, as the present rerun has found.
  Set<String> mended = Set.of();

  private UndoNote undoNote;
  private boolean hasChanged;
  private boolean marksWork;
  private boolean isLeaving;

  WorkflowState(Rules rules, Progress stored, History history, Map<Reminder, Instant> reminders) {
    this.rules = rules;
    this.history = history;
    this.reminders.putAll(reminders);
    this.stored = stored;
    this.undoNote = UndoNote.in(stored.status());
    Progress plain = UndoNote.removeFrom(stored);
    this.progress = plain.ofFunction();
    this.activity = ActivityReader.of(plain);
    this.parallel = plain.parts().own().map(_ -> plain.status());
  }

  // --- the present event

  void begin(Conditions present) {
    conditions = present;
  }

  Conditions conditions() {
    return conditions;
  }

  Instant now() {
    return conditions.now();
  }

  /// Whether this actor begins no further run.
  boolean isDraining() {
    return isLeaving || conditions.isDraining();
  }

  void leave() {
    isLeaving = true;
  }

  void emit(Action action) {
    actions.add(action);
  }

  <T> void reply(Request<Command, T> request, T value) {
    emit(new Action.Reply<>(request, value));
  }

  /// {@return the actions of the event} The state comes first, because an action that waits for
  /// another actor ends the commit.
  List<Action> end() {
    if (marksWork) {
      actions.addFirst(new Action.MarkWork(functionRuns || stepRuns));
    }
    UndoNote before = undoNote;
    undoNote = history.pendingUndos(progress).map(UndoNote::of).orElse(before);
    Progress whole = hasChanged || !undoNote.equals(before) ? undoNote.addTo(whole()) : stored;
    if (!whole.equals(stored)) {
      stored = whole;
      actions.addFirst(new Action.Save(whole));
    }
    marksWork = false;
    hasChanged = false;
    List<Action> all = List.copyOf(actions);
    actions.clear();
    return all;
  }

  private Progress whole() {
    return shown()
        .map(it -> progress.with(it).with(extras().withOwn(Optional.of(progress.status()))))
        .orElse(progress);
  }

  /// {@return the status that callers see in place of the function's}
  private Optional<WorkflowStatus> shown() {
    return extras()
        .deadlock()
        .map(advice -> new Activity.Stuck(advice, Optional.empty()).status())
        .or(() -> parallel.map(this::combined));
  }

  private WorkflowStatus combined(WorkflowStatus steps) {
    boolean endsFirst =
        steps.phase() == Phase.WAITING
            && activity.until().filter(steps.until().orElse(Instant.MAX)::isAfter).isPresent();
    boolean isOwn =
        phase() != Phase.WAITING || endsFirst || activity instanceof Activity.BackingOff;
    return isOwn ? progress.status() : steps;
  }

  // --- the state

  Progress progress() {
    return progress;
  }

  Extras extras() {
    return progress.parts();
  }

  Activity activity() {
    return activity;
  }

  /// {@return the phase of the function alone}
  Phase phase() {
    return progress.phase();
  }

  boolean isOpen() {
    return progress.isOpen();
  }

  /// Whether the function has waited in a call of this kind, and that call has no result yet.
  boolean isAt(Kind kind) {
    return progress.pending().filter(it -> it.toCall().kind() == kind).isPresent();
  }

  boolean isAt(Call call) {
    return progress.pending().map(Pending::toCall).equals(Optional.of(call));
  }

  /// {@return the status that callers see, without the step that runs now}
  WorkflowStatus status() {
    return shown().orElse(progress.status());
  }

  UndoNote undoNote() {
    return undoNote;
  }

  /// {@return why the workflow has no result}
  String explainEnd() {
    return progress.end().explain(rules.name());
  }

  /// Changes anything but the status.
  void change(UnaryOperator<Progress> change) {
    progress = change.apply(progress);
    hasChanged = true;
  }

  void changeExtras(UnaryOperator<Extras> change) {
    change(it -> it.with(change.apply(it.parts())));
  }

  void become(Activity next) {
    activity = next;
    change(it -> it.with(next.status()));
    if (next.phase() != Phase.WAITING && extras().deadlock().isPresent()) {
      changeExtras(it -> it.withDeadlock(Optional.empty()));
    }
  }

  /// {@return what the store knows of the next call} Reads the journal.
  Frontier frontier() {
    return withFrontier().frontierAt(history.calls());
  }

  /// {@return the state of the function, also with a frontier that only the journal has}
  Progress withFrontier() {
    return progress.knowing(history.calls(), history.next());
  }

  /// Changes the state only if the journal does not imply the new frontier.
  void changeFrontier(UnaryOperator<Frontier> change) {
    Frontier before = frontier();
    Frontier after = change.apply(before);
    if (!after.equals(before)) {
      change(it -> it.with(after));
    }
  }

  Cancels cancels() {
    return progress.isCancelled()
        ? progress.cancels(history.has(Encoded.OVERDUE), history.calls())
        : Cancels.NONE;
  }

  /// Whether a cancellation is on its way to the function. None passes a pivot (law 4).
  boolean isCancelDue() {
    return progress.isCancelled()
        && !history.hasEnding()
        && !history.isPastPivot()
        && cancels().isDue(history.cancellations(), history.has(Encoded.RETURNED));
  }

  // --- parallel steps, and the mark "has work"

  boolean hasParallelSteps() {
    return parallel.isPresent();
  }

  /// @param status empty if no parallel step is open
  /// @param runs whether one of them runs, or is due
  void changeParallel(
      Map<String, Branch.Stored> steps, Optional<WorkflowStatus> status, boolean runs) {
    parallel = status;
    stepRuns = runs;
    marksWork = true;
    changeExtras(it -> it.withBranches(steps));
  }

  void markWork(boolean runs) {
    functionRuns = runs;
    marksWork = true;
  }

  // --- the journal and the reminders

  /// {@return the entry, with the time of this event unless it has one}
  Entry append(Entry given) {
    Entry entry = given.at(now());
    history.add(entry);
    emit(new Action.Append(entry));
    return entry;
  }

  void clearJournal() {
    history.clear();
    emit(new Action.ClearJournal());
  }

  Optional<Instant> reminder(Reminder reminder) {
    return Optional.ofNullable(reminders.get(reminder));
  }

  void remind(Reminder reminder, Instant due) {
    reminders.put(reminder, due);
    emit(new Action.Remind(reminder, due));
  }

  void cancel(Reminder reminder) {
    reminders.remove(reminder);
    emit(new Action.CancelReminder(reminder));
  }

  /// Called for the message of a reminder.
  void reminded(Reminder reminder) {
    reminders.remove(reminder);
  }

  void delete() {
    become(new Activity.NotStarted());
    change(_ -> Progress.NONE);
    clearJournal();
  }
}
