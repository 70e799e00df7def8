package dev.talma.workflow.internal.frozen;

import dev.talma.TalmaException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Command.Standing;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.End;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.ExecutionState;
import dev.talma.workflow.internal.model.Lineage;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.Recipient;
import dev.talma.workflow.internal.model.Remains;
import dev.talma.workflow.internal.model.RunReport;
import dev.talma.workflow.internal.run.CallRecorder;
import dev.talma.workflow.internal.run.ChildWorkflowTracker.Child;
import dev.talma.workflow.internal.run.RunContext;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds out whether a child has passed a pivot. A parent that is not strict asks its children at three
/// moments, and a strict parent after a restart or fork only at the last one:
///
/// - before its function gets a cancellation. If an open child is past its pivot, that
///   cancellation is too late. The question changes nothing, because the function may catch the cancellation.
/// - when a cancellation ends a wait for children. They may still have a result, as a running step
///   does.
/// - before its first undo. It then waits until each has ended or has passed its pivot.
///
/// *Threading*: the runner.
final class ChildPivots {
  private static final Duration ASK_AGAIN = Duration.ofSeconds(10);
  private static final Standing ENDED =
      new Standing(
          false,
          false,
          List.of(),
          false,
          false,
          Optional.empty(),
          Set.of(),
          Set.of(),
          List.of(),
          List.of(),
          Optional.empty());

  private final CallRecorder calls;
  private final RunContext context;
  private final Lineage lineage;

  ChildPivots(CallRecorder calls, Lineage lineage) {
    this.calls = calls;
    this.context = calls.context;
    this.lineage = lineage;
  }

  private List<Child> all() {
    return calls.children.after(0);
  }

  boolean isOpen(Child child) {
    return context.inbox().end(child.key()).isEmpty();
  }

  Remains remains(Child child) {
    return context.inbox().remains(child.key());
  }

  /// {@return the last place whose undo the pivot of a child protects} That is the child's start, or the
  /// wait that has got its end. A workflow that the child has left running also protects the
  /// `flow.undo` that follows the wait.
  private int reach(Child child) {
    return calls
        .children
        .seenAt(child)
        .map(wait -> remains(child).running().isEmpty() ? wait : wait + 1)
        .orElse(child.place());
  }

  /// {@return the children that have rejected the cancellation before the undos}
  List<String> rejecting() {
    return context.journal().stream()
        .dropWhile(it -> it.call().kind() != Call.Kind.THROW)
        .filter(it -> it.value().is(Encoded.TOO_LATE))
        .map(it -> it.call().name())
        .toList();
  }

  /// {@return the children of earlier runs that this run has not reached} A pivot protects them.
  private Stream<Child> missed() {
    Set<String> reached = all().stream().map(it -> it.workflow()).collect(Collectors.toSet());
    return lineage.past().filter(_ -> !calls.cancellationScope.isPastPivot()).stream()
        .flatMap(it -> it.children().stream())
        .filter(it -> !reached.contains(it))
        .sorted()
        .map(
            it ->
                new Child(
                    it,
                    Recipient.Parent.keyOfStart(calls.id, new Call(Kind.START, it), 1),
                    0,
                    false));
  }

  /// {@return see [Remains#running()]}
  List<String> running() {
    return all().stream()
        .flatMap(it -> isOpen(it) ? Stream.of(it.workflow()) : remains(it).running().stream())
        .distinct()
        .toList();
  }

  /// Stores the pivots of the workflows that ended children have left running. If such a pivot would
  /// protect an undo, its workflow is cancelled first. If that takes time, the run ends.
  private void lookBehindEnds(IntPredicate hasUndoUpTo) {
    for (Child child : all()) {
      if (!remains(child).hasPivot()
          && remains(child).running().stream()
              .anyMatch(it -> hasPivot(it, hasUndoUpTo.test(reach(child)), new HashSet<>()))) {
        context.add(Entry.note(Encoded.CHILD_PIVOT, child.key()));
      }
    }
  }

  private boolean hasPivot(String workflow, boolean cancels, Set<String> seen) {
    context.flush();
    Optional<Standing> answer = ask(workflow, cancels);
    if (answer.map(it -> cancels && it.isOpen() && !it.isPastPivot()).orElse(true)) {
      throw context.stopWith(
          new RunReport.AwaitsChild(pauseFor(workflow, answer), Optional.empty()));
    }
    Standing standing = answer.orElseThrow();
    List<String> below =
        standing.end().flatMap(End::remains).map(Remains::running).orElse(standing.children());
    return standing.hasPivot()
        || standing.isPastPivot()
        || below.stream().filter(seen::add).anyMatch(it -> hasPivot(it, cancels, seen));
  }

  /// Whether an earlier run of this workflow has started a workflow as its child.
  boolean isOwn(String workflow) {
    return ask(workflow, false).orElse(ENDED).parents().contains(calls.self.id().toString());
  }

  /// {@return an ended child whose pivot protects the undo at a place}
  Optional<Child> protecting(int place) {
    return all().stream()
        .filter(it -> !context.has(Encoded.STRICT) && place <= reach(it) && remains(it).hasPivot())
        .findFirst();
  }

  List<Child> openOrMissed() {
    return Stream.concat(all().stream().filter(this::isOpen), missed()).toList();
  }

  /// Stores a note if the pivot of a child rejects a cancellation.
  void lookForPivot(List<Child> open) {
    open.stream()
        .filter(this::isOrHasOpenPivot)
        .findFirst()
        .ifPresent(it -> rejects(it.workflow()));
  }

  /// Whether a child, or a descendant of it, is open and past its pivot.
  private boolean isOrHasOpenPivot(Child child) {
    Deque<String> left = new ArrayDeque<>(List.of(child.workflow()));
    Set<String> seen = new HashSet<>(left);
    while (!left.isEmpty()) {
      Standing standing = ask(left.remove(), false).orElse(ENDED);
      if (standing.isOpen() && standing.isPastPivot()) {
        return true;
      }
      standing.children().stream().filter(seen::add).forEach(left::add);
    }
    return false;
  }

  private void rejects(String workflow) {
    context.add(Entry.note(Encoded.TOO_LATE, workflow));
  }

  /// Cancels the children of a wait. Returns when one rejects that, or none can get a result any more.
  /// If it has to wait, the run ends.
  void awaitResults(List<Child> awaited, Pending wait) {
    Optional<ExecutionState.AwaitingChild> pause = Optional.empty();
    for (Child child : awaited) {
      Optional<Standing> standing = cancel(child);
      if (context.has(Encoded.TOO_LATE)) {
        return;
      }
      if (standing.map(it -> it.isOpen() && !it.isEnding()).orElse(true)
          && (pause.isEmpty() || standing.isEmpty())) {
        pause = Optional.of(pauseFor(child.workflow(), standing));
      }
    }
    if (pause.isPresent()) {
      throw context.stopWith(new RunReport.AwaitsChild(pause.get(), Optional.of(wait)));
    }
  }

  /// Returns when no cancelled child can still pass a pivot, and stores a note for each that has.
  /// If it has to wait, the run ends.
  ///
  /// @param pivot the children up to this place continue
  void awaitEnds(int pivot, IntPredicate hasUndoUpTo) {
    Set<Child> awaited = Set.copyOf(calls.children.awaited()); // these count as open
    Stream<Child> open =
        calls.children.after(pivot).stream()
            .filter(it -> calls.children.seenAt(it).isEmpty())
            .filter(it -> awaited.contains(it) || !context.inbox().hasEndedBeforeEnding(it.key()));
    List<Child> missed = missed().toList();
    for (Child child :
        Stream.concat(open, missed.stream())
            .sorted(Comparator.comparing(it -> !isOpen(it)))
            .toList()) {
      context.flush();
      if (!rejecting().contains(child.workflow())) {
        Optional<Standing> standing = cancel(child);
        if (standing.map(it -> it.isOpen() && !it.isPastPivot()).orElse(true)) {
          throw context.stopWith(
              new RunReport.AwaitsChild(pauseFor(child.workflow(), standing), Optional.empty()));
        }
        if (missed.contains(child)
            && remains(child).hasPivot()
            && !rejecting().contains(child.workflow())) {
          rejects(child.workflow());
        }
      }
    }
    lookBehindEnds(hasUndoUpTo);
  }

  private ExecutionState.AwaitingChild pauseFor(String child, Optional<Standing> standing) {
    return new ExecutionState.AwaitingChild(
        child, Optional.of(calls.after(ASK_AGAIN)).filter(_ -> standing.isEmpty()));
  }

  /// Cancels a child, and stores what it answers. The message with its end may come much later.
  private Optional<Standing> cancel(Child child) {
    Optional<Standing> standing = ask(child.workflow(), true);
    if (standing.filter(it -> it.isOpen() && it.isPastPivot()).isPresent()) {
      rejects(child.workflow());
    }
    if (standing.filter(it -> it.is(Phase.NOT_STARTED)).isPresent()) {
      context.exchange(new RunReport.Stepped(Optional.empty())); // brings an end that has just come
      boolean _ = takeEarlierEnd(child.key());
    } else if (isOpen(child)) {
      standing
          .flatMap(Standing::end)
          .ifPresent(
              end ->
                  end.entries(child.key(), child.workflow(), calls::failed)
                      .forEach(it -> context.add(it.at(calls.time.now()))));
    }
    return standing;
  }

  /// Gives this run the end of a deleted workflow. {@return false if no run has got that end}
  boolean takeEarlierEnd(String key) {
    if (context.inbox().end(key).isEmpty()) {
      context
          .inbox()
          .entriesOfEnd(Entry.nameOfEarlier(key))
          .forEach(it -> context.add(it.named(key)));
    }
    return context.inbox().end(key).isPresent();
  }

  /// {@return empty if the child does not answer now}
  private Optional<Standing> ask(String child, boolean cancels) {
    context.requireRunning();
    var parent = Optional.of(Recipient.Parent.ofPivot(calls.self.id())).filter(_ -> cancels);
    try {
      return Optional.of(calls.self.actorOf(child).ask(new Command.ShowPivot(parent)));
    } catch (TalmaException | IllegalStateException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
