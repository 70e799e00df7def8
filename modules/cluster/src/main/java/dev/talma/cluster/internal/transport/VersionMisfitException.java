package dev.talma.cluster.internal.transport;

import java.io.IOException;

/// Thrown if no session can be opened, because the two nodes have no version of the protocol in
/// common.
public final class VersionMisfitException extends IOException {
  private static final long serialVersionUID = 1;

  /// Creates the exception.
  ///
  /// @param message the versions of both nodes, and what to do
  public VersionMisfitException(String message) {
    super(message);
  }
}
