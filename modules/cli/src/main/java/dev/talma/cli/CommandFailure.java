package dev.talma.cli;

/// Ends a command with a sentence for the operator, and with an exit code.
final class CommandFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  final int exitCode;

  private CommandFailure(String message, int exitCode) {
    super(message);
    this.exitCode = exitCode;
  }

  static CommandFailure failed(String message) {
    return new CommandFailure(message, 1);
  }

  static CommandFailure wrongUse(String message) {
    return new CommandFailure(message, 2);
  }

  static CommandFailure notFound(String message) {
    return new CommandFailure(message, 3);
  }
}
