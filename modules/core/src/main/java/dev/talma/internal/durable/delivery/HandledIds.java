package dev.talma.internal.durable.delivery;

import dev.talma.internal.durable.commit.CommitStateMachine;
import dev.talma.internal.durable.io.ActorHost;
import dev.talma.internal.durable.io.BlockingStoreReader;
import dev.talma.internal.durable.io.StoreWriter;
import dev.talma.internal.support.LazyCollections;
import dev.talma.internal.work.DurableActorWaitCondition;
import dev.talma.internal.work.DurableWork;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Tells an actor which messages and requests it has handled. The latest ids are in memory. For
/// other ids, a durable actor asks its store, and waits: so no later message overtakes.
///
/// *Threading*: only the actor.
public final class HandledIds {
  /// At least the number of units of work that can wait for the store, because the store does not
  /// know their ids yet.
  private static final int MOST_RECENT = CommitStateMachine.MOST_WAITING;

  /// How many ids of waiting work share one question to the store.
  private static final int MOST_ASKED = 250;

  /// Null if the actor is not durable.
  private final @Nullable Source source;

  /// The last handled ids, the oldest first, with the replies of messages.
  private Map<String, String> recent = Collections.emptyMap();

  /// The last answer of the store, without the ids that the actor has handled since.
  private Map<String, Optional<StoreWriter.Found>> answer = Collections.emptyMap();

  private record Source(ActorHost actor, BlockingStoreReader reader) {}

  /// For an actor that is not durable.
  HandledIds() {
    this.source = null;
  }

  public HandledIds(ActorHost actor, BlockingStoreReader reader) {
    this.source = new Source(actor, reader);
  }

  public void add(String id, String reply) {
    answer.remove(id);
    recent = LazyCollections.writable(recent);
    recent.remove(id);
    recent.put(id, reply);
    if (recent.size() > MOST_RECENT) {
      recent.remove(recent.keySet().iterator().next());
    }
  }

  /// {@return the reply that marks a message as handled; empty if the message is new}
  ///
  /// @param mayBeOld false if only the latest ids can contain this id
  Optional<String> message(String id, boolean mayBeOld) {
    String known = recent.get(id);
    return known != null || !mayBeOld || source == null
        ? Optional.ofNullable(known)
        : stored(source, id, Optional.empty()).map(found -> found.reply().reply());
  }

  /// {@return what the store has on a request; empty if the request is new}
  ///
  /// @param key one of the request's keys
  public Optional<StoreWriter.Found> request(DurableWork.Request request, String key) {
    Source store = Objects.requireNonNull(source);
    if (recent.containsKey(key)) {
      store.actor.await(DurableActorWaitCondition.SETTLED);
    } else if (!request.isRepeated()) {
      return Optional.empty();
    }
    return stored(store, key, request.olderKey());
  }

  /// @param next an id that the caller looks up next
  private Optional<StoreWriter.Found> stored(Source store, String id, Optional<String> next) {
    Optional<StoreWriter.Found> known = answer.get(id);
    if (known != null) {
      return known;
    }
    Set<String> ids = new LinkedHashSet<>(List.of(id));
    next.filter(it -> !recent.containsKey(it)).ifPresent(ids::add);
    for (DurableWork work : store.actor.waiting(MOST_ASKED)) {
      if (work.isRepeated() && !(work instanceof DurableWork.Reminder)) {
        keysOf(work).filter(it -> !recent.containsKey(it)).forEach(ids::add);
      }
    }
    answer = store.reader.find(List.copyOf(ids));
    return answer.getOrDefault(id, Optional.empty());
  }

  private static Stream<String> keysOf(DurableWork work) {
    return work instanceof DurableWork.Request request
        ? Stream.concat(Stream.of(request.key()), request.olderKey().stream())
        : Stream.of(work.id());
  }
}
