package dev.talma.examples.cluster;

/// Thrown when the command line is wrong. The message says why.
final class UsageException extends ToolException {
  private static final long serialVersionUID = 1L;

  UsageException(String message) {
    super(message);
  }
}
