package dev.talma;

/// No reply came within the timeout. The actor may have handled the request. If the request still
/// waits in the mailbox, the actor will not handle it. A late reply is dropped and counted.
public final class AskTimeoutException extends AskException {
  private static final long serialVersionUID = 1L;

  /// See [#isOverload()].
  private final boolean isOverload;

  /// See [#isCutOff()].
  private final boolean isCutOff;

  /// Called by the runtime.
  ///
  /// @param message what happened
  public AskTimeoutException(String message) {
    this(message, false);
  }

  /// Called by the runtime.
  ///
  /// @param message what happened
  /// @param isOverload see [#isOverload()]
  public AskTimeoutException(String message, boolean isOverload) {
    this(message, isOverload, false);
  }

  /// Called by the runtime.
  ///
  /// @param message what happened
  /// @param isOverload see [#isOverload()]
  /// @param isCutOff see [#isCutOff()]
  public AskTimeoutException(String message, boolean isOverload, boolean isCutOff) {
    super(message);
    this.isOverload = isOverload;
    this.isCutOff = isCutOff;
  }

  /// {@return whether a `ctx.ask` has ended before its timeout, because the asker had to leave a
  /// closing node} The request may still be handled, so repeat only an idempotent request.
  public boolean isCutOff() {
    return isCutOff;
  }

  /// {@return whether the request has lost its time in a mailbox, while the actor has handled other
  /// messages} The actor works then, and a later try can succeed. Such a timeout costs stored work
  /// and the steps of workflows no attempt.
  public boolean isOverload() {
    return isOverload;
  }
}
