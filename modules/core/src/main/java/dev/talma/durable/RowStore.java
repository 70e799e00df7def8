package dev.talma.durable;

import dev.talma.ActorType;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The part of a [Store] that keeps [stored maps][StoredMap]. [Store#commit(List, List, List)]
/// writes them.
///
/// If an actor had a state when it last put a row, its rows expire with that state. They stay as
/// long as that actor keeps its epoch, and are gone for the next [Store#load]. A load rejects an
/// actor with rows in a map that its type does not declare. [Store#deleteEmpty] forgets no actor
/// with rows.
///
/// *Threading*: as for [Store], but a read may run during a commit of its actor.
public interface RowStore {
  /// The order of keys: by their code points, as the bytes of UTF-8 are sorted.
  Comparator<String> ORDER = RowStore::compare;

  /// {@return a translator whose states are the values of a map} It compares classes, and fails, as
  /// [Store#translator] does.
  ///
  /// @param owner the type of the actors
  /// @param rows the map
  /// @param references converts references to named actors into their type and name, and back
  Translator translator(ActorType<?> owner, Rows<?> rows, References references);

  /// {@return the JSON of each key, in the order of the argument; empty if there is no such row}
  ///
  /// @param keys at most 1,000 keys
  List<Optional<String>> get(List<Key> keys);

  /// {@return the first rows of a range of keys, in their [#ORDER]}
  ///
  /// @param first the lowest key of the range; its text may be empty
  /// @param end the first key after the range; empty for the end of the map
  /// @param limit the number of rows, unless the range has fewer
  List<Row> page(Key first, Optional<String> end, int limit);

  private static int compare(String one, String other) {
    int common = Math.min(one.length(), other.length());
    for (int i = 0; i < common; i++) {
      if (one.charAt(i) != other.charAt(i)) {
        return Integer.compare(one.codePointAt(i), other.codePointAt(i));
      }
    }
    return Integer.compare(one.length(), other.length());
  }

  /// The place of a row.
  ///
  /// @param actor the actor
  /// @param map the name of the map
  /// @param key the key
  record Key(ActorId actor, String map, String key) {}

  /// A row of an actor.
  ///
  /// @param map the name of the map
  /// @param key the key
  /// @param json the value
  record Row(String map, String key, String json) {}

  /// The change of one map of an actor.
  ///
  /// @param map the name of the map
  /// @param clears whether all its rows are deleted first
  /// @param put the new JSON, by key
  /// @param removed the keys to delete; `put` has none of them
  record Update(String map, boolean clears, Map<String, String> put, Set<String> removed) {}
}
