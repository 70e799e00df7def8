package dev.talma.cluster;

import dev.talma.AskException;

/// Thrown when no node may run a named actor: there are fewer members than
/// [ClusterSettings#withMinMembers(int)] says, or no member has the role of the actor's type.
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
