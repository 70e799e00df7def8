package dev.talma.codec.format.types;

/// Says which part of a value would not come back from Jackson's text, and what to write.
final class LossyBeanException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  LossyBeanException(String message) {
    super(message);
  }

  /// Most of these exceptions only end a comparison. The others become the cause of one with a trace.
  @Override
  public synchronized Throwable fillInStackTrace() {
    return this;
  }
}
