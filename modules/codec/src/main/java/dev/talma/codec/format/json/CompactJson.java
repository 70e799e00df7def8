package dev.talma.codec.format.json;

import java.util.Arrays;

/// Recognizes the texts that [JsonText] would write again exactly as they are, so that the text of a bean
/// needs no parser and no tree on its way into the store.
///
/// The program's mapper may indent, escape more characters, write a raw value that is no JSON, or write a
/// name twice. Such a text is not compact. The parser then normalizes or rejects it.
final class CompactJson {
  /// Leaves room for the levels around the text.
  private static final int MAX_DEPTH = 200;

  private static final int NO = -1;

  private final String text;

  /// The hashes of the names in the open objects.
  private long[] names = new long[32];

  private int nameCount;

  private CompactJson(String text) {
    this.text = text;
  }

  /// {@return true only if parsing and writing a text would give that text}
  static boolean test(String text) {
    return new CompactJson(text).value(0, 0) == text.length();
  }

  // Each of the following methods returns the index after its part, or NO.

  private int value(int start, int depth) {
    return switch (at(start)) {
      case '"' -> string(start);
      case '{' -> depth < MAX_DEPTH ? object(start, depth + 1) : NO;
      case '[' -> depth < MAX_DEPTH ? array(start, depth + 1) : NO;
      case 't' -> word(start, "true");
      case 'f' -> word(start, "false");
      case 'n' -> word(start, "null");
      default -> number(start);
    };
  }

  private int object(int start, int depth) {
    if (at(start + 1) == '}') {
      return start + 2;
    }
    int first = nameCount;
    int end = start;
    do {
      int colon = name(end + 1);
      end = at(colon) == ':' ? value(colon + 1, depth) : NO;
    } while (at(end) == ',');
    return at(end) == '}' && removeDistinctNames(first) ? end + 1 : NO;
  }

  private int name(int start) {
    int end = at(start) == '"' ? string(start) : NO;
    long hash = 0;
    for (int i = start; i < end; i++) {
      hash = 1_000_003 * hash + text.charAt(i);
    }
    if (nameCount == names.length) {
      names = Arrays.copyOf(names, 2 * nameCount);
    }
    names[nameCount++] = hash;
    return end;
  }

  private boolean removeDistinctNames(int first) {
    Arrays.sort(names, first, nameCount);
    for (int i = first + 1; i < nameCount; i++) {
      if (names[i] == names[i - 1]) {
        return false;
      }
    }
    nameCount = first;
    return true;
  }

  private int array(int start, int depth) {
    if (at(start + 1) == ']') {
      return start + 2;
    }
    int end = start;
    do {
      end = value(end + 1, depth);
    } while (at(end) == ',');
    return at(end) == ']' ? end + 1 : NO;
  }

  private int string(int start) {
    for (int i = start + 1; i < text.length(); i++) {
      char next = text.charAt(i);
      if (next == '"') {
        return i + 1;
      } else if (next < ' ' || (next == '\\' && "\"\\bfnrt".indexOf(at(++i)) < 0)) {
        return NO;
      }
    }
    return NO;
  }

  private int word(int start, String word) {
    return text.startsWith(word, start) ? start + word.length() : NO;
  }

  private int number(int start) {
    int end = at(start) == '-' ? start + 1 : start;
    end = at(end) == '0' ? end + 1 : digits(end);
    if (at(end) == '.') {
      end = digits(end + 1);
    }
    if (at(end) == 'e' || at(end) == 'E') {
      end = digits(at(end + 1) == '+' || at(end + 1) == '-' ? end + 2 : end + 1);
    }
    return end - start <= JsonText.MAX_DIGITS ? end : NO;
  }

  private int digits(int start) {
    int end = start;
    while (at(end) >= '0' && at(end) <= '9') {
      end++;
    }
    return end > start ? end : NO;
  }

  /// {@return zero outside of the text, and so for [#NO]}
  private char at(int index) {
    return index >= 0 && index < text.length() ? text.charAt(index) : 0;
  }
}
