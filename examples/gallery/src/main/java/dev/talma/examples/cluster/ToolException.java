package dev.talma.examples.cluster;

/// Thrown when a tool cannot do its work. The message tells the user the reason, as a full
/// sentence.
class ToolException extends Exception {
  private static final long serialVersionUID = 1L;

  ToolException(String message) {
    super(message);
  }
}
