package dev.talma.codec.format.exceptions;

/// Says why an exception cannot keep its class. The text is logged, so it contains no value of a field.
final class Misfit extends Exception {
  private static final long serialVersionUID = 1L;

  Misfit(String reason) {
    super(reason);
  }
}
