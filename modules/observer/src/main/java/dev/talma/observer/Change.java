package dev.talma.observer;

import dev.talma.durable.ActorId;
import dev.talma.observer.stored.Remedy;
import dev.talma.observer.stored.WorkflowFilter;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A change of stored work that the page asks for. For long lists, it asks again and again.
sealed interface Change {
  record OneWorkflow(ActorId workflow, Remedy remedy) implements Change {}

  /// Restarts or forks a workflow.
  ///
  /// @param name the name of the fork
  /// @param step the empty text for a restart
  /// @param isPreview see [dev.talma.durable.Intervention#asPreview()]
  record Rerun(
      ActorId workflow,
      String name,
      String step,
      Set<String> undone,
      Set<String> standing,
      boolean isPreview)
      implements Change {}

  /// The page of `a6cd283a` sends this.
  record Fork(ActorId workflow, String name, String step) implements Change {}

  /// Changes the next page of the workflows that match.
  record Matches(WorkflowFilter filter, ActorId after, Remedy remedy) implements Change {}

  record RetryParked(String actorType, List<String> ids) implements Change {}

  record Bounds(String limit, Map<String, String> bounds) implements Change {}

  record SkipEvent(String projection, long position) implements Change {}
}
