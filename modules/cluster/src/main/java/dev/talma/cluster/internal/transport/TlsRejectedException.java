package dev.talma.cluster.internal.transport;

import java.io.IOException;

/// Thrown if no session can be opened, because one node rejects the certificate of the other, or
/// because only one of them uses TLS. A further attempt cannot help, so an operator has to hear of it.
public final class TlsRejectedException extends IOException {
  private static final long serialVersionUID = 1;

  /// @param message the reason, and what to do
  TlsRejectedException(String message) {
    super(message);
  }
}
