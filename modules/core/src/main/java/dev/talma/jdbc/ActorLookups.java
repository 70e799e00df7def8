package dev.talma.jdbc;

import dev.talma.durable.ActorId;
import java.util.List;
import java.util.Optional;

/// The [feature][Store#feature] that tells workflows about the durable actors which call them. In a
/// store without it, each name has only one [Life].
///
/// *Threading*: any thread. Each method waits for the store.
public interface ActorLookups {
  /// The id of a life is the only [key][Remarks#keys()] in this index. So each release deletes the id
  /// together with its actor. No index of a program can have this name.
  String LIFE_INDEX = "(life)";

  /// {@return the id of the last life that an actor has stored} Its state may have expired since.
  Optional<String> lifeId(ActorId actor);

  /// {@return how often a name was erased while the store had workflows}
  ///
  /// @param hash see [Life#hashOf]
  long erasures(String hash);

  /// {@return actors that have stored messages for a receiver}
  ///
  /// @param limit the greatest number of actors
  List<ActorId> senders(ActorId receiver, int limit);
}
