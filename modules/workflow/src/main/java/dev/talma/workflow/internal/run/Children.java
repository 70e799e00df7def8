package dev.talma.workflow.internal.run;

import dev.talma.AskException;
import dev.talma.TalmaException;
import dev.talma.workflow.internal.model.Activity;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Command.Standing;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Recipient;
import dev.talma.workflow.internal.model.Report;
import java.time.Duration;
import java.time.Instant;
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
  private final RunContext context;

  Children(Calls calls) {
    this.calls = calls;
    this.context = calls.context;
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
        context.add(Entry.note(Encoded.TOO_LATE, child));
        return;
      }
      standing.children().stream().filter(seen::add).forEach(left::add);
    }
  }

  /// Returns when no cancelled child can still pass a pivot, and stores a note for each that has.
  /// If it has to wait, the run ends.
  void await(List<String> open) {
    context.flush();
    var parent = Optional.of(Recipient.Parent.ofPivot(calls.self.id()));
    for (String child : open) {
      if (!context.refusingChildren().contains(child)) {
        Optional<Standing> standing = ask(child, parent);
        if (standing.filter(Standing::isPastPivot).isPresent()) {
          context.add(Entry.note(Encoded.TOO_LATE, child));
        } else if (standing.map(Standing::isOpen).orElse(true)) {
          Optional<Instant> again =
              Optional.of(calls.after(ASK_AGAIN)).filter(_ -> standing.isEmpty());
          throw context.stopWith(new Report.AwaitsChild(new Activity.AwaitingChild(child, again)));
        }
      }
    }
  }

  /// {@return empty if the child does not answer now}
  private Optional<Standing> ask(String child, Optional<Recipient.Parent> parent) {
    context.requireRunning();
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
