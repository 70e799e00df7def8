package dev.talma.workflow.internal.frozen;

import dev.talma.spi.PlainText;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.internal.model.Basis;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Lineage.Undone;
import dev.talma.workflow.internal.run.CallRecorder;
import dev.talma.workflow.internal.run.ChildWorkflowTracker.Child;
import dev.talma.workflow.internal.run.NonStrictAndRerunHooks;
import dev.talma.workflow.internal.run.RegisteredUndo;
import dev.talma.workflow.internal.run.Replay;
import dev.talma.workflow.internal.run.Rollback;
import dev.talma.workflow.internal.run.UndoRegistry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Puts questions to an operator before, between and after the undos of one rollback. A question that
/// belongs to no call has the place 0.
///
/// *Threading*: the runner.
final class RollbackQuestions implements NonStrictAndRerunHooks.RollbackChecks {
  private static final String OTHER_RESULTS =
      "Its step stands from an earlier run, whose results differ from those of this run. So the undo could miss it, for example by another id. Take it back by hand, and skip this undo";

  private final UndoChecks checks;
  private final CallRecorder calls;
  private final UndoRegistry undos;
  private final ChildPivots children;
  private final Rollback rollback;
  private final Phase phase;
  private final int pivot;
  private final List<Child> undeclared;
  private final Map<String, String> missed;
  private boolean hasAskedAboutPivot;
  private boolean hasAskedAboutChild;

  RollbackQuestions(UndoChecks checks, Rollback rollback, Phase phase, List<Child> undeclared) {
    this.checks = checks;
    this.calls = checks.calls;
    this.undos = checks.undos;
    this.children = checks.children;
    this.rollback = rollback;
    this.phase = phase;
    this.pivot = undos.lastPivot();
    this.undeclared = new ArrayList<>(undeclared);
    this.missed = checks.missedSteps(); // before the rollback makes calls of its own
  }

  @Override
  public void afterCancellations() {
    boolean asksChildren = !calls.context.has(Encoded.STRICT) || checks.lineage.past().isPresent();
    if (asksChildren && calls.replay.isAtEnd() && !calls.context.isDry()) {
      children.awaitEnds(
          pivot, place -> undos.sincePivot().anyMatch(it -> it.place() <= place && it.isNeeded()));
    }
  }

  @Override
  public void forEach(List<RegisteredUndo> plan, Function<RegisteredUndo, Undone> run) {
    Deque<RegisteredUndo> all = withQuestions(plan);
    Set<Integer> withOtherResults = checks.differing(Basis::agreesButForTime);
    Set<Integer> withOtherTime = checks.differing(Basis::agreesWith);
    var last = new LastQuestion(calls);
    for (RegisteredUndo undo : all) {
      Call call = new Call(Kind.UNDO, undo.name());
      if (isQuestionOfRelease5(undo)) {
        if (!calls.replay.shouldMakeCall(call, () -> false)) {
          continue;
        }
        undeclared.removeIf(it -> it.place() == undo.place());
      } else if (!hasAskedAboutPivot && !undo.isManual() && !call.equals(Call.UNDO_OF_CHILDREN)) {
        askAboutEndedChildren(undo.place());
      }
      Undone undone =
          run.apply(
              withOtherResults.contains(undo.place())
                  ? RegisteredUndo.manual(undo.name(), undo.place(), OTHER_RESULTS)
                  : undo);
      if (undone != Undone.SKIPPED && withOtherTime.contains(undo.place())) {
        last.addOtherTime("the " + call);
      }
    }
    askLast(last);
  }

  /// See [UndoChecks#afterStart].
  private static boolean isQuestionOfRelease5(RegisteredUndo undo) {
    return undo.isManual() && undo.place() > 0;
  }

  private Deque<RegisteredUndo> withQuestions(List<RegisteredUndo> plan) {
    Deque<RegisteredUndo> all =
        Stream.concat(
                plan.stream(),
                undos.sincePivot().filter(it -> isQuestionOfRelease5(it) && it.place() > pivot))
            .sorted(Comparator.comparingInt(RegisteredUndo::place).reversed())
            .collect(Collectors.toCollection(ArrayDeque::new));
    if (missed.isEmpty()) {
      addRejections(all);
      return all;
    }
    RegisteredUndo question = UndoChecks.questionAbout(missed);
    Replay replay = calls.replay;
    boolean hasMissedStart = missed.values().stream().anyMatch(Kind.START::begins);
    if (!hasMissedStart
        && replay.shouldMakeCall(Call.UNDO_OF_EARLIER_RUN, this::hasChildPastPivot)) {
      // An operator may abandon the workflow at that child, so a second payment comes first.
      addRejections(all);
      all.addFirst(question);
    } else if (hasMissedStart
        && (replay.isAtEnd()
            || replay.isNext(Call.UNDO_OF_EARLIER_RUN)
            || replay.isNext(Call.UNDO_OF_CHILDREN))) {
      // The missed workflow may have passed a pivot, so no undo runs before that is known.
      all.addFirst(question);
      addRejections(all);
    } else {
      all.addLast(question);
      addRejections(all);
    }
    return all;
  }

  private boolean hasChildPastPivot() {
    return children.protecting(0).isPresent() || !children.rejecting().isEmpty();
  }

  /// Asks first about the open children that have rejected their cancellation. A failed workflow
  /// without undos leaves nothing to decide.
  private void addRejections(Deque<RegisteredUndo> all) {
    List<String> rejecting = children.rejecting();
    if (rejecting.isEmpty()) {
      return;
    }
    String fact =
        "its child %s has passed a point of no return, and was not cancelled"
            .formatted(LastQuestion.firstNames(rejecting.stream()));
    rollback.note(fact);
    if (phase == Phase.CANCELLED || all.stream().anyMatch(it -> !isQuestionOfRelease5(it))) {
      all.addFirst(
          RegisteredUndo.manual(
              Call.UNDO_OF_CHILDREN.name(),
              0,
              "Nothing is undone, because %s. To let the workflow continue, fork it. To run its undos nevertheless, skip this undo. With WorkflowType.strict(), the program declares what each child means, and Talma need not ask"
                  .formatted(fact)));
    }
    hasAskedAboutPivot = true;
  }

  /// Stops before an undo that an ended child makes unsafe.
  private void askAboutEndedChildren(int place) {
    Optional<String> advice =
        children
            .protecting(place)
            .map(
                it ->
                    "Its child \"%s\" has passed a point of no return, so the earlier undos do not run. To keep their steps, abandon the workflow. To run them nevertheless, skip this undo. With WorkflowType.strict(), the program declares what each child means, and Talma need not ask"
                        .formatted(PlainText.of(it.workflow())))
            .or(() -> adviceForRestartedChild(place));
    if (calls.replay.shouldMakeCall(Call.UNDO_OF_CHILDREN, advice::isPresent)) {
      ask(Call.UNDO_OF_CHILDREN, advice.orElse("Check its children, and skip this undo"));
      hasAskedAboutChild = true;
      hasAskedAboutPivot = children.protecting(place).isPresent();
    }
  }

  private Optional<String> adviceForRestartedChild(int place) {
    return calls.children.after(pivot).stream()
        .filter(it -> !hasAskedAboutChild && it.place() <= place)
        .filter(it -> children.remains(it).isDoubtful() && !children.remains(it).hasOtherTime())
        .findFirst()
        .map(
            it ->
                "Its child \"%s\" had other results after a restart, so an undo could miss its effects. Take them back by hand, and skip this undo"
                    .formatted(PlainText.of(it.workflow())));
  }

  private void askLast(LastQuestion last) {
    calls.children.after(pivot).stream()
        .filter(it -> children.remains(it).hasOtherTime() && rollback.hasUndoneFrom(it.place()))
        .forEach(it -> last.addOtherTime("the undo for the child " + PlainText.of(it.workflow())));
    last.addChildren(
        undeclared.stream().filter(it -> it.place() > pivot).toList(),
        undos.sincePivot().anyMatch(it -> it.call().kind() == Kind.ADD_UNDO),
        rollback);
    if (calls.replay.shouldMakeCall(Call.UNDO_OF_REST, last::isNeeded)) {
      ask(Call.UNDO_OF_REST, last.advice());
    }
  }

  private void ask(Call question, String advice) {
    Undone _ = undos.perform(RegisteredUndo.manual(question.name(), 0, advice));
    rollback.noteSkipped(question.name());
  }
}
