package dev.talma.store;

import static dev.talma.store.StoreFixture.NOW;

import dev.talma.durable.ActorId;
import dev.talma.durable.Attachments;
import dev.talma.durable.Change;
import dev.talma.durable.Change.StateChange;
import dev.talma.durable.Event;
import dev.talma.durable.EventChange;
import dev.talma.durable.JournalChange;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.Remarks;
import dev.talma.durable.RowStore;
import dev.talma.durable.Store;
import dev.talma.durable.StoredFailure;
import dev.talma.durable.StoredFailure.Status;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredReply;
import dev.talma.durable.StoredTimer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// A change with random parts. It uses few keys, so its parts often meet the rows of earlier changes.
final class RandomChange {
  static final int IN_INBOX = 3;
  static final List<String> KEYS = List.of("a", "b'?", "c");
  static final List<String> MAPS = List.of("items", "few");

  final ActorId actor;

  /// Which load of the actor has given the epoch.
  final int load;

  final long revision;
  final Attachments attachments;

  private final Random random;
  private final int rarity;
  private final int group;
  private final Change change;
  private final Remarks remarks;

  /// @param group grows with each group, and makes the numbers of messages
  /// @param rarity one of so many changes has each kind of part
  /// @param model tells the numbers of the next entries and events, which have no gaps
  RandomChange(
      ActorId actor, int load, long revision, int group, Random random, int rarity, Store model) {
    this.actor = actor;
    this.load = load;
    this.revision = revision;
    this.group = group;
    this.random = random;
    this.rarity = rarity;
    this.change = newChange();
    this.remarks = newRemarks(model);
    Attachments some =
        actor.type().equals("account")
            ? Attachments.none().withRows(MAPS.stream().flatMap(it -> update(it).stream()).toList())
            : Attachments.none();
    boolean ends = remarks.journal().flatMap(JournalChange::label).equals(Optional.of(endLabel()));
    this.attachments = ends ? some.withEnded(NOW) : some;
  }

  Change change(long epoch) {
    return new Change(
        actor,
        epoch,
        revision,
        change.state(),
        change.wake(),
        change.expires(),
        change.timers(),
        change.endedTimers(),
        change.sent(),
        change.confirmed(),
        change.replies(),
        change.lateReplies());
  }

  /// @param inbox the ids that one store has given to the actor's messages
  Remarks remarks(List<Long> inbox) {
    return new Remarks(
        remarks.failures(),
        remarks.endedFailures(),
        remarks.notes(),
        remarks.journal(),
        remarks.keys(),
        remarks.events(),
        remarks.taken().stream().map(place -> inbox.get(place.intValue())).toList());
  }

  private boolean isRare() {
    return random.nextInt(rarity) == 0;
  }

  /// {@return no, one or two values, made from numbers that no other group has}
  private <T> List<T> some(LongFunction<T> make) {
    int count = isRare() ? 1 + random.nextInt(2) : 0;
    return LongStream.range(0, count).mapToObj(i -> make.apply(2L * group + i)).distinct().toList();
  }

  private List<String> someKeys() {
    return some(_ -> KEYS.get(random.nextInt(KEYS.size())));
  }

  private int recentGroup() {
    return Math.max(1, group - random.nextInt(12));
  }

  private Change newChange() {
    List<String> timers = someKeys();
    String request = "request " + (random.nextInt(9) == 0 ? recentGroup() : group);
    Instant due = NOW.plusSeconds(group);
    StateChange state =
        switch (random.nextInt(6)) {
          case 0 -> new StateChange.Kept();
          case 1 -> new StateChange.Deleted();
          default -> new StateChange.Replaced("" + group);
        };
    return new Change(
        actor,
        0,
        revision,
        state,
        Optional.of(NOW).filter(_ -> isRare()),
        Optional.of(due).filter(_ -> isRare()),
        timers.stream().map(it -> new StoredTimer(it, due, Optional.empty(), "" + group)).toList(),
        someKeys().stream().filter(it -> !timers.contains(it)).toList(),
        some(n -> new StoredMessage(n, actor, NOW, "" + n)),
        some(_ -> 2L * Math.min(group - 1, recentGroup())),
        some(_ -> new StoredReply(request, "", NOW)),
        some(_ -> new StoredReply("request " + recentGroup(), "" + group, due)).stream()
            .filter(late -> !late.request().equals(request))
            .toList());
  }

  /// A deletion covers all earlier events, and maybe one that was never stored.
  private Remarks newRemarks(Store model) {
    long stored = model.events().lastNumbers(List.of(actor)).getFirst();
    long deletesUpTo = random.nextInt(3 * rarity) == 0 ? stored + random.nextInt(2) : 0;
    long first = Math.max(stored, deletesUpTo) + 1;
    List<Event<String>> events = some(n -> new Event<>(actor.name(), first + n % 2, NOW, "" + n));
    return new Remarks(
        someKeys().stream().map(this::failure).toList(),
        someKeys().stream().map(this::idOfFailure).toList(),
        Map.of(),
        journal(model.journals(List.of(actor)).getFirst().size()),
        isRare() ? Map.of("status", Set.copyOf(someKeys())) : Map.of(),
        Optional.of(new EventChange(deletesUpTo, events))
            .filter(_ -> !events.isEmpty() || deletesUpTo > 0),
        change.sent().isEmpty() ? List.of() : some(_ -> (long) random.nextInt(IN_INBOX)));
  }

  private Optional<JournalChange> journal(long size) {
    if (!actor.type().equals("flow") || random.nextInt(6) == 0) {
      return Optional.empty();
    }
    // After a clear, the entry 1 replaces one with the same number.
    boolean clears = isRare();
    var entry = new JournalEntry(clears ? 1 : size + 1, "step", "" + group);
    Optional<String> label =
        isRare()
            ? Optional.of(endLabel())
            : Optional.of(KEYS.get(random.nextInt(KEYS.size()))).filter(_ -> !isRare());
    return Optional.of(
        new JournalChange(
            clears,
            random.nextInt(4) == 0 ? List.of() : List.of(entry),
            label,
            random.nextBoolean()));
  }

  /// A workflow marks each of its ends anew, so no later change gets this label without a mark.
  private String endLabel() {
    return "ended " + group;
  }

  private String idOfFailure(String key) {
    return actor.type() + actor.name() + key;
  }

  private StoredFailure failure(String key) {
    return new StoredFailure(
        idOfFailure(key),
        actor,
        actor,
        Optional.empty(),
        KEYS.indexOf(key),
        NOW,
        "1",
        random.nextBoolean() ? Status.FAILING : Status.PARKED,
        group,
        0,
        NOW,
        "error " + group);
  }

  private Optional<RowStore.Update> update(String map) {
    Map<String, String> put =
        someKeys().stream().collect(Collectors.toMap(key -> key, _ -> "" + group));
    Set<String> removed =
        someKeys().stream().filter(key -> !put.containsKey(key)).collect(Collectors.toSet());
    boolean clears = random.nextInt(3 * rarity) == 0;
    return Optional.of(new RowStore.Update(map, clears, put, removed))
        .filter(_ -> clears || !put.isEmpty() || !removed.isEmpty());
  }
}
