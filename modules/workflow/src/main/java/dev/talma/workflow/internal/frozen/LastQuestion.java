package dev.talma.workflow.internal.frozen;

import dev.talma.spi.PlainText;
import dev.talma.workflow.internal.model.WorkflowInbox;
import dev.talma.workflow.internal.run.CallRecorder;
import dev.talma.workflow.internal.run.ChildWorkflowTracker.Child;
import dev.talma.workflow.internal.run.Rollback;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What an operator has to check after all undos of a workflow have run. None of these doubts holds
/// back a refund.
final class LastQuestion {
  private static final int MAX_NAMED = 10;

  private final List<String> doubts = new ArrayList<>();
  private final CallRecorder calls;

  LastQuestion(CallRecorder calls) {
    this.calls = calls;
  }

  /// Adds an undo that has run after a restart. If the program has made an id from the time, the undo
  /// has missed the side effect of the earlier run.
  void addOtherTime(String undo) {
    doubts.add(undo + " has run with another flow.now() than its step had before the restart");
  }

  /// Adds the finished children whose results nobody has received, and names them in the status.
  ///
  /// For example, an order starts a payment, and is cancelled before it awaits that child. Only a
  /// child with undos of its own is known to have a side effect that a program reverses.
  ///
  /// @param hasFreeUndo whether the parent has a `flow.undo`, which may be meant for these children
  void addChildren(List<Child> children, boolean hasFreeUndo, Rollback rollback) {
    WorkflowInbox inbox = calls.context.inbox();
    List<Child> unclaimed =
        children.stream()
            .filter(it -> calls.children.seenAt(it).isEmpty())
            .filter(it -> inbox.end(it.key()).filter(end -> !end.isMark()).isPresent())
            .toList();
    List<Child> withUndos =
        unclaimed.stream().filter(it -> inbox.remains(it.key()).hasUndos()).toList();
    if (!unclaimed.isEmpty()) {
      rollback.note(words(unclaimed));
    }
    if (!withUndos.isEmpty() && !hasFreeUndo) {
      doubts.add(words(withUndos));
    }
  }

  private static String words(List<Child> children) {
    return "nobody has received the result of its finished child "
        + firstNames(children.stream().map(Child::workflow))
        + (children.size() > MAX_NAMED
            ? " and %d more".formatted(children.size() - MAX_NAMED)
            : "");
  }

  static String firstNames(Stream<String> workflows) {
    return workflows
        .limit(MAX_NAMED)
        .map(it -> "\"" + PlainText.of(it) + "\"")
        .collect(Collectors.joining(", "));
  }

  boolean isNeeded() {
    return !doubts.isEmpty();
  }

  String advice() {
    return "All undos have run, but %s. If a side effect is left, take it back by hand, and skip this undo. With WorkflowType.strict(), Talma need not ask"
        .formatted(doubts.isEmpty() ? "a side effect may be left" : String.join("; ", doubts));
  }
}
