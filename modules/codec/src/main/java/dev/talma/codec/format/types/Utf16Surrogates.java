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
      if (Character.isSurrogate(text.charAt(i)) && !isInPair(text, i)) {
        return i;
      }
    }
    return -1;
  }

  private static boolean isInPair(String text, int index) {
    int high = Character.isHighSurrogate(text.charAt(index)) ? index : index - 1;
    return high >= 0 && Character.isSupplementaryCodePoint(text.codePointAt(high));
  }
}
