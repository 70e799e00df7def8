package dev.talma.workflow.internal.legacy;

import dev.talma.spi.PlainText;
import dev.talma.workflow.internal.model.Basis;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Lineage.Undone;
import dev.talma.workflow.internal.run.CallRecorder;
import dev.talma.workflow.internal.run.ChildWorkflowTracker.Child;
import dev.talma.workflow.internal.run.LegacyReader;
import dev.talma.workflow.internal.run.RegisteredUndo;
import dev.talma.workflow.internal.run.Rollback;
import dev.talma.workflow.internal.run.UndoRegistry;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// Puts questions to an operator before, between and after the undos of one rollback. A question that
/// belongs to no call has the place 0.
///
/// *Threading*: the runner.
final class RollbackQuestions implements LegacyReader.RollbackChecks {
  private static final String OTHER_RESULTS =
      "Its step stands from an earlier run, whose results differ from those of this run. So the undo could miss it, for example by another id. Take it back by hand, and skip this undo";
  private static final String ABOUT_CHILD =
      "A child, or a workflow that it has started, may have passed a point of no return. To keep the earlier steps, abandon the workflow. To run their undos, take back the work of that child by hand, also if it has failed, and skip this undo";
  private static final String REST =
      "A side effect may be left: of a child whose result nobody has received, or of a step that has had another flow.now() before a restart. Take it back by hand, and skip this undo";
  private static final String GAINED =
      "The code has gained this undo after an operator was asked to take back what was left, so it does not run. If its side effect is still left, take it back by hand. Then skip this undo";

  private final UndoChecks checks;
  private final CallRecorder calls;
  private final UndoRegistry undos;
  private final Rollback rollback;
  private final List<Child> children;
  private final Map<String, String> missed;
  private boolean hasAskedAboutChild;
  private boolean hasAskedAboutMissedSteps;
  private boolean hasAskedAboutRest;

  RollbackQuestions(UndoChecks checks, Rollback rollback) {
    this.checks = checks;
    this.calls = checks.calls;
    this.undos = checks.undos;
    this.rollback = rollback;
    this.children = calls.children.after(undos.lastPivot());
    this.missed = checks.missedSteps(); // before the rollback makes calls of its own
  }

  @Override
  public void forEach(List<RegisteredUndo> plan, Function<RegisteredUndo, Undone> run) {
    Set<Integer> withOtherResults = checks.differing(Basis::agreesButForTime);
    Set<Integer> withOtherTime = checks.differing(Basis::agreesWith);
    boolean hasOtherTime = false;
    repeatStoredQuestions(plan);
    // A missed workflow may have passed a pivot, so no undo runs before that is known.
    askAboutMissedSteps(missed.values().stream().anyMatch(Kind.START::begins));
    for (var left = new ArrayDeque<>(plan); !left.isEmpty(); ) {
      repeatStoredQuestions(plan);
      RegisteredUndo undo = rollback.takeNext(left);
      askAboutPivotOfChild(undo.place());
      askAboutRestartedChild(undo.place());
      if (hasAskedAboutRest || withOtherResults.contains(undo.place())) {
        String advice = hasAskedAboutRest ? GAINED : OTHER_RESULTS;
        Undone _ = run.apply(RegisteredUndo.manual(undo.name(), undo.place(), advice));
      } else {
        hasOtherTime |= run.apply(undo) != Undone.SKIPPED && withOtherTime.contains(undo.place());
      }
    }
    repeatStoredQuestions(plan);
    askAboutMissedSteps(!missed.isEmpty());
    boolean isInDoubt =
        hasOtherTime
            || children.stream()
                .anyMatch(
                    it -> checks.remains(it).hasOtherTime() && rollback.hasUndoneFrom(it.place()));
    if (calls.replay.shouldMakeCall(Call.UNDO_OF_REST, () -> isInDoubt && !hasAskedAboutRest)) {
      ask(Call.UNDO_OF_REST, REST);
    }
  }

  private void askAboutMissedSteps(boolean isNeeded) {
    if (calls.replay.shouldMakeCall(
        Call.UNDO_OF_EARLIER_RUN, () -> isNeeded && !hasAskedAboutMissedSteps)) {
      ask(UndoChecks.questionAbout(missed));
      hasAskedAboutMissedSteps = true;
    }
  }

  /// A question that an earlier run has asked at this place stays, whatever undos the code has now.
  private void repeatStoredQuestions(List<RegisteredUndo> plan) {
    while (true) {
      askAboutMissedSteps(false);
      Call stored = calls.replay.earlierCall().orElse(null);
      if (stored == null || plan.stream().anyMatch(it -> it.name().equals(stored.name()))) {
        return;
      } else if (stored.equals(Call.UNDO_OF_CHILDREN)) {
        ask(stored, ABOUT_CHILD);
        hasAskedAboutChild = true;
      } else if (stored.equals(Call.UNDO_OF_REST) || isAboutChild(stored)) {
        ask(stored, REST);
        hasAskedAboutRest |= stored.equals(Call.UNDO_OF_REST);
      } else {
        return;
      }
    }
  }

  private boolean isAboutChild(Call call) {
    return call.kind() == Kind.UNDO
        && calls.context.journal().stream()
            .anyMatch(it -> it.isStart() && it.call().name().equals(call.name()));
  }

  /// A workflow without the entry `STRICT` has started with the promise that the pivot of a child protects
  /// its undos. For example, an order has shipped in a child, and is cancelled. Its refund has to wait.
  private void askAboutPivotOfChild(int place) {
    if (!hasAskedAboutChild
        && !calls.context.has(Encoded.STRICT)
        && calls.replay.isAtNewPlace()
        && children.stream()
            .filter(it -> place <= lastProtectedBy(it))
            .anyMatch(checks::mayHavePivot)) {
      ask(Call.UNDO_OF_CHILDREN, ABOUT_CHILD);
      hasAskedAboutChild = true;
    }
  }

  /// {@return the place of the child's start, or of the wait that has got its end} A workflow that the child
  /// has left open also protects the `flow.undo` after that wait.
  private int lastProtectedBy(Child child) {
    return calls
        .children
        .seenAt(child)
        .map(wait -> checks.remains(child).running().isEmpty() ? wait : wait + 1)
        .orElse(child.place());
  }

  private void askAboutRestartedChild(int place) {
    children.stream()
        .filter(it -> !hasAskedAboutChild && it.place() <= place && calls.replay.isAtNewPlace())
        .filter(it -> checks.remains(it).isDoubtful() && !checks.remains(it).hasOtherTime())
        .findFirst()
        .ifPresent(it -> {
          ask(
              Call.UNDO_OF_CHILDREN,
              "Its child \"%s\" had other results after a restart, so an undo could miss its effects. Take them back by hand, and skip this undo"
                  .formatted(PlainText.of(it.workflow())));
          hasAskedAboutChild = true;
        });
  }

  private void ask(Call question, String advice) {
    ask(RegisteredUndo.manual(question.name(), 0, advice));
  }

  private void ask(RegisteredUndo question) {
    Undone _ = undos.perform(question);
    rollback.noteSkipped(question.name());
  }
}
