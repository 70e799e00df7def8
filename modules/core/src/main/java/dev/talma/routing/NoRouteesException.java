package dev.talma.routing;

import dev.talma.TalmaException;

/// A [Router] crashes with this exception if all its routees have ended, and the last routee has
/// crashed or was killed. If the router restarts, it keeps its waiting messages. Otherwise the
/// waiting messages become dead letters. The cause is the exception of the last routee, if there is
/// one.
public final class NoRouteesException extends TalmaException {
  private static final long serialVersionUID = 1L;

  /// Called by the router.
  ///
  /// @param message what happened
  public NoRouteesException(String message) {
    super(message);
  }

  /// Called by the router.
  ///
  /// @param message what happened
  /// @param cause the exception of the last routee
  public NoRouteesException(String message, Throwable cause) {
    super(message, cause);
  }
}
