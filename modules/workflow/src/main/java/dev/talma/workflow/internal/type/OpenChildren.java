package dev.talma.workflow.internal.type;

import dev.talma.ActorRef;
import dev.talma.TalmaException;
import dev.talma.spi.PlainText;
import dev.talma.workflow.internal.model.Command;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Asks the open children of a workflow before a cancellation, so that its caller hears at once if
/// one of them is past its pivot. The children of a strict workflow reject no cancellation.
public final class OpenChildren {
  /// A silent child must not hold up the cancellation.
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private OpenChildren() {}

  /// {@return why a cancellation is too late, if an open child or grandchild is the reason}
  ///
  /// @param own the answer of the workflow itself
  /// @param actors finds the actor of a child
  public static Optional<String> refusal(
      String workflow, Command.Standing own, Function<String, ActorRef<Command>> actors) {
    Deque<String> left = new ArrayDeque<>(own.isEnding() ? List.of() : own.children());
    Set<String> seen = new HashSet<>(left);
    while (!left.isEmpty()) {
      String name = left.remove();
      Command.Standing child;
      try {
        child = actors.apply(name).ask(new Command.ShowPivot(Optional.empty()), TIMEOUT);
      } catch (TalmaException | IllegalStateException | IllegalArgumentException _) {
        return Optional.empty(); // the function asks again before it gets the cancellation
      }
      if (child.isOpen() && child.isPastPivot()) {
        return Optional.of(
            "The workflow %s was not cancelled: its child %s has passed a point of no return. Cancel it again when that child has ended. With WorkflowType.strict(), the program declares what each child means for a cancellation"
                .formatted(workflow, PlainText.of(name)));
      }
      child.children().stream().filter(seen::add).forEach(left::add);
    }
    return Optional.empty();
  }
}
