package dev.talma.workflow.internal.run;

import dev.talma.workflow.Workflow;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Lineage.Undone;
import dev.talma.workflow.internal.model.StepRules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Keeps the undos and pivots of one execution of the function, and runs a single undo. [UndoPlan]
/// decides which undos run.
///
/// *Threading*: the runner.
public final class UndoRegistry {
  private static final String LEFT_WORK =
      "This child has failed past its point of no return, or was abandoned, so nobody has undone its work. To continue, take that work back by hand, and skip this undo. To keep that work, abandon this workflow";
  private static final String SKIPPED_BEFORE =
      "An operator has skipped this undo before, and the workflow now runs its undos. If the side effect of its call is still there, take it back by hand. Then skip this undo";
  private static final String RELIED_ON =
      "This call has failed or was cancelled before the upgrade of Talma, and the function has continued. Its undo has not run, because the function may rely on the side effect, as on a charge that it has looked up. If so, skip this undo. Otherwise, take the side effect back by hand, and skip this undo";

  final CallsInUndo inUndo;
  final UndoResults results;
  private final WorkflowFacade flow;
  private final CallRecorder calls;
  private final Replay replay;

  /// In the order of their calls, also those before a pivot. A failed call leaves when it is compensated.
  private final List<RegisteredUndo> registered = new ArrayList<>();

  /// The steps that may still need an undo which the code no longer has, by their places.
  private final SortedMap<Integer, Call> lost = new TreeMap<>();

  private final Set<String> pivotNames = new HashSet<>();

  /// How many calls this execution had made when it passed its last pivot.
  private int passedPivot;

  UndoRegistry(WorkflowFacade flow, CallRecorder calls) {
    this.flow = flow;
    this.calls = calls;
    this.replay = calls.replay;
    this.inUndo = new CallsInUndo(calls);
    this.results = new UndoResults(replay);
  }

  // --- registering

  /// Called after each step, ask and start of a child, also a failed one. {@return its undo, if its options have one}
  Optional<RegisteredUndo> addCall(
      Call call, StepRules<?> options, CallOutcome callOutcome, Workflow.Undo<Encoded> code) {
    results.addCall(call, options);
    if (options.undo().isPresent()) {
      calls.context.tie(replay.made());
      return Optional.of(register(call, callOutcome, options, code));
    }
    if (options.undoneBy().isEmpty() && calls.context.isTied(replay.made())) {
      addLost(call, callOutcome);
    }
    return Optional.empty();
  }

  /// Registers a `flow.undo`.
  void addUntied(Call call, Workflow.Action code) {
    var _ =
        register(call, CallOutcome.Known.SUCCESS, RegisteredUndo.UNTIED, (key, _) -> code.run(key));
  }

  /// A deploy has removed the undo that the step had when it ran. The rollback must not pass it in silence.
  private void addLost(Call call, CallOutcome callOutcome) {
    String advice = adviceForLost(call) + ", or undo the step by hand, and skip this undo";
    RegisteredUndo undo =
        register(call, callOutcome, RegisteredUndo.UNTIED, RegisteredUndo.failingWith(advice));
    if (undo.place() > lastStoredPivot() && undo.isNeeded()) {
      lost.put(undo.place(), call);
    }
  }

  private RegisteredUndo register(
      Call call, CallOutcome callOutcome, StepRules<?> options, Workflow.Undo<Encoded> code) {
    var undo =
        new RegisteredUndo(
            call, replay.occurrences(call), replay.made(), callOutcome, options, code, false);
    registered.add(undo);
    results.namedUndoFinder.addUndo(call.name());
    return undo;
  }

  public List<RegisteredUndo> all() {
    return Collections.unmodifiableList(registered);
  }

  /// {@return the undos after the last pivot that this execution has passed}
  public Stream<RegisteredUndo> sincePivot() {
    return registered.stream().filter(it -> it.place() > passedPivot);
  }

  /// {@return the advice for the first step whose undo the code has lost}
  Optional<String> firstLost() {
    return lost.values().stream().findFirst().map(UndoRegistry::adviceForLost);
  }

  private static String adviceForLost(Call step) {
    return "The %s has had an undo, which the code no longer has. Restore the undo, or give the step StepOptions.neverUndone()"
        .formatted(step);
  }

  // --- pivots

  /// Passes a pivot. It is a note in the journal, and no call. So a program can add it to code that
  /// open workflows have passed.
  void pivot(String name) {
    boolean isNew = !pivotNames.contains(name) && !replay.hasPivot(name);
    if (isNew && replay.hasEnding()) {
      return; // code without this pivot has begun the rollback
    }
    pivotNames.add(name);
    // A loop passes one pivot many times, and stores it again only if it protects further calls.
    boolean protectsMore = !registered.isEmpty() && registered.getLast().place() > passedPivot;
    if (isNew || (protectsMore && replay.isAtEnd() && lastStoredPivot() < replay.made())) {
      calls.context.add(Entry.pivot(name, replay.made(), calls.time.now()));
    }
    passedPivot = replay.made();
    lost.clear();
    results.passPivot();
    calls.cancellationScope.passPivot();
  }

  /// {@return how many calls come before the last pivot} A stored pivot holds, even if new code has lost or moved it.
  public int lastPivot() {
    return Math.max(passedPivot, lastStoredPivot());
  }

  public int lastStoredPivot() {
    return replay.lastPivot(pivotNames);
  }

  // --- running

  /// Deals with the undo of a failed call, which the rollback then no longer has.
  ///
  /// @param mayBeReliedOn whether an operator has to decide. Talma does not learn whether the side effect has stayed,
  ///   so a later rollback asks again
  void compensate(RegisteredUndo undo, boolean mayBeReliedOn) {
    switch (UndoPlan.actionFor(undo.outcome())) {
      case RUN -> {
        Undone undone = mayBeReliedOn ? ask(undo, RELIED_ON) : perform(undo);
        if (mayBeReliedOn && undone == Undone.SKIPPED) {
          registered.replaceAll(it -> it.place() == undo.place() ? it.byHand(SKIPPED_BEFORE) : it);
          return;
        }
        results.addOfFailedCall(undo, undone);
      }
      case ASK_OPERATOR -> results.addOfFailedCall(undo, ask(undo, LEFT_WORK));
      case DROP -> {}
    }
    registered.removeIf(it -> it.place() == undo.place());
  }

  private Undone ask(RegisteredUndo undo, String advice) {
    return perform(RegisteredUndo.manual(undo.name(), undo.place(), advice));
  }

  /// Runs an undo of the rollback.
  Undone rollBack(RegisteredUndo undo) {
    Undone undone = perform(undo);
    results.add(undo, undone);
    lost.remove(undo.place());
    return undone;
  }

  /// Returns when an undo has succeeded, or an operator has skipped it. An undo never gives up: after
  /// its attempts, the workflow is stuck, and the later undos wait.
  public Undone perform(RegisteredUndo undo) {
    Call call = calls.call(Kind.UNDO, undo.name());
    return Undone.of(calls.resultOf(call, () -> attempts(call, undo).make()));
  }

  private AttemptExecutor<Encoded> attempts(Call call, RegisteredUndo undo) {
    Workflow.Step<Encoded> attempt =
        key -> {
          inUndo.beginAttempt();
          undo.code().run(key, undo.resultOfCall().or(() -> calls.reruns.resultFor(undo, replay)));
          return Encoded.NOTHING;
        };
    StepRules<?> step = undo.options();
    StepRules<Encoded> options = step.ofUndo(step.limit().filter(it -> !calls.context.holds(it)));
    var attempts =
        new AttemptExecutor<>(
            flow, call, undo.isManual() ? options.waitingForHelp() : options, attempt, it -> it);
    return undo.isTied() ? attempts.reversing(undo) : attempts;
  }
}
