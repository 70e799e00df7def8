package dev.talma.codec;

/// Stands for an exception that was thrown on another node. A remote cause contains the class name,
/// the message, the stack trace, the causes and the suppressed exceptions of the original
/// exception. An exception of the application, a common exception of the JDK and a
/// [registered][Converters#registerException] one keep their classes instead.
public final class RemoteCause extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /// The class name of the original exception.
  private final String type;

  /// Called by the runtime.
  ///
  /// @param type the class name of the original exception
  /// @param message the message of the original exception; ignored if `hasMessage` is false
  /// @param hasMessage whether the original exception has a message
  /// @param frames the stack trace of the original exception
  public RemoteCause(String type, String message, boolean hasMessage, StackTraceElement[] frames) {
    super(hasMessage ? message : null);
    this.type = type;
    setStackTrace(frames);
  }

  /// {@return the class name of the original exception}
  public String type() {
    return type;
  }

  /// {@return the class name and the message of the original exception}
  @Override
  // A printed stack trace begins with the original class name, and the message is unchanged.
  @SuppressWarnings("OverrideThrowableToString")
  public String toString() {
    String message = getMessage();
    return message == null ? type : type + ": " + message;
  }
}
