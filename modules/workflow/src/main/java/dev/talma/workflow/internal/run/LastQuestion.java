package dev.talma.workflow.internal.run;

import dev.talma.spi.PlainText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// What an operator has to check after all undos of a workflow have run. None of these doubts holds
/// back a refund.
final class LastQuestion {
  private static final int MAX_NAMED = 10;

  private final List<String> doubts = new ArrayList<>();

  /// Adds an undo that has run after a restart. If the program has made an id from the time, the undo
  /// has missed the side effect of the earlier run.
  void addOtherTime(String undo) {
    doubts.add(undo + " has run with another flow.now() than its step had before the restart");
  }

  /// Adds the finished children whose results nobody has received, and names them in the status.
  ///
  /// For example, an order starts a payment, and is cancelled before it awaits that child. Only a
  /// child with undos of its own is known to have a side effect that a program takes back.
  ///
  /// @param hasFreeUndo whether the parent has a `flow.undo`, which may be meant for these children
  void addChildren(List<Children.Child> children, boolean hasFreeUndo, StringBuilder detail) {
    List<Children.Child> unclaimed =
        children.stream()
            .filter(it -> !it.isSeen && it.end().filter(end -> !end.isMark()).isPresent())
            .toList();
    List<Children.Child> withUndos =
        unclaimed.stream().filter(it -> it.remains().hasUndos()).toList();
    if (!unclaimed.isEmpty()) {
      detail.append("; ").append(words(unclaimed));
    }
    if (!withUndos.isEmpty() && !hasFreeUndo) {
      doubts.add(words(withUndos));
    }
  }

  private static String words(List<Children.Child> children) {
    return "nobody has received the result of its finished child "
        + children.stream()
            .limit(MAX_NAMED)
            .map(it -> "\"" + PlainText.of(it.workflow) + "\"")
            .collect(Collectors.joining(", "))
        + (children.size() > MAX_NAMED
            ? " and %d more".formatted(children.size() - MAX_NAMED)
            : "");
  }

  boolean isNeeded() {
    return !doubts.isEmpty();
  }

  String advice() {
    return "All undos have run, but %s. If a side effect is left, take it back by hand, and skip this undo. With WorkflowType.strict(), Talma need not ask"
        .formatted(doubts.isEmpty() ? "a side effect may be left" : String.join("; ", doubts));
  }
}
