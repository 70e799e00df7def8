package dev.talma.examples.practical.wordcount;

/// Decides which characters belong to a word. The rule of `wc` changed in version 9.5 of the GNU
/// coreutils:
///
/// - up to version 9.4, a character that cannot be printed neither ends nor begins a word. So a
///   control character alone between two blanks does not count as a word;
/// - since version 9.5, every character that is not white space belongs to a word, as in POSIX.
///
/// For normal text, the old and the new rule give the same result. The results can differ only if a
/// file contains characters that cannot be printed, or bytes that are not valid UTF-8. The C
/// library decides which characters can be printed. This class regards the characters of Unicode 14
/// as printable, like the `wc` of Debian 12.
///
/// The old and the new rule define white space in the same way as the UTF-8 locales of GNU: the
/// blanks and line ends of ASCII, and the spaces of Unicode, including no-break spaces. (If
/// `POSIXLY_CORRECT` is set, `wc` does not regard no-break spaces as white space.)
final class Alphabet {
  /// The kind of white space, which ends a word.
  static final byte SPACE = 0;

  /// The kind of letters, marks on letters, and digits: they belong to a word both for `wc` and in
  /// the list of words.
  static final byte LETTER = 1;

  /// The kind of all other characters that belong to a word for `wc`, but not in the list of words.
  static final byte SYMBOL = 2;

  /// The kind of characters that neither begin nor end a word.
  static final byte NOTHING = 3;

  private final boolean everythingCounts;
  private final byte[] basicPlane = new byte[0x10000];

  private Alphabet(boolean everythingCounts) {
    this.everythingCounts = everythingCounts;
    for (int i = 0; i < basicPlane.length; i++) {
      basicPlane[i] = kindOf(i);
    }
  }

  /// {@return the rule of `wc` up to version 9.4 of the GNU coreutils}
  static Alphabet upTo94() {
    return new Alphabet(/* everythingCounts= */ false);
  }

  /// {@return the rule of `wc` since version 9.5 of the GNU coreutils}
  static Alphabet since95() {
    return new Alphabet(/* everythingCounts= */ true);
  }

  /// {@return the kind of a character, or of a byte that is [Utf8#INVALID]}
  byte kind(int codePoint) {
    return codePoint >= 0 && codePoint < basicPlane.length
        ? basicPlane[codePoint]
        : kindOf(codePoint);
  }

  private byte kindOf(int codePoint) {
    if (codePoint == Utf8.INVALID || NewCharacters.contain(codePoint)) {
      return notPrintable();
    }
    return switch (codePoint) {
      case '\t', '\n', 0x0B, '\f', '\r' -> SPACE;
      case 0x2060 -> SPACE; // the word joiner: GNU treats it as a no-break space
      default ->
          switch (Character.getType(codePoint)) {
            case Character.SPACE_SEPARATOR -> SPACE;
            case Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR ->
                everythingCounts ? SPACE : NOTHING; // space, but not printable
            case Character.CONTROL, Character.SURROGATE, Character.UNASSIGNED -> notPrintable();
            case Character.NON_SPACING_MARK,
                Character.COMBINING_SPACING_MARK,
                Character.ENCLOSING_MARK ->
                LETTER;
            default -> Character.isLetterOrDigit(codePoint) ? LETTER : SYMBOL;
          };
    };
  }

  private byte notPrintable() {
    return everythingCounts ? SYMBOL : NOTHING;
  }
}
