package dev.talma.cluster.internal.agreement;

import dev.talma.durable.ActorId;
import dev.talma.durable.Attachments;
import dev.talma.durable.Change;
import dev.talma.durable.Change.StateChange;
import dev.talma.durable.Loaded;
import dev.talma.durable.Remarks;
import dev.talma.durable.Store;
import dev.talma.durable.StoredReply;
import dev.talma.store.MemoryStore;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/// A database that every simulated node reaches at any time, also while the network between the
/// nodes is cut. Some calls take long. Other calls fail although the database carries out the
/// change, perhaps only later.
///
/// The state of an actor is the number of requests that it has handled. This class checks the
/// promises of durable actors: no acknowledged request is lost, and none is applied twice.
final class SimulatedStore {
  private static final Instant NOW = Instant.EPOCH;

  private final MemoryStore store = new MemoryStore();
  private final Clock clock;
  private final Random random;
  private final Map<ActorId, Set<String>> applied = new HashMap<>();
  private int refused;

  /// Runs an action later, whatever happens to the nodes.
  interface Clock {
    void at(int millis, Runnable action);
  }

  SimulatedStore(Clock clock, Random random) {
    this.clock = clock;
    this.random = random;
  }

  private int delay() {
    return random.nextInt(50) == 0 ? random.nextInt(5000) : 1 + random.nextInt(5);
  }

  /// Loads an actor, and makes the caller its owner.
  ///
  /// @param onResult gets the result when it arrives
  /// @param onFailure called if the result is not known
  void load(ActorId actor, Consumer<Loaded> onResult, Runnable onFailure) {
    boolean fails = random.nextInt(30) == 0;
    clock.at(
        delay(),
        () -> {
          Loaded loaded = store.load(List.of(actor), NOW, 1).getFirst();
          if (!fails) {
            clock.at(delay(), () -> onResult.accept(loaded));
          }
        });
    if (fails) {
      clock.at(delay(), onFailure);
    }
  }

  /// Stores a change. The arguments are as for [#load].
  void commit(Change change, Consumer<Store.Outcome> onResult, Runnable onFailure) {
    boolean fails = random.nextInt(30) == 0;
    clock.at(
        delay(),
        () -> {
          Store.Outcome outcome = commit(change);
          if (!fails) {
            clock.at(delay(), () -> onResult.accept(outcome));
          }
        });
    if (fails) {
      clock.at(delay(), onFailure);
    }
  }

  private Store.Outcome commit(Change change) {
    long before = count(change.actor());
    Store.Outcome outcome =
        store
            .commit(List.of(change), List.of(Remarks.none()), List.of(Attachments.none()))
            .getFirst();
    long after = count(change.actor());
    Set<String> known = applied.computeIfAbsent(change.actor(), _ -> new HashSet<>());
    if (outcome instanceof Store.Outcome.NotOwner) {
      refused++;
    }
    if (after != before) {
      String request = change.replies().getFirst().request();
      if (!known.add(request)) {
        throw new IllegalStateException(change.actor() + " has applied " + request + " twice");
      }
      if (after != known.size()) {
        throw new IllegalStateException(
            change.actor() + " has the state " + after + " after " + known.size() + " requests");
      }
    }
    return outcome;
  }

  private long count(ActorId actor) {
    return store.state(actor).map(Long::parseLong).orElse(0L);
  }

  /// {@return whether an actor has handled a request before}
  boolean isHandled(ActorId actor, String request) {
    return store.replies(List.of(new Store.RequestId(actor, request))).getFirst().isPresent();
  }

  /// {@return the change with which an actor stores that it has handled a request}
  static Change change(ActorId actor, long epoch, long revision, long count, String request) {
    return new Change(
        actor,
        epoch,
        revision,
        new StateChange.Replaced(Long.toString(count)),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(new StoredReply(request, "", NOW)),
        List.of());
  }

  /// Called when a client has got the reply to its request.
  void acknowledged(ActorId actor, String request) {
    if (!applied.getOrDefault(actor, Set.of()).contains(request)) {
      throw new IllegalStateException(
          actor + " has acknowledged " + request + ", but not stored it");
    }
  }

  /// {@return how many changes of former owners were refused}
  int refused() {
    return refused;
  }
}
