package dev.talma.internal.durable.io;

import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.durable.Change;
import dev.talma.durable.Loaded;
import dev.talma.durable.References;
import dev.talma.durable.Remarks;
import dev.talma.durable.RequestNote;
import dev.talma.durable.Store;
import dev.talma.durable.StoredFailure;
import dev.talma.durable.StoredReply;
import dev.talma.durable.StoredTimer;
import dev.talma.durable.Translator;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Lets the runtime use a store of format 1. The failures are kept in memory. Parked work stays in
/// the store as a message or a timer, and is hidden from its actor until the system ends.
///
/// *Threading*: as for [Store].
final class LegacyStoreAdapter implements Store {
  private final Store store;

  /// The failures of each owner, by id. Only the writer thread that serves an owner uses its map.
  private final Map<ActorId, Map<String, StoredFailure>> failures = new ConcurrentHashMap<>();

  LegacyStoreAdapter(Store store) {
    this.store = store;
  }

  @Override
  public <T> Optional<T> feature(Class<T> type) {
    return store.feature(type);
  }

  @Override
  public List<Loaded> load(List<ActorId> actors, Instant now, int mostMessages) {
    return load(actors, now);
  }

  @Override
  public List<Loaded> load(List<ActorId> actors, Instant now) {
    List<Loaded> loaded = store.load(actors, now);
    return IntStream.range(0, actors.size())
        .mapToObj(i -> withoutParked(actors.get(i), loaded.get(i)))
        .toList();
  }

  private Loaded withoutParked(ActorId actor, Loaded all) {
    List<StoredFailure> parked =
        failuresOf(actor).filter(each -> each.status().isParked()).toList();
    return new Loaded(
        all.epoch(),
        all.revision(),
        all.state(),
        all.timers().stream()
            .filter(timer -> parked.stream().noneMatch(each -> isOf(each, timer)))
            .toList(),
        all.outbox().stream().filter(message -> !hasMessage(parked, message.number())).toList());
  }

  private static boolean isOf(StoredFailure failure, StoredTimer timer) {
    return failure.reminder().equals(Optional.of(timer.key()))
        && failure.origin().truncatedTo(ChronoUnit.MICROS).equals(timer.due());
  }

  private static boolean hasMessage(List<StoredFailure> parked, long number) {
    return parked.stream().anyMatch(each -> each.number() == number);
  }

  private Stream<StoredFailure> failuresOf(ActorId owner) {
    return failures.getOrDefault(owner, Map.of()).values().stream();
  }

  @Override
  public List<StoredFailure> failures(List<ActorId> owners) {
    return owners.stream()
        .flatMap(this::failuresOf)
        .filter(each -> !each.status().isParked())
        .toList();
  }

  @Override
  public List<Outcome> commit(List<Change> changes, List<Remarks> remarks) {
    List<Outcome> outcomes =
        commit(
            IntStream.range(0, changes.size())
                .mapToObj(i -> keepingParked(changes.get(i), remarks.get(i)))
                .toList());
    for (int i = 0; i < changes.size(); i++) {
      if (outcomes.get(i) instanceof Outcome.Stored) {
        remember(changes.get(i).actor(), remarks.get(i));
      }
    }
    return outcomes;
  }

  private void remember(ActorId owner, Remarks remarks) {
    failures.compute(
        owner,
        (_, known) -> {
          Map<String, StoredFailure> all = known == null ? new HashMap<>() : known;
          remarks.endedFailures().forEach(all::remove);
          remarks.failures().forEach(each -> all.put(each.id(), each));
          return all.isEmpty() ? null : all;
        });
  }

  private static Change keepingParked(Change change, Remarks remarks) {
    List<StoredFailure> parked =
        remarks.failures().stream().filter(each -> each.status().isParked()).toList();
    if (parked.isEmpty()) {
      return change;
    }
    return new Change(
        change.actor(),
        change.epoch(),
        change.revision(),
        change.state(),
        change.wake(),
        change.expires(),
        change.timers(),
        change.endedTimers().stream()
            .filter(
                key -> parked.stream().noneMatch(each -> each.reminder().equals(Optional.of(key))))
            .toList(),
        change.sent(),
        change.confirmed().stream().filter(number -> !hasMessage(parked, number)).toList(),
        change.replies(),
        change.lateReplies());
  }

  @Override
  public List<Optional<RequestNote>> notes(List<RequestId> requests) {
    return Collections.nCopies(requests.size(), Optional.empty());
  }

  // --- format 1

  @Override
  public Translator translator(ActorType<?> type, References references) {
    return store.translator(type, references);
  }

  @Override
  public Optional<Loaded> read(ActorId actor) {
    return store.read(actor);
  }

  @Override
  public List<Outcome> commit(List<Change> changes) {
    return store.commit(changes);
  }

  @Override
  public List<Boolean> isOwner(List<Owned> owned) {
    return store.isOwner(owned);
  }

  @Override
  public List<Optional<StoredReply>> replies(List<RequestId> requests) {
    return store.replies(requests);
  }

  @Override
  public List<ActorId> due(String type, Instant until, int limit) {
    return store.due(type, until, limit);
  }

  @Override
  public boolean clean(Instant repliesBefore, Instant messagesBefore, Instant now) {
    return store.clean(repliesBefore, messagesBefore, now);
  }

  @Override
  public boolean isShared() {
    return store.isShared();
  }

  @Override
  public int lanes() {
    return store.lanes();
  }

  @Override
  public void close() {
    store.close();
  }

  @Override
  public String toString() {
    return store.toString();
  }
}
