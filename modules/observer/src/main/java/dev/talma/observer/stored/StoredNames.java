package dev.talma.observer.stored;

import dev.talma.durable.StoreAdmin;
import java.util.List;
import java.util.Optional;

/// Finds stored actors by the beginning of their names, for the page and for the command line.
///
/// Such names are neighbours in the order of [StoreAdmin#actors], so a search reads one page of the primary
/// key, however many actors the store has.
public final class StoredNames {
  private StoredNames() {}

  /// {@return a page of the actors of a type whose names begin with a string}
  ///
  /// @param after the last name of the page before; the empty string for the first page
  public static List<StoreAdmin.Row> page(
      StoreAdmin store, String type, String prefix, String after, int limit) {
    String from = after.startsWith(prefix) ? after : justBefore(prefix);
    return store.actors(type, Optional.empty(), from, limit).stream()
        .filter(it -> it.actor().name().startsWith(prefix))
        .toList();
  }

  /// {@return a string that sorts directly before another one} For `user5`, it is `user4` and the last
  /// character of Unicode.
  private static String justBefore(String prefix) {
    int end = prefix.offsetByCodePoints(prefix.length(), -1);
    int last = prefix.codePointAt(end);
    int previous = last == Character.MAX_SURROGATE + 1 ? Character.MIN_SURROGATE - 1 : last - 1;
    return prefix.substring(0, end)
        + (previous < 1
            ? ""
            : Character.toString(previous) + Character.toString(Character.MAX_CODE_POINT));
  }
}
