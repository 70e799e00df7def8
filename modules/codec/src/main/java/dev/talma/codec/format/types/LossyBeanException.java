package dev.talma.codec.format.types;

/// Says which part of a value would not come back from Jackson's text, and what to write.
final class LossyBeanException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  LossyBeanException(String message) {
    super(message);
  }
}
