package dev.talma.admin;

import dev.talma.spi.PlainText;

/// The parts of [dev.talma.durable.Intervention#by()]. That record can get no further component, so
/// one string has both the name and the reason.
///
/// @param reason the empty text if the operator has given none
public record Operator(String name, String reason) {
  private static final String BEFORE_REASON = "\nreason: ";

  public static Operator of(String by) {
    String[] parts = by.split(BEFORE_REASON, 2);
    return new Operator(parts[0], parts.length == 2 ? parts[1] : "");
  }

  public String by() {
    return reason.isBlank() ? name : name + BEFORE_REASON + reason.strip();
  }

  @Override
  public String toString() {
    return PlainText.of(reason.isEmpty() ? name : name + "; reason: " + reason);
  }
}
