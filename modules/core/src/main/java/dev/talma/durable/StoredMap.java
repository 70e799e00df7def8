package dev.talma.durable;

import java.util.Optional;
import java.util.SequencedMap;

/// A sorted map of one durable actor, with one row in the store for each entry. A change writes
/// only its own rows, and the map may be larger than the heap. [Rows] declares it.
///
/// Changes are stored in the same commit as the state, or not at all. A read sees all earlier
/// changes of the actor, and waits for the store unless these changes have the answer. The rows go
/// when the state is [deleted][dev.talma.Context#deleteState] or has expired.
///
/// *Keys* have 1 to 255 characters, without NUL and without half a surrogate pair. They are sorted
/// by their code points, so `"10"` comes before `"9"`.
///
/// *Values* follow the rules for states, and have up to 1 Mi characters of JSON. Only [#put] changes
/// a row, and it stores the value as it is at that call. A message that changes a value in place, after
/// it has read or put that value, has to put it again, or it fails with a [StateNotStoredException].
///
/// *Threading*: only the actor.
///
/// *Failure*: an illegal key, value or limit causes an [IllegalArgumentException], and changes
/// nothing. A row that the current classes cannot read causes an [UnreadableStateException]. During
/// an outage of the store, a read waits.
///
/// Programs do not implement this interface.
///
/// @param <V> the type of the values
public interface StoredMap<V> {

  /// {@return the value of a key; empty if there is none}
  ///
  /// @param key the key
  Optional<V> get(String key);

  /// Adds or replaces an entry, without reading the store.
  ///
  /// @param key the key
  /// @param value the value
  /// @throws IllegalStateException if the type has an [expiry][dev.talma.ActorType#withStateExpiry],
  ///   and the actor has no state with which the rows could expire
  void put(String key, V value);

  /// Removes an entry if there is one, without reading the store.
  ///
  /// @param key the key
  void remove(String key);

  /// Removes all entries, and reads at most one. For an empty map, this is no change.
  void clear();

  /// {@return a page of the entries, in the order of the keys} It cannot be modified. Only the last
  /// page is shorter than the limit.
  ///
  /// @param key the page begins after this key; the empty string for the first page
  /// @param limit the greatest number of entries; positive
  SequencedMap<String, V> after(String key, int limit);

  /// {@return as [#after], with only the keys that begin with a prefix}
  ///
  /// @param prefix the beginning of the keys
  /// @param after the page begins after this key; the empty string for the first page
  /// @param limit the greatest number of entries; positive
  SequencedMap<String, V> startingWith(String prefix, String after, int limit);
}
