package dev.talma.otp;

import dev.talma.ExitReason;
import dev.talma.TalmaException;
import java.util.Optional;

/// A server did not start: its `init` threw, took too long, or returned `stopInit` or `ignore`. A
/// supervisor does not start if one of its children does not start. The server and its children
/// have ended, and the name is free.
public final class StartFailedException extends TalmaException {
  private static final long serialVersionUID = 1L;

  private final transient ExitReason reason;

  /// Called by the runtime.
  ///
  /// @param message what happened
  /// @param reason see [#reason()]
  public StartFailedException(String message, ExitReason reason) {
    super(message);
    this.reason = reason;
    causeOf(reason).ifPresent(this::initCause);
  }

  /// {@return the exception behind an exit reason, if there is one} If a child does not start, its
  /// supervisor ends with the reason `shutdown`, and the detail of this reason is the exception of
  /// the child's start.
  static Optional<Throwable> causeOf(ExitReason reason) {
    return switch (reason) {
      case ExitReason.Crashed(Throwable cause) -> Optional.of(cause);
      case ExitReason.Shutdown(Optional<Object> detail)
          when detail.isPresent() && detail.get() instanceof StartFailedException cause ->
          Optional.of(cause);
      default -> Optional.empty();
    };
  }

  /// {@return why the server did not start; `normal` if `init` returned `ignore`}
  public ExitReason reason() {
    return reason;
  }
}
