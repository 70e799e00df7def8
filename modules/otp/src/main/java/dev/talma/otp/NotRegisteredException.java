package dev.talma.otp;

import dev.talma.TalmaException;

/// A call to a registry had no effect: the actor to register has ended, the registry does not run,
/// or there is no value to change. Nothing was changed.
public final class NotRegisteredException extends TalmaException {
  private static final long serialVersionUID = 1L;

  NotRegisteredException(String message) {
    super(message);
  }
}
