package dev.talma.durable;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The part of a [Store] that lists actors, and keeps their [indexes][Index].
///
/// The keys of an actor in an index are *current* if its latest owner has written them, or if they
/// were [repaired][#repair] and the actor's row has not changed since. So a store recognizes the
/// changes of a process that does not know the index.
///
/// *Threading and failure*: as for [Store], but any thread may call each method.
public interface IndexStore {
  /// {@return a page of the names of the actors that have a state, sorted}
  ///
  /// @param type the name of the actors' type
  /// @param after the page begins after this name
  /// @param limit the greatest number of names
  /// @param now the current time, for the expiry of states
  List<String> names(String type, String after, int limit, Instant now);

  /// {@return as [#names], only the actors with a key}
  ///
  /// @param type the name of the actors' type
  /// @param index the name of the index
  /// @param key the key
  /// @param after the page begins after this name
  /// @param limit the greatest number of names
  /// @param now the current time, for the expiry of states
  List<String> find(String type, String index, String key, String after, int limit, Instant now);

  /// {@return the states whose keys are not current, among the next actors of a type}
  ///
  /// @param type the name of the actors' type
  /// @param index the name of the index
  /// @param after the scan begins after this name
  Scan scan(String type, String index, String after);

  /// Replaces the keys of actors, unless their states have changed since they were read. A store
  /// may also give the keys to a changed actor that has never had any; they are not current then.
  ///
  /// @param index the name of the index
  /// @param keys the keys of each state; a key has up to 256 characters
  /// @return false if an actor may still lack its keys
  boolean repair(String index, Map<Stale, Set<String>> keys);

  /// {@return the next states of a type with their stored keys, sorted by name; none at the end}
  /// The runtime compares them, to find states that were edited by hand. None by default.
  ///
  /// @param type the name of the actors' type
  /// @param after the page begins after this name
  default List<Indexed> indexed(String type, String after) {
    return List.of();
  }

  /// {@return whether [#markFilled] was called for an index}
  ///
  /// @param type the name of the actors' type
  /// @param index the name of the index
  boolean isFilled(String type, String index);

  /// {@return whether a process without an index may have changed states since [#markFilled]} Only
  /// then does the runtime [#scan] all states of a filled index. True by default.
  ///
  /// @param type the name of the actors' type
  /// @param index the name of the index
  default boolean needsScan(String type, String index) {
    return true;
  }

  /// Remembers that all states of a type have received their keys once.
  ///
  /// @param type the name of the actors' type
  /// @param index the name of the index
  void markFilled(String type, String index);

  /// The result of one scan through a range of the names of a type.
  ///
  /// @param stale the states whose keys are not current
  /// @param last the name after which the next scan begins; empty at the end
  record Scan(List<Stale> stale, Optional<String> last) {}

  /// A state whose keys are not current.
  ///
  /// @param actor the actor
  /// @param epoch the epoch of its row
  /// @param revision the revision of its row
  /// @param state the state, as text
  record Stale(ActorId actor, long epoch, long revision, String state) {}

  /// A state with its stored keys.
  ///
  /// @param state the state, as [#repair] needs it
  /// @param keys the keys, by the names of their indexes; an index without keys may be missing
  record Indexed(Stale state, Map<String, Set<String>> keys) {}
}
