package dev.talma.workflow.internal.run;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Tracks the child workflows of one execution of the function.
///
/// *Threading*: the runner.
public final class ChildWorkflowTracker {
  private final Replay replay;

  /// The children that are cancelled with their parent.
  private final List<Child> attached = new ArrayList<>();

  /// How many calls the function had made when a wait first showed the end of each child.
  private final Map<Child, Integer> seenAt = new HashMap<>();

  private List<Child> awaited = List.of();

  /// A workflow that `flow.child` has started.
  ///
  /// @param key the name of the entry with its end
  /// @param isDetached whether it continues if its parent fails or is cancelled, because it is
  ///   independent, or the point of no return
  public record Child(String workflow, String key, int place, boolean isDetached) {}

  ChildWorkflowTracker(Replay replay) {
    this.replay = replay;
  }

  /// Called after the start of a child.
  Child add(String workflow, String key, boolean isDetached) {
    var child = new Child(workflow, key, replay.made(), isDetached);
    if (!isDetached) {
      attached.add(child);
    }
    return child;
  }

  /// {@return the children after a place that are not detached}
  public List<Child> after(int place) {
    return attached.isEmpty()
        ? List.of()
        : attached.stream().filter(it -> it.place > place).toList();
  }

  void markSeen(Child child) {
    seenAt.putIfAbsent(child, replay.made());
  }

  void markSeen(String workflow) {
    attached.stream().filter(it -> it.workflow.equals(workflow)).forEach(this::markSeen);
  }

  public Optional<Integer> seenAt(Child child) {
    return Optional.ofNullable(seenAt.get(child));
  }

  void markAwaited(Stream<Child> children) {
    awaited = children.filter(it -> !it.isDetached && !seenAt.containsKey(it)).toList();
  }

  /// {@return the children of the wait that has begun last, until that wait has an outcome}
  public List<Child> awaited() {
    return awaited;
  }
}
