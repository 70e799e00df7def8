package dev.talma.store;

import dev.talma.ActorType;
import dev.talma.codec.JsonTranslator;
import dev.talma.durable.ActorId;
import dev.talma.durable.Change;
import dev.talma.durable.Change.StateChange;
import dev.talma.durable.Loaded;
import dev.talma.durable.References;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredReply;
import dev.talma.durable.StoredReply.MessageId;
import dev.talma.durable.StoredTimer;
import dev.talma.durable.Translator;
import dev.talma.durable.UnreadableStateException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A store for tests. The store keeps its data in memory, as text. If a database could not store a
/// value, this store refuses it, too.
///
/// *Restarts*: [#close()] keeps the data. To test a crash and a restart, give the store to one
/// system, and give it to the next system when the first system has ended.
///
/// *Failures*: a test can make the store [slow][#hold()] or [unreachable][#disconnect()]. A test
/// can also let a call [store its changes, but fail][#loseNextAnswer()], let the store [refuse a
/// change][#rejectNext(ActorId)], or [take an actor away][#takeOver(ActorId)] from its owner.
public final class MemoryStore implements Store {

  /// The stored data of an actor.
  private static final class Entry {
    long epoch;
    long revision;
    @Nullable String state;
    @Nullable Instant wake;
    @Nullable Instant expires;
    final SortedMap<String, StoredTimer> timers = new TreeMap<>();
    final SortedMap<Long, StoredMessage> outbox = new TreeMap<>();
    final Map<String, StoredReply> replies = new HashMap<>();

    Loaded loaded() {
      return new Loaded(
          epoch,
          revision,
          Optional.ofNullable(state),
          timers.values().stream().sorted(Comparator.comparing(StoredTimer::due)).toList(),
          List.copyOf(outbox.values()));
    }

    void expire(Instant now) {
      if (expires != null && !expires.isAfter(now)) {
        state = null;
        expires = null;
      }
    }
  }

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition released = lock.newCondition();
  private final Map<ActorId, Entry> entries = new HashMap<>();
  private final Map<String, List<String>> schemas = new HashMap<>();
  private final Set<ActorId> rejected = new HashSet<>();
  private long epoch;
  private int commits;
  private int waiting;
  private boolean held;
  private boolean disconnected;
  private boolean losesAnswer;

  /// Creates an empty store.
  public MemoryStore() {}

  /// Makes the store slow: from now on, its calls wait until [#release()].
  public void hold() {
    run(() -> held = true);
  }

  /// Ends [#hold()].
  public void release() {
    run(
        () -> {
          held = false;
          released.signalAll();
        });
  }

  /// {@return how many calls wait because of [#hold()]}
  public int waiting() {
    return get(() -> waiting);
  }

  /// Makes the store unreachable: until [#reconnect()], its calls change nothing and throw a
  /// [StoreException].
  public void disconnect() {
    run(() -> disconnected = true);
  }

  /// Ends [#disconnect()].
  public void reconnect() {
    run(() -> disconnected = false);
  }

  /// Lets the next [#commit(List)] store its changes, and then throw a [StoreException]. The same
  /// can happen with a database: it stores the changes, but the connection breaks before the answer
  /// arrives.
  public void loseNextAnswer() {
    run(() -> losesAnswer = true);
  }

  /// Refuses the next change of an actor.
  ///
  /// @param actor the actor
  public void rejectNext(ActorId actor) {
    run(() -> rejected.add(actor));
  }

  /// Makes the test the owner of an actor. From now on, the store refuses the changes of the former
  /// owner.
  ///
  /// @param actor the actor
  public void takeOver(ActorId actor) {
    run(() -> entry(actor).epoch = ++epoch);
  }

  /// {@return the stored state of an actor; empty if there is none}
  ///
  /// @param actor the actor
  public Optional<String> state(ActorId actor) {
    return get(() -> Optional.ofNullable(entries.get(actor)).map(entry -> entry.state));
  }

  /// {@return how many groups of changes were stored}
  public int commits() {
    return get(() -> commits);
  }

  @Override
  public Translator translator(ActorType<?> type, References references) {
    JsonTranslator translator = JsonTranslator.of(type, references);
    return call(
        () -> {
          List<String> known = schemas.computeIfAbsent(type.name(), _ -> new ArrayList<>());
          for (String schema : known) {
            Optional<String> mismatch = translator.mismatch(schema);
            if (mismatch.isPresent() && hasValues(type.name())) {
              throw new UnreadableStateException(
                  "The store in memory has values of the type %s that the present classes cannot read: %s"
                      .formatted(type.name(), mismatch.get()));
            }
          }
          known.removeIf(schema -> translator.mismatch(schema).isPresent());
          if (!known.contains(translator.schema())) {
            known.add(translator.schema());
          }
          return translator;
        });
  }

  private boolean hasValues(String type) {
    return entries.entrySet().stream()
        .anyMatch(
            each -> {
              Entry entry = each.getValue();
              boolean own =
                  entry.state != null || !entry.timers.isEmpty() || !entry.replies.isEmpty();
              return (own && each.getKey().type().equals(type))
                  || entry.outbox.values().stream()
                      .anyMatch(message -> message.target().type().equals(type));
            });
  }

  @Override
  public Optional<Loaded> read(ActorId actor) {
    return call(
        () -> {
          Optional<Entry> known = Optional.ofNullable(entries.get(actor));
          known.ifPresent(entry -> entry.expire(Instant.now()));
          return known.map(Entry::loaded);
        });
  }

  @Override
  public List<Loaded> load(List<ActorId> actors, Instant now) {
    return call(
        () -> {
          List<Loaded> loaded = new ArrayList<>();
          for (ActorId actor : actors) {
            Entry entry = entry(actor);
            entry.epoch = ++epoch;
            entry.expire(now);
            loaded.add(entry.loaded());
          }
          return loaded;
        });
  }

  private Entry entry(ActorId actor) {
    return entries.computeIfAbsent(actor, _ -> new Entry());
  }

  @Override
  public List<Outcome> commit(List<Change> changes) {
    return call(
        () -> {
          List<Outcome> outcomes = changes.stream().map(this::commit).toList();
          commits++;
          if (losesAnswer) {
            losesAnswer = false;
            throw new StoreException(
                "The store in memory has lost its answer: the test has called loseNextAnswer()");
          }
          return outcomes;
        });
  }

  private Outcome commit(Change change) {
    if (rejected.remove(change.actor())) {
      return new Outcome.Rejected(
          new IllegalArgumentException(
              "A test wants this change of " + change.actor() + " refused"));
    }
    try {
      Limits.check(change);
    } catch (IllegalArgumentException e) {
      return new Outcome.Rejected(e);
    }
    Entry entry = entries.get(change.actor());
    if (entry == null || entry.epoch != change.epoch()) {
      return new Outcome.NotOwner();
    }
    if (entry.revision == change.revision()) {
      return new Outcome.Stored();
    }
    if (entry.revision != change.revision() - 1
        || change.replies().stream()
            .anyMatch(reply -> entry.replies.containsKey(reply.request()))) {
      return new Outcome.NotOwner();
    }
    entry.revision = change.revision();
    entry.wake = change.wake().map(Texts::kept).orElse(null);
    entry.expires = change.expires().map(Texts::kept).orElse(null);
    switch (change.state()) {
      case StateChange.Kept() -> {}
      case StateChange.Replaced(String text) -> entry.state = text;
      case StateChange.Deleted() -> entry.state = null;
    }
    entry.timers.keySet().removeAll(change.endedTimers());
    for (StoredTimer timer : change.timers()) {
      entry.timers.put(
          timer.key(),
          new StoredTimer(timer.key(), Texts.kept(timer.due()), timer.period(), timer.message()));
    }
    entry.outbox.keySet().removeAll(change.confirmed());
    for (StoredMessage message : change.sent()) {
      entry.outbox.put(
          message.number(),
          new StoredMessage(
              message.number(), message.target(), Texts.kept(message.sent()), message.message()));
    }
    for (StoredReply reply : change.replies()) {
      entry.replies.put(reply.request(), kept(reply));
    }
    for (StoredReply reply : change.lateReplies()) {
      entry.replies.replace(reply.request(), kept(reply));
    }
    return new Outcome.Stored();
  }

  private static StoredReply kept(StoredReply reply) {
    return new StoredReply(reply.request(), reply.reply(), Texts.kept(reply.at()), reply.message());
  }

  @Override
  public List<Boolean> isOwner(List<Owned> owned) {
    return call(
        () ->
            owned.stream()
                .map(
                    each -> {
                      Entry entry = entries.get(each.actor());
                      return entry != null && entry.epoch == each.epoch();
                    })
                .toList());
  }

  @Override
  public List<Optional<StoredReply>> replies(List<RequestId> requests) {
    return call(
        () ->
            requests.stream()
                .map(
                    request ->
                        Optional.ofNullable(entries.get(request.actor()))
                            .map(entry -> entry.replies.get(request.id())))
                .toList());
  }

  @Override
  public List<ActorId> due(String type, Instant until, int limit) {
    return call(
        () ->
            entries.entrySet().stream()
                .filter(
                    each ->
                        each.getKey().type().equals(type)
                            && each.getValue().wake != null
                            && !each.getValue().wake.isAfter(until))
                .sorted(Comparator.comparing(each -> each.getValue().wake))
                .limit(limit)
                .map(Map.Entry::getKey)
                .toList());
  }

  @Override
  public boolean clean(Instant repliesBefore, Instant messagesBefore, Instant now) {
    return call(
        () -> {
          for (Entry entry : entries.values()) {
            entry.expire(now);
            entry
                .replies
                .values()
                .removeIf(
                    reply ->
                        reply.at().isBefore(repliesBefore)
                            || (reply.at().isBefore(messagesBefore) && isConfirmed(reply)));
          }
          return false;
        });
  }

  /// Returns whether the sender has deleted the request of this reply from the store. After that,
  /// the request cannot arrive again.
  private boolean isConfirmed(StoredReply reply) {
    if (reply.message().isEmpty()) {
      return false;
    }
    MessageId message = reply.message().get();
    Entry sender = entries.get(message.sender());
    return sender == null || !sender.outbox.containsKey(message.number());
  }

  /// {@return true: two systems can use the same store, as two nodes of a cluster would}
  @Override
  public boolean isShared() {
    return true;
  }

  /// Keeps the data, so that the test can give the store to another system.
  @Override
  public void close() {}

  /// Runs a call of the runtime. The call first waits if the test has called [#hold()], and fails
  /// if the test has called [#disconnect()].
  private <T> T call(Supplier<T> work) {
    return get(
        () -> {
          waiting++;
          while (held) {
            released.awaitUninterruptibly();
          }
          waiting--;
          if (disconnected) {
            throw new StoreException(
                "The store in memory cannot be reached, because the test has called disconnect()."
                    + " Call reconnect()");
          }
          return work.get();
        });
  }

  private void run(Runnable work) {
    get(
        () -> {
          work.run();
          return true;
        });
  }

  private <T> T get(Supplier<T> work) {
    lock.lock();
    try {
      return work.get();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public String toString() {
    return "in memory";
  }
}
