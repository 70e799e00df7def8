package dev.talma.workflow;

import dev.talma.Context;
import dev.talma.SystemClosedException;
import dev.talma.workflow.Call.Kind;
import dev.talma.workflow.Frontier.Next;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The part of a [Keeper] that runs the parallel steps. Each attempt is a [Run] of its own, so the
/// function needs no thread meanwhile. A replay of the function brings the code of the steps.
///
/// *Threading*: the keeper.
final class Branches {
  private static final String WAKE = "parallel";

  /// The first status is the one that callers see.
  private static final Comparator<WorkflowStatus> URGENCY =
      Comparator.<WorkflowStatus>comparingInt(
              it -> List.of(Phase.STUCK, Phase.RUNNING, Phase.WAITING).indexOf(it.phase()))
          .thenComparing(it -> it.until().orElse(Instant.MAX));

  private final Context<Command> ctx;
  private final WorkflowState state;
  private final Driver driver;

  /// The open steps, by their labels. The end of the keeper reads this map, also after a kill.
  private final Map<String, Branch> open = Collections.synchronizedMap(new LinkedHashMap<>());

  private final Map<Integer, Branch.Code> codes = new HashMap<>();
  private final Map<Call, Integer> occurrences = new HashMap<>();

  /// How many entries, and how many starts of parallel steps among them, this object has seen.
  private int seen;

  private int started;

  /// The steps in so many first entries may have begun elsewhere.
  private long inherited;

  private boolean hasAskedForCode;
  private Optional<Instant> alarm;

  Branches(Context<Command> ctx, WorkflowState state, Driver driver) {
    this.ctx = ctx;
    this.state = state;
    this.driver = driver;
    this.inherited = state.notebook.size();
    this.alarm = ctx.reminder(WAKE).map(Context.Reminder::due);
  }

  private List<Branch> all() {
    return List.copyOf(open.values());
  }

  void add(Map<Integer, Branch.Code> offered) {
    codes.putAll(offered);
  }

  /// Brings the steps, their status and their reminder up to date. Called after each message.
  void settle() {
    if (codes.isEmpty() && !state.hasBranches()) {
      return;
    }
    readJournal();
    boolean isHeld = isHeld();
    for (Branch each : all()) {
      Optional.ofNullable(each.child).ifPresent(child -> takeReport(each, child));
      if (each.until().filter(time -> !time.isAfter(ctx.now())).isPresent()) {
        each.wake(ctx.now());
      }
      if (each.child == null && each.isCancelled && each.finishing.isEmpty()) {
        end(each, List.of(each.cancelled(ctx.now())));
      } else if (each.child == null && each.pause.isEmpty() && !isHeld) {
        launch(each);
      }
    }
    save();
  }

  /// Whether a cancellation is on its way to the function, which may still catch it.
  private boolean isHeld() {
    return state.isCancelDue() || state.notebook.hasEnding();
  }

  /// {@return for each open step, the limit that it waits for}
  List<Optional<Permit.Wanted>> wanted() {
    return all().stream().map(it -> it.wanted.filter(_ -> it.isQueued())).toList();
  }

  void cancel() {
    all().forEach(each -> Optional.ofNullable(each.child).ifPresent(child -> child.run.cancel()));
  }

  /// Whether an attempt runs, or is due.
  boolean hasWork() {
    return all().stream().anyMatch(each -> each.pause.isEmpty());
  }

  private void readJournal() {
    for (List<Entry> entries = state.notebook.entries(); seen < entries.size(); seen++) {
      Entry entry = entries.get(seen);
      Call call = entry.call();
      Branch named = open.get(call.name());
      if (call.kind() == Kind.ASYNC) {
        open(entry, occurrences.merge(call, 1, Integer::sum));
      } else if (named != null && call.kind() == Kind.ENDED && !entry.isNote()) {
        open.remove(named.label);
      } else if (named != null && call.kind() == Kind.CANCEL) {
        named.isCancelled = true;
        if (entry.value().equals(Encoded.plain(true))) {
          Optional.ofNullable(named.child).ifPresent(child -> child.run.interrupt());
        }
      }
    }
    if (open.isEmpty()) {
      codes.keySet().removeIf(number -> number <= started);
    }
  }

  private void open(Entry start, int occurrence) {
    if (start.isAsync()) {
      String key = state.extras().lineage().key(state.progress().id(), start.call(), occurrence);
      Instant since =
          start.timing().map(it -> Instant.ofEpochMilli(it.begin())).orElseGet(ctx::now);
      var fresh =
          new Branch.Stored(
              Pending.of(new Call(Kind.STEP, start.call().name()), key, since, Optional.empty()),
              (seen < inherited || state.extras().lineage().effects().containsKey(key))
                  ? Next.BEGUN
                  : Next.NOT_BEGUN,
              Optional.empty(),
              Optional.empty(),
              Optional.empty());
      var branch = new Branch(++started, state.extras().branches().getOrDefault(key, fresh));
      open.put(branch.label, branch);
    }
  }

  private void launch(Branch branch) {
    Branch.Code code = codes.get(branch.number);
    if (code == null && !hasAskedForCode) {
      hasAskedForCode = true;
      driver.replay();
    }
    if (code == null || driver.runs.isDraining()) {
      return;
    }
    Progress own =
        Progress.of(state.progress().id(), state.progress().trace(), Phase.RUNNING)
            .withPending(Optional.of(branch.pending));
    var start = new Link.Start(state.self, own, state.extras(), List.of(), driver.runs);
    boolean isPastPivot = state.notebook.note(Encoded.PIVOT).isPresent();
    try {
      var child =
          new Child(
              ctx,
              state,
              driver.runs,
              branch.next,
              run -> code.runner(start, run, branch.label, isPastPivot));
      branch.child = child;
      child.run.hold(null);
      child.go(Cancels.NONE);
    } catch (SystemClosedException _) {
      // the mark stays for the next system
    }
  }

  private void takeReport(Branch branch, Child child) {
    Report report = child.run.takeReport().orElse(null);
    if (report == null) {
      return;
    }
    branch.child = null;
    branch.next = child.run.next();
    switch (report) {
      case Report.Waiting(Pending pending, boolean needsHelp, _) -> {
        child.stop();
        pause(branch, pending, needsHelp);
      }
      case Report.Stuck(_, _, Failure why) ->
          pause(
              branch,
              branch.pending.failed(
                  why,
                  branch.pending.attempts(),
                  Optional.of(ctx.now().plus(RetryRule.WHILE_STUCK))),
              true);
      case Report.Queued(Permit.Queue queue, WorkflowStatus status) -> {
        branch.pause = Optional.of(status).filter(_ -> !child.hasOffer);
        branch.wanted = Optional.of(queue.wanted()).filter(_ -> !child.hasOffer);
      }
      default -> throw new IllegalStateException("a parallel step has reported " + report);
    }
  }

  private void pause(Branch branch, Pending pending, boolean needsHelp) {
    branch.pending = pending;
    branch.pause = Optional.of(pending.status(needsHelp));
    if (needsHelp) {
      state.count("stuck", "step");
    }
  }

  /// @param result empty if the attempt has left none
  private void end(Branch branch, List<Entry> result) {
    if (!result.isEmpty()) {
      open.remove(branch.label);
      codes.remove(branch.number);
      result.forEach(driver::arrive);
      driver.dropCheckpoints(branch.pending.key()::equals);
    }
  }

  private void save() {
    List<Branch> all = all();
    Map<String, Branch.Stored> stored = new HashMap<>();
    all.forEach(each -> each.stored().ifPresent(it -> stored.put(each.pending.key(), it)));
    boolean run =
        all.stream()
            .anyMatch(each -> each.pause.isEmpty() && (each.child != null || driver.canReplay()));
    state.saveBranches(stored, all.stream().map(Branch::status).min(URGENCY), run);
    Optional<Instant> first =
        all.stream().flatMap(each -> each.until().stream()).min(Comparator.naturalOrder());
    if (!first.equals(alarm)) {
      alarm = first;
      first.ifPresentOrElse(
          due -> state.remind(WAKE, due, new Command.WakeBranches()),
          () -> ctx.cancelReminder(WAKE));
    }
  }

  // --- messages

  /// Called for the reminder.
  void woken() {
    alarm = Optional.empty();
  }

  void runEnded(long number) {
    for (Branch each : all()) {
      Child child = each.child;
      if (child != null && child.number == number) {
        takeReport(each, child);
        each.child = null;
        each.next = child.run.next();
        end(each, child.run.take().entries());
      }
    }
  }

  void stepEnded(Command.StepEnded ended) {
    for (Branch each : all()) {
      if (each.finishing.filter(it -> it.id().equals(ended.id())).isPresent()) {
        each.wake(ctx.now());
        end(each, ended.entries());
      }
    }
  }

  boolean needs(Command.NeedsPermit permit) {
    Branch branch = withKey(permit.ticket()).orElse(null);
    if (branch == null || permit.isOutdated(branch.wanted.map(Permit.Wanted::limit))) {
      return false;
    }
    Optional.ofNullable(branch.child).ifPresent(child -> child.hasOffer |= permit.isOffer());
    if (branch.isQueued()) {
      branch.wake(ctx.now());
    }
    return branch.child != null
        || branch.finishing.isPresent()
        || (branch.pause.isEmpty() && state.extras().bug().isEmpty() && !isHeld());
  }

  Optional<Branch> withKey(String key) {
    return all().stream().filter(it -> it.pending.key().equals(key)).findFirst();
  }

  void retryNow() {
    all().stream()
        .filter(it -> it.pause.isPresent() && it.finishing.isEmpty())
        .forEach(it -> it.wake(ctx.now()));
  }

  Optional<Pending> failing() {
    return all().stream()
        .filter(it -> it.pending.failure().isPresent())
        .min(Comparator.comparing(Branch::status, URGENCY))
        .map(it -> it.pending);
  }

  boolean hasRunningStep() {
    return all().stream().anyMatch(it -> it.child != null || it.finishing.isPresent());
  }

  // --- the end

  private static void cutOff(Branch branch) {
    Optional.ofNullable(branch.child).ifPresent(child -> child.run.cutOff());
  }

  void cutOff() {
    all().forEach(Branches::cutOff);
  }

  /// Called at the end of the workflow, and at its start with a new journal.
  void reset() {
    cutOff();
    open.clear();
    codes.clear();
    occurrences.clear();
    seen = 0;
    started = 0;
    inherited = state.notebook.size();
    if (state.hasBranches()) {
      save();
    }
  }

  /// Called when the keeper ends in order. The results of running steps follow the workflow.
  void leave() {
    if (codes.isEmpty() && !state.hasBranches()) {
      return;
    }
    readJournal();
    for (Branch each : all()) {
      Child child = each.child;
      if (child != null) {
        Run.Taken taken = child.leave(state.self.type().stopTimeout());
        takeReport(each, child);
        each.child = null;
        each.next = taken.next();
        end(each, taken.entries());
        each.finishing =
            taken.entries().isEmpty() ? driver.handOff(child, taken) : Optional.empty();
        each.finishing.ifPresent(_ -> each.pause = Optional.of(each.status()));
      }
    }
    save();
  }
}
