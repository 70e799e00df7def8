package dev.talma.durable;

import dev.talma.TalmaException;

/// Thrown if a store cannot be reached, or cannot carry out a call now. It is not known whether the
/// failed call has changed the stored data. The runtime repeats the call.
public class StoreException extends TalmaException {
  private static final long serialVersionUID = 1L;

  /// Creates an exception without a cause.
  ///
  /// @param message names the failed action and the store, and says what to do
  public StoreException(String message) {
    super(message);
  }

  /// Creates an exception with a cause.
  ///
  /// @param message names the failed action and the store, and says what to do
  /// @param cause the failure
  public StoreException(String message, Throwable cause) {
    super(message, cause);
  }
}
