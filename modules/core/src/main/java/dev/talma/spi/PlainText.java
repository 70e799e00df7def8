package dev.talma.spi;

import java.util.HexFormat;

/// Makes the text of a user safe for logs, exceptions and terminals. A name may be any string, but
/// it must not forge a line of the log, or send commands to a terminal.
public final class PlainText {
  private PlainText() {}

  /// {@return the text on one line} Line breaks, escape codes, other control characters and the
  /// marks that change the direction of writing become escapes as in Java, such as `\n`.
  ///
  /// @param text any string
  public static String of(String text) {
    int first = 0;
    while (first < text.length() && !isCommand(text.charAt(first))) {
      first++;
    }
    if (first == text.length()) {
      return text;
    }
    StringBuilder plain = new StringBuilder(text.length() + 16).append(text, 0, first);
    for (int i = first; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '\n') {
        plain.append("\\n");
      } else if (isCommand(c)) {
        plain.append('\\').append('u').append(HexFormat.of().toHexDigits(c));
      } else {
        plain.append(c);
      }
    }
    return plain.toString();
  }

  private static boolean isCommand(char c) {
    return Character.isISOControl(c)
        || (c >= 0x2028 && c <= 0x202E) // line and paragraph separators, embeddings, overrides
        || (c >= 0x2066 && c <= 0x2069); // isolates
  }
}
