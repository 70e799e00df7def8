package dev.talma.cluster;

import dev.talma.AskException;

/// Thrown when no node may run a named actor: this node has not joined yet, there are fewer members
/// than [ClusterSettings#withMinMembers(int)] says, or no member has the actor's type and its role.
/// Nothing was sent.
public final class ClusterUnavailableException extends AskException {
  private static final long serialVersionUID = 1L;

  /// Called by the runtime.
  ///
  /// @param message what is missing
  public ClusterUnavailableException(String message) {
    super(message);
  }
}
