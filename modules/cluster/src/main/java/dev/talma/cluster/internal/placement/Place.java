package dev.talma.cluster.internal.placement;

import dev.talma.cluster.NodeId;
import org.jspecify.annotations.Nullable;

/// Where a named actor lives, as this node sees it.
public sealed interface Place {

  /// The actor may run on this node.
  record Here() implements Place {}

  /// The actor belongs to this node, but must not run yet. Its messages have to wait.
  record Later() implements Place {}

  /// The actor belongs to another node.
  ///
  /// @param owner the other node
  /// @param step the step in which this node hands over the actor; null if this node does not hand
  ///   it over
  record There(NodeId owner, @Nullable Step step) implements Place {}

  /// This node follows no view yet, so it does not know the owner.
  record Unknown() implements Place {}

  /// No node can run the actor now.
  ///
  /// @param why the reason in words
  record Nowhere(String why) implements Place {}

  /// The actor may run on this node.
  Place HERE = new Here();

  /// The actor belongs to this node, but must not run yet.
  Place LATER = new Later();

  /// This node does not know the owner yet.
  Place UNKNOWN = new Unknown();
}
