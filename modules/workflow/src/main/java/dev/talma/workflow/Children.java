package dev.talma.workflow;

import dev.talma.AskException;
import dev.talma.TalmaException;
import dev.talma.workflow.Command.Standing;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Lets the pivot of an open child hold for its parent. The parent asks its children twice:
///
/// - before its function gets a cancellation. If a child has passed its pivot, the cancellation is
///   too late. The question changes nothing, because the function may catch the cancellation.
/// - before its first undo, when it has cancelled them. It then waits until each has ended or has
///   passed its pivot, because a running step may be the last one before a pivot.
///
/// *Threading*: the runner.
final class Children {
  private static final Duration ASK_AGAIN = Duration.ofSeconds(10);
  private static final Standing ENDED = new Standing(false, false, List.of());

  private final Calls calls;
  private final Link link;

  Children(Calls calls) {
    this.calls = calls;
    this.link = calls.link;
  }

  /// Stores a note if a child, or an open child of it, has passed its pivot. A child that does not
  /// answer is asked again before the undos.
  void lookForPivot(List<String> open) {
    Deque<String> left = new ArrayDeque<>(open);
    Set<String> seen = new HashSet<>(open);
    while (!left.isEmpty()) {
      String child = left.remove();
      Standing standing = ask(child, Optional.empty()).orElse(ENDED);
      if (standing.isPastPivot()) {
        link.add(Entry.note(Encoded.TOO_LATE, child));
        return;
      }
      standing.children().stream().filter(seen::add).forEach(left::add);
    }
  }

  /// Returns when no cancelled child can still pass a pivot, and stores a note for each that has.
  /// If it has to wait, the run ends.
  void await(List<String> open) {
    link.flush();
    var parent = Optional.of(Recipient.Parent.ofPivot(calls.self.id()));
    for (String child : open) {
      if (!link.refusingChildren().contains(child)) {
        Optional<Standing> standing = ask(child, parent);
        if (standing.filter(Standing::isPastPivot).isPresent()) {
          link.add(Entry.note(Encoded.TOO_LATE, child));
        } else if (standing.map(Standing::isOpen).orElse(true)) {
          throw link.awaitChild(
              child,
              new WorkflowStatus(
                  Phase.WAITING,
                  "the " + new Call(Call.Kind.CANCEL, child),
                  Optional.of(calls.after(ASK_AGAIN)).filter(_ -> standing.isEmpty())));
        }
      }
    }
  }

  /// {@return empty if the child does not answer now}
  private Optional<Standing> ask(String child, Optional<Recipient.Parent> parent) {
    link.requireRunning();
    try {
      return Optional.of(calls.self.actorOf(child).ask(new Command.ShowPivot(parent)));
    } catch (AskException failure) {
      // A node of `a6cd283a` does not know the question. The exception is the cluster's.
      boolean isOlder = failure.getClass().getSimpleName().equals("NotSendableException");
      return Optional.of(ENDED).filter(_ -> isOlder);
    } catch (TalmaException | IllegalStateException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
