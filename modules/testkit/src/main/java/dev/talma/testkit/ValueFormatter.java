package dev.talma.testkit;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/// Formats values for error messages.
final class ValueFormatter {
  private static final int MAX_LENGTH = 300;
  private static final int MAX_VALUES = 10;

  private ValueFormatter() {}

  /// {@return the value as text, cut after 300 characters}
  static String of(Object value) {
    String text;
    try {
      text = String.valueOf(value);
    } catch (RuntimeException e) {
      text = value.getClass().getName() + " (its toString threw " + e + ")";
    }
    return text.length() <= MAX_LENGTH
        ? text
        : text.substring(0, MAX_LENGTH) + "… (" + text.length() + " characters)";
  }

  /// {@return a line with a title and the first 10 values; an empty text if there are no values}
  static String line(String title, Collection<?> values) {
    if (values.isEmpty()) {
      return "";
    }
    String first =
        values.stream().limit(MAX_VALUES).map(ValueFormatter::of).collect(Collectors.joining(", "));
    String more =
        values.size() > MAX_VALUES ? " and " + (values.size() - MAX_VALUES) + " more" : "";
    return "\n  " + title + ": " + first + more;
  }

  /// {@return a hint if two unequal values have the same text; otherwise an empty text}
  static String sameTextHint(Object expected, Object got) {
    if (!of(expected).equals(of(got))) {
      return "";
    }
    return expected.getClass() == got.getClass()
        ? "\n  (both have the same text, but they are not equal: does "
            + expected.getClass().getName()
            + " have an equals method, and do all its fields?)"
        : "\n  (both have the same text, but they are of different classes: "
            + List.of(expected.getClass().getName(), got.getClass().getName())
            + ")";
  }
}
