package dev.talma.workflow.internal.decide;

import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.internal.model.Branch;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Cancels;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.End;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.ExecutionState;
import dev.talma.workflow.internal.model.Failure;
import dev.talma.workflow.internal.model.Frontier.Next;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.Permit;
import dev.talma.workflow.internal.model.Progress;
import dev.talma.workflow.internal.model.RunReport;
import dev.talma.workflow.internal.model.RunUpdate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Stands for a runner. It follows a script of calls, and runs no code.
final class ModelRun implements RunUpdate.StepCode {
  static final String LIMIT = "bank";

  private final ModelWorld world;
  private final int slot;
  private final List<Entry> journal;
  private final List<Entry> entries = new ArrayList<>();
  private final Map<Integer, RunUpdate.StepCode> codes = new HashMap<>();
  private Optional<Pending> pending;
  private Optional<RunReport> report = Optional.empty();
  private Optional<Call> step = Optional.empty();
  private Next next;
  private Cancels cancels = Cancels.NONE;
  private boolean isAnnounced;

  boolean mayGo;

  /// Whether the runner has ended.
  boolean isOver;

  ModelRun(ModelWorld world, int slot, Progress state, List<Entry> journal, Next next) {
    this.world = world;
    this.slot = slot;
    this.journal = new ArrayList<>(journal);
    this.pending = state.pending();
    this.next = next;
    this.isAnnounced = !state.saysNotBegun(Entry.callsIn(journal));
    openSteps().forEach(number -> codes.put(number, this));
  }

  void go(MachineAction.Go go) {
    journal.addAll(go.arrivals());
    cancels = go.cancel();
    mayGo = true;
  }

  boolean hasReport() {
    return report.isPresent();
  }

  RunUpdate take() {
    var update =
        new RunUpdate(
            report,
            List.copyOf(entries),
            next,
            step,
            step,
            Optional.empty(),
            Map.copyOf(codes),
            List.of(),
            false);
    report = Optional.empty();
    entries.clear();
    codes.clear();
    return update;
  }

  /// {@return the result of the running step, for the next node}
  List<Entry> finishElsewhere() {
    succeed(step.orElseThrow());
    return List.copyOf(entries);
  }

  /// Makes one move.
  void work() {
    int place = (int) Entry.callsIn(journal);
    if (step.isPresent()) {
      endAttempt(step.get());
    } else if (slot != MachineEvent.FUNCTION) {
      beginAttempt(pending.orElseThrow().toCall());
    } else if (cancels.isCancelled() || place == world.script.size()) {
      End end = End.without(cancels.isCancelled() ? Phase.CANCELLED : Phase.DONE, "");
      endWith(new RunReport.Finished(end, Map.of(), Optional.empty()));
    } else if (world.script.get(place).kind() == Kind.ASYNC) {
      add(world.script.get(place));
      openSteps().forEach(it -> codes.put(it, this));
    } else {
      call(world.script.get(place));
    }
  }

  private void call(Call call) {
    Optional<Instant> inAMinute = Optional.of(world.now.plusSeconds(60));
    Pending wait =
        pending.orElseGet(() ->
            Pending.of(
                call, call.name(), world.now, inAMinute.filter(_ -> call.kind() == Kind.SLEEP)));
    boolean isOver =
        switch (call.kind()) {
          case SLEEP -> wait.isDue(world.now);
          case RECEIVE ->
              journal.stream().anyMatch(it -> it.call().kind() == Kind.MESSAGE && !it.isNote());
          case JOIN -> openSteps().isEmpty();
          case STEP -> wait.failure().isEmpty() || wait.isDue(world.now);
          default -> throw new IllegalArgumentException(call.toString());
        };
    if (call.kind() == Kind.STEP && (!entries.isEmpty() || !isAnnounced)) {
      isAnnounced = true;
      leave(new RunReport.Stepped(Optional.of(call)));
    } else if (!isOver) {
      pending = Optional.of(wait);
      leave(new RunReport.Waiting(wait, false));
    } else if (call.kind() == Kind.STEP) {
      pending = Optional.of(wait);
      beginAttempt(call);
    } else {
      add(call);
    }
  }

  private List<Integer> openSteps() {
    List<Call> starts = journal.stream().filter(Entry::isAsync).map(Entry::call).toList();
    return IntStream.rangeClosed(1, starts.size())
        .filter(i ->
            journal.stream()
                .noneMatch(
                    it -> it.call().name().equals(Branch.label(i, starts.get(i - 1).name()))))
        .boxed()
        .toList();
  }

  private void beginAttempt(Call call) {
    String ticket = pending.orElseThrow().key();
    if (!world.offers.remove(ticket) && world.hasFault(3)) {
      world.waitQueue.add(ticket);
      var queue = new Permit.Queue(ticket, new Permit.Wanted(LIMIT, 0));
      endWith(new RunReport.Queued(queue, new ExecutionState.AwaitingPermit(LIMIT, "the " + call)));
    } else {
      world.begins(slot, Entry.callsIn(journal));
      step = Optional.of(call);
      next = Next.BEGUN;
    }
  }

  private void endAttempt(Call call) {
    step = Optional.empty();
    if (world.hasFault(4)) {
      pending =
          pending.map(it ->
              it.failed(
                  Failure.of("no"), it.attempts() + 1, Optional.of(world.now.plusSeconds(5))));
      leave(new RunReport.Waiting(pending.orElseThrow(), world.hasFault(3)));
    } else if (world.hasFault(8)) {
      endWith(new RunReport.Stuck("a bug", "bug", Failure.of("a bug")));
    } else {
      succeed(call);
    }
  }

  private void succeed(Call call) {
    add(
        slot == MachineEvent.FUNCTION
            ? call
            : new Call(Kind.ENDED, Branch.label(slot, call.name())));
    isOver = slot != MachineEvent.FUNCTION;
  }

  private void add(Call call) {
    Entry entry = new Entry(call, Encoded.NOTHING).at(world.now);
    entries.add(entry);
    journal.add(entry);
    pending = Optional.empty();
    next = Next.NOT_BEGUN;
  }

  private void leave(RunReport last) {
    report = Optional.of(last);
    mayGo = false;
  }

  private void endWith(RunReport last) {
    leave(last);
    isOver = true;
  }
}
