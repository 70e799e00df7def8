package dev.talma.plumbing;

/// Finds single halves of surrogate pairs, which UTF-8 cannot represent.
public final class Utf16Surrogates {
  private Utf16Surrogates() {}

  /// {@return whether a string has a half of a surrogate pair whose other half is missing}
  public static boolean hasHalfPair(String text) {
    return halfPair(text, 0) >= 0;
  }

  /// {@return the index of the next half of a surrogate pair whose other half is missing; -1 if
  /// there is none}
  public static int halfPair(String text, int start) {
    for (int i = start; i < text.length(); i++) {
      if (isHalf(text, i)) {
        return i;
      }
    }
    return -1;
  }

  /// {@return whether a character is half of a surrogate pair whose other half is missing}
  public static boolean isHalf(String text, int index) {
    char c = text.charAt(index);
    if (!Character.isSurrogate(c)) {
      return false;
    }
    int high = Character.isHighSurrogate(c) ? index : index - 1;
    return high < 0 || !Character.isSupplementaryCodePoint(text.codePointAt(high));
  }
}
