package dev.talma.codec.format.exceptions;

/// Says why an exception cannot keep its class. The text is logged, so it contains no value of a field.
final class Misfit extends Exception {
  private static final long serialVersionUID = 1L;

  static final String USUAL_ADVICE =
      "Make only those fields transient that neither the asker nor the text of the exception needs";

  final String advice;

  Misfit(String reason) {
    this(reason, USUAL_ADVICE);
  }

  Misfit(String reason, String advice) {
    super(reason);
    this.advice = advice;
  }
}
