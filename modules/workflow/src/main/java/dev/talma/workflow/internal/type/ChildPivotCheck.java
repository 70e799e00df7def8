package dev.talma.workflow.internal.type;

import dev.talma.ActorRef;
import dev.talma.TalmaException;
import dev.talma.spi.PlainText;
import dev.talma.spi.TimeSource;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.internal.model.Command;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Gatherers;

/// Asks the open children of a workflow before a cancellation, so that its caller hears at once if
/// one of them is past its pivot. The children of a strict workflow reject no cancellation.
///
/// The check is bounded, because nothing is stored until it ends. For a campaign that waits for 1,000
/// children, it asks 50, and the function checks the rest. A function that is in a step would do so
/// too late, when the cancellation has already interrupted that step. So for a running workflow, the
/// check continues with further batches.
public final class ChildPivotCheck {
  private static final int MAX_ASKED = 50;

  /// The time for all questions of a batch together.
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private record Answer(String child, Command.Standing standing) {}

  private final Function<String, ActorRef<Command>> actors;
  private final TimeSource time;
  private final Deque<String> unasked = new ArrayDeque<>();
  private final Set<String> seen = new HashSet<>();
  private long batchBegin;

  private ChildPivotCheck(Function<String, ActorRef<Command>> actors, TimeSource time) {
    this.actors = actors;
    this.time = time;
  }

  /// {@return why a cancellation is too late, if an open child or grandchild is the reason}
  ///
  /// @param own the answer of the workflow itself
  /// @param phase asks the workflow for its phase
  /// @param actors finds the actor of a child
  public static Optional<String> refusal(
      String workflow,
      Command.Standing own,
      Supplier<Phase> phase,
      Function<String, ActorRef<Command>> actors,
      TimeSource time) {
    return new ChildPivotCheck(actors, time)
        .firstPastPivot(own.isEnding() ? List.of() : own.children(), phase)
        .map(
            child ->
                "The workflow %s was not cancelled: its child %s has passed a point of no return. Cancel it again when that child has ended. With WorkflowType.strict(), the program declares what each child means for a cancellation"
                    .formatted(workflow, PlainText.of(child)));
  }

  private Optional<String> firstPastPivot(List<String> children, Supplier<Phase> phase) {
    add(children);
    Optional<String> found = askBatch();
    while (found.isEmpty()
        && !unasked.isEmpty()
        && timeLeft().isPositive()
        && phase.get() == Phase.RUNNING) {
      found = askBatch();
    }
    return found;
  }

  private void add(List<String> children) {
    children.stream().filter(seen::add).forEach(unasked::add);
  }

  /// Asks the children together, then their children, and so on.
  private Optional<String> askBatch() {
    batchBegin = time.nanoTime();
    int asked = 0;
    while (asked < MAX_ASKED && !unasked.isEmpty()) {
      List<String> names = new ArrayList<>();
      for (; asked < MAX_ASKED && !unasked.isEmpty(); asked++) {
        names.add(unasked.remove());
      }
      for (Answer answer : askTogether(names)) {
        if (answer.standing.isOpen() && answer.standing.isPastPivot()) {
          return Optional.of(answer.child);
        }
        add(answer.standing.children());
      }
    }
    return Optional.empty();
  }

  private Duration timeLeft() {
    return TIMEOUT.minusNanos(time.nanoTime() - batchBegin);
  }

  /// Each question gets a virtual thread. If the caller is a durable actor, its own `askAsync` would
  /// be held back until its commit.
  private List<Answer> askTogether(List<String> children) {
    return children.stream()
        .gather(Gatherers.mapConcurrent(MAX_ASKED, this::ask))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<Answer> ask(String child) {
    Duration left = timeLeft();
    if (!left.isPositive()) {
      return Optional.empty();
    }
    try {
      var question = new Command.ShowPivot(Optional.empty());
      return Optional.of(new Answer(child, actors.apply(child).ask(question, left)));
    } catch (TalmaException | IllegalStateException | IllegalArgumentException _) {
      return Optional.empty(); // the function asks again before it gets the cancellation
    }
  }
}
