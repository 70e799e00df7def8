package dev.talma.store.internal.memory;

import dev.talma.durable.ActorId;
import dev.talma.durable.StoredMessage;
import dev.talma.jdbc.ActorLookups;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The [ActorLookups] of a store in memory.
///
/// @param entries the rows of the store
/// @param erased the numbers of erasures, by the hashes of the actors
/// @param sending the actors that may have stored messages
public record MemoryLookups(
    MemoryCallRunner calls,
    Map<ActorId, MemoryActorData> entries,
    Map<String, Long> erased,
    Set<ActorId> sending)
    implements ActorLookups {
  @Override
  public Optional<String> lifeId(ActorId actor) {
    return calls.call(() ->
        Optional.ofNullable(entries.get(actor))
            .flatMap(rows -> rows.keys(LIFE_INDEX))
            .flatMap(keys -> keys.all().stream().findFirst()));
  }

  @Override
  public long erasures(String hash) {
    return calls.call(() -> erased.getOrDefault(hash, 0L));
  }

  @Override
  public List<ActorId> senders(ActorId receiver, int limit) {
    return calls.call(() -> {
      sending.removeIf(it -> outboxOf(it).isEmpty());
      return sending.stream()
          .filter(it -> outboxOf(it).stream().anyMatch(sent -> sent.target().equals(receiver)))
          .limit(limit)
          .toList();
    });
  }

  private Collection<StoredMessage> outboxOf(ActorId sender) {
    MemoryActorData rows = entries.get(sender);
    return rows == null ? List.of() : rows.outbox.values();
  }

  /// Called with the lock of the store, after a change of an actor.
  public void changed(ActorId actor) {
    if (outboxOf(actor).isEmpty()) {
      sending.remove(actor);
    } else {
      sending.add(actor);
    }
  }
}
