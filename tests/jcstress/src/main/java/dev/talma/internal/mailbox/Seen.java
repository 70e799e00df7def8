package dev.talma.internal.mailbox;

import org.jspecify.annotations.Nullable;

/// Formats the results of a stress test as text, so that `@Outcome` annotations can contain these
/// texts.
final class Seen {
  private Seen() {}

  /// {@return the messages of a linked list, in order, or `-` if it is empty}
  static String list(@Nullable Message first) {
    if (first == null) {
      return "-";
    }
    StringBuilder text = new StringBuilder();
    int left = 10; // a damaged list may contain a loop
    for (Message e = first; e != null && left > 0; e = e.next, left--) {
      text.append(text.isEmpty() ? "" : " ").append(e.text);
    }
    return text.toString();
  }

  /// {@return the first list, followed by the second one}
  static String both(String first, String second) {
    if (first.equals("-")) {
      return second;
    }
    return second.equals("-") ? first : first + " " + second;
  }

  static String sleep(boolean asleep) {
    return asleep ? "asleep" : "awake";
  }
}
