package dev.talma.codec.format.types;

/// Finds single halves of surrogate pairs, which UTF-8 cannot represent.
public final class Utf16Surrogates {
  private Utf16Surrogates() {}

  public static boolean hasHalfPair(String text) {
    return halfPair(text, 0) >= 0;
  }

  /// {@return the index of the next half of a surrogate pair whose other half is missing; -1 if
  /// there is none}
  public static int halfPair(String text, int start) {
    for (int i = start; i < text.length(); i++) {
      char c = text.charAt(i);
      if (Character.isHighSurrogate(c)
          && i + 1 < text.length()
          && Character.isLowSurrogate(text.charAt(i + 1))) {
        i++;
      } else if (Character.isSurrogate(c)) {
        return i;
      }
    }
    return -1;
  }
}
