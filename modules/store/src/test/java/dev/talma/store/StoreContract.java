package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.codec.Removed;
import dev.talma.durable.ActorId;
import dev.talma.durable.Change;
import dev.talma.durable.Loaded;
import dev.talma.durable.References;
import dev.talma.durable.Store;
import dev.talma.durable.Store.Outcome;
import dev.talma.durable.Store.Owned;
import dev.talma.durable.Store.RequestId;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredReply;
import dev.talma.durable.StoredReply.MessageId;
import dev.talma.durable.StoredTimer;
import dev.talma.durable.Translator;
import dev.talma.durable.UnreadableStateException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests each sentence of the javadoc of [Store].
abstract class StoreContract {
  static final Instant NOW = Instant.parse("2026-01-31T12:00:00.123456Z");
  static final ActorId ANN = new ActorId("account", "ann");
  static final ActorId BOB = new ActorId("account", "bob");

  private static final Outcome STORED = new Outcome.Stored();
  private static final Outcome NOT_OWNER = new Outcome.NotOwner();

  Store store;

  /// {@return a new store} If the test has closed a store before, the new store has the same data.
  abstract Store open();

  @BeforeEach
  void openStore() {
    store = open();
  }

  @AfterEach
  void closeStore() {
    store.close();
  }

  Loaded load(ActorId actor) {
    return store.load(List.of(actor), NOW).getFirst();
  }

  Outcome commit(Draft draft) {
    return store.commit(List.of(draft.change())).getFirst();
  }

  static StoredMessage message(long number, ActorId target) {
    return new StoredMessage(number, target, NOW, "{\"number\":" + number + "}");
  }

  static StoredTimer timer(String key, Instant due) {
    return new StoredTimer(key, due, Optional.empty(), "{\"key\":1}");
  }

  // --- translator

  record Ask() {}

  /// The state of the type `account` in three versions of a program.
  interface Versions {
    record First(int balance) {}

    @Removed("balance")
    record Second(Optional<String> owner) {}

    record Third(Optional<String> owner, Optional<List<Integer>> balance) {}
  }

  private Translator translator(Class<?> state) {
    ActorType<Ask> type =
        ActorType.of("account", Ask.class, () -> Actor.handler(() -> (_, _) -> {}))
            .withState(state)
            .durable();
    References references =
        new References() {
          @Override
          public ActorId identify(ActorRef<?> reference) {
            throw new IllegalArgumentException();
          }

          @Override
          public ActorRef<?> refer(ActorId actor) {
            throw new IllegalArgumentException();
          }
        };
    return store.translator(type, references);
  }

  private void save(Object state) {
    String text = translator(state.getClass()).writeState(state);
    assertEquals(STORED, commit(Draft.after(ANN, load(ANN), 1).state(text)));
  }

  @Test
  void aStateBecomesTextAndBack() {
    save(new Versions.First(5));
    String text = load(ANN).state().orElseThrow();
    assertEquals(new Versions.First(5), translator(Versions.First.class).readState(text));
  }

  @Test
  void aTypeThatCannotReadItsStatesIsRefused() {
    save(new Versions.First(5));
    store.close();
    store = open();
    UnreadableStateException refusal =
        assertThrows(UnreadableStateException.class, () -> translator(Versions.Third.class));
    assertTrue(refusal.getMessage().contains("account"), refusal.getMessage());
    assertTrue(refusal.getMessage().contains("balance"), refusal.getMessage());
    assertEquals(
        new Versions.First(5), translator(Versions.First.class).readState("{\"balance\":5}"));
  }

  /// A program must be able to read the data of all its former versions, not only of the last
  /// version.
  @Test
  void aTypeIsComparedWithAllItsFormerVersions() {
    save(new Versions.First(5));
    Translator _ = translator(Versions.Second.class);
    store.close();
    store = open();
    assertThrows(UnreadableStateException.class, () -> translator(Versions.Third.class));
  }

  @Test
  void typeWithoutStoredValuesMayChangeFreely() {
    Translator _ = translator(Versions.First.class);
    long _ = load(ANN).epoch();
    Translator _ = translator(Versions.Third.class);
    save(new Versions.Third(Optional.of("ann"), Optional.of(List.of(1))));
    assertThrows(UnreadableStateException.class, () -> translator(Versions.First.class));
  }

  // --- load

  @Test
  void anUnknownActorGetsAnEpochAndNothingElse() {
    Loaded loaded = load(ANN);
    assertEquals(new Loaded(loaded.epoch(), 0, Optional.empty(), List.of(), List.of()), loaded);
  }

  @Test
  void loadGivesEverythingThatWasStored() {
    Loaded first = load(ANN);
    StoredTimer late = timer("late", NOW.plusSeconds(9));
    StoredTimer early =
        new StoredTimer("early", NOW.plusSeconds(3), Optional.of(Duration.ofMillis(1500)), "[1]");
    StoredMessage ten = message(10, BOB);
    StoredMessage nine = message(9, ANN);
    assertEquals(
        STORED,
        commit(
            Draft.after(ANN, first, 1)
                .state("{ \"balance\" : 1.50 }")
                .timer(late)
                .timer(early)
                .sent(ten)
                .sent(nine)));
    Loaded second = load(ANN);
    assertEquals(
        new Loaded(
            second.epoch(),
            1,
            Optional.of("{ \"balance\" : 1.50 }"),
            List.of(early, late),
            List.of(nine, ten)),
        second);
  }

  @Test
  void readGivesTheStoredDataAndKeepsTheOwner() {
    assertEquals(Optional.empty(), store.read(ANN));
    Loaded loaded = load(ANN);
    assertEquals(Optional.of(loaded), store.read(ANN));
    StoredTimer timer = timer("a", NOW);
    StoredMessage message = message(1, BOB);
    assertEquals(
        STORED, commit(Draft.after(ANN, loaded, 1).state("{\"x\":1}").timer(timer).sent(message)));
    Loaded expected =
        new Loaded(loaded.epoch(), 1, Optional.of("{\"x\":1}"), List.of(timer), List.of(message));
    assertEquals(Optional.of(expected), store.read(ANN));
    assertEquals(STORED, commit(Draft.after(ANN, loaded, 2).state("{\"x\":2}")));
  }

  @Test
  @Tag("C-44")
  void everyLoadGivesAHigherEpoch() {
    long last = 0;
    for (int i = 0; i < 5; i++) {
      long epoch = load(ANN).epoch();
      assertTrue(epoch > last, epoch + " after " + last);
      last = epoch;
    }
  }

  @Test
  void loadAnswersInTheOrderOfItsArgument() {
    List<ActorId> actors =
        new ArrayList<>(
            IntStream.range(0, 1000).mapToObj(i -> new ActorId("t" + i % 7, "n" + i)).toList());
    Collections.shuffle(actors, new Random(1));
    List<Loaded> loaded = store.load(actors, NOW);
    List<Change> changes = new ArrayList<>();
    for (int i = 0; i < actors.size(); i++) {
      changes.add(
          Draft.after(actors.get(i), loaded.get(i), 1)
              .state("\"" + actors.get(i) + "\"")
              .sent(message(i, actors.get(i)))
              .change());
    }
    assertEquals(Collections.nCopies(1000, STORED), store.commit(changes));
    Collections.shuffle(actors, new Random(2));
    loaded = store.load(actors, NOW);
    for (int i = 0; i < actors.size(); i++) {
      assertEquals(Optional.of("\"" + actors.get(i) + "\""), loaded.get(i).state());
      assertEquals(actors.get(i), loaded.get(i).outbox().getFirst().target());
    }
  }

  @Test
  void contentSurvivesTheEndOfTheStore() {
    Loaded first = load(ANN);
    commit(Draft.after(ANN, first, 1).state("1"));
    store.close();
    store = open();
    Loaded second = load(ANN);
    assertEquals(Optional.of("1"), second.state());
    assertTrue(second.epoch() > first.epoch());
  }

  // --- ownership

  @Test
  @Tag("C-46")
  void fromTheLoadOnTheFormerOwnerIsRefused() {
    Loaded former = load(ANN);
    assertEquals(STORED, commit(Draft.after(ANN, former, 1).state("1")));
    Loaded present = load(ANN);
    assertEquals(NOT_OWNER, commit(Draft.after(ANN, former, 2).state("2").sent(message(1, BOB))));
    assertEquals(
        List.of(false, true),
        store.isOwner(List.of(new Owned(ANN, former.epoch()), new Owned(ANN, present.epoch()))));
    assertEquals(STORED, commit(Draft.after(ANN, present, 1).state("3")));
    Loaded last = load(ANN);
    assertEquals(Optional.of("3"), last.state());
    assertEquals(List.of(), last.outbox());
  }

  @Test
  void anActorThatWasNeverLoadedHasNoOwner() {
    Loaded other = load(BOB);
    assertEquals(List.of(false), store.isOwner(List.of(new Owned(ANN, other.epoch()))));
    assertEquals(NOT_OWNER, commit(Draft.after(ANN, other, 1).state("1")));
    assertEquals(Optional.empty(), load(ANN).state());
  }

  // --- commit

  @Test
  void aRepeatedChangeIsStoredOnce() {
    Loaded loaded = load(ANN);
    Draft change =
        Draft.after(ANN, loaded, 1)
            .state("1")
            .sent(message(1, BOB))
            .timer(timer("a", NOW))
            .reply(new StoredReply("r", "1", NOW));
    assertEquals(STORED, commit(change));
    assertEquals(STORED, commit(change));
    Loaded again = load(ANN);
    assertEquals(1, again.revision());
    assertEquals(List.of(message(1, BOB)), again.outbox());
    assertEquals(List.of(timer("a", NOW)), again.timers());
  }

  @Test
  void oldChangeThatArrivesLateChangesNothing() {
    Loaded loaded = load(ANN);
    Draft first =
        Draft.after(ANN, loaded, 1).state("1").sent(message(1, BOB)).timer(timer("a", NOW));
    assertEquals(STORED, commit(first));
    assertEquals(
        STORED, commit(Draft.after(ANN, loaded, 2).state("2").confirmed(1).endedTimer("a")));
    assertEquals(NOT_OWNER, commit(first));
    Loaded again = load(ANN);
    assertEquals(new Loaded(again.epoch(), 2, Optional.of("2"), List.of(), List.of()), again);
  }

  @Test
  void changeWithWrongRevisionIsRefused() {
    Loaded loaded = load(ANN);
    assertEquals(NOT_OWNER, commit(Draft.after(ANN, loaded, 2).state("2")));
    assertEquals(Optional.empty(), load(ANN).state());
  }

  @Test
  void commitAnswersInTheOrderOfItsArgument() {
    List<ActorId> actors =
        Stream.of("d", "a", "c", "b").map(name -> new ActorId("t", name)).toList();
    List<Loaded> loaded = store.load(actors, NOW);
    long _ = load(actors.get(2)).epoch();
    List<Change> changes = new ArrayList<>();
    for (int i = 0; i < actors.size(); i++) {
      changes.add(Draft.after(actors.get(i), loaded.get(i), 1).state("" + i).change());
    }
    assertEquals(List.of(STORED, STORED, NOT_OWNER, STORED), store.commit(changes));
  }

  @Test
  void aStateCanBeKeptReplacedAndDeleted() {
    Loaded loaded = load(ANN);
    commit(Draft.after(ANN, loaded, 1).state("1"));
    commit(Draft.after(ANN, loaded, 2).sent(message(1, BOB)));
    Loaded kept = load(ANN);
    assertEquals(Optional.of("1"), kept.state());
    assertEquals(STORED, commit(Draft.after(ANN, kept, 1).deleted()));
    Loaded deleted = load(ANN);
    assertEquals(Optional.empty(), deleted.state());
    assertEquals(3, deleted.revision());
    assertEquals(List.of(message(1, BOB)), deleted.outbox());
  }

  @Test
  void timerReplacesTimerWithSameKey() {
    Loaded loaded = load(ANN);
    commit(Draft.after(ANN, loaded, 1).timer(timer("a", NOW)).timer(timer("b", NOW)));
    commit(Draft.after(ANN, loaded, 2).timer(timer("a", NOW.plusSeconds(1))).endedTimer("b"));
    assertEquals(List.of(timer("a", NOW.plusSeconds(1))), load(ANN).timers());
  }

  @Test
  void otherChangesAreStoredIfOneCannotBeStored() {
    List<ActorId> actors = IntStream.range(0, 20).mapToObj(i -> new ActorId("t", "n" + i)).toList();
    List<Loaded> loaded = store.load(actors, NOW);
    List<Change> changes = new ArrayList<>();
    for (int i = 0; i < actors.size(); i++) {
      String text = i == 7 ? "\"\ud83d\"" : i == 8 ? "\"\0\"" : "\"fine\"";
      changes.add(Draft.after(actors.get(i), loaded.get(i), 1).state(text).change());
    }
    List<Outcome> outcomes = store.commit(changes);
    for (int i = 0; i < actors.size(); i++) {
      if (i == 7 || i == 8) {
        Exception cause = assertInstanceOf(Outcome.Rejected.class, outcomes.get(i)).cause();
        assertTrue(cause.getMessage().contains("t:n" + i), cause.getMessage());
      } else {
        assertEquals(STORED, outcomes.get(i));
      }
    }
    loaded = store.load(actors, NOW);
    assertEquals(18, loaded.stream().filter(each -> each.state().isPresent()).count());
  }

  @Test
  void anEmptyGroupIsFine() {
    assertEquals(List.of(), store.commit(List.of()));
    assertEquals(List.of(), store.load(List.of(), NOW));
    assertEquals(List.of(), store.isOwner(List.of()));
    assertEquals(List.of(), store.replies(List.of()));
  }

  @Test
  void aStateOf10MegabytesIsStored() {
    Loaded loaded = load(ANN);
    String large = "\"" + "x".repeat(10_000_000) + "\"";
    assertEquals(STORED, commit(Draft.after(ANN, loaded, 1).state(large)));
    assertTrue(load(ANN).state().orElseThrow().equals(large));
  }

  @Test
  void aStateThatIsTooLargeIsRejectedWithItsSize() {
    Loaded loaded = load(ANN);
    String large = "\"" + "x".repeat(70_000_000) + "\"";
    Outcome outcome = commit(Draft.after(ANN, loaded, 1).state(large));
    String cause = assertInstanceOf(Outcome.Rejected.class, outcome).cause().getMessage();
    assertTrue(cause.contains("account:ann has 70,000,002 characters"), cause);
    assertEquals(STORED, commit(Draft.after(ANN, loaded, 1).state("1")));
  }

  @Test
  void namesAreAnyText() {
    List<String> names =
        List.of(
            "'; drop table talma_state; --",
            "a\0b",
            "a",
            "a\\0b",
            "\\",
            "\\\\",
            "\ud83d\ude00",
            "\ud83d",
            "\ude00",
            "?",
            "{\"a\",NULL}",
            "null",
            " ",
            "\n\t",
            "É",
            "E\u0301",
            "x".repeat(255),
            "\ud83d\ude00".repeat(127) + "x",
            "€".repeat(255));
    List<ActorId> actors = names.stream().map(name -> new ActorId("t", name)).toList();
    List<Loaded> loaded = store.load(actors, NOW);
    List<Change> changes = new ArrayList<>();
    for (int i = 0; i < actors.size(); i++) {
      changes.add(
          Draft.after(actors.get(i), loaded.get(i), 1)
              .state("" + i)
              .wake(NOW)
              .timer(timer(names.get(i), NOW))
              .sent(message(i, actors.get(i)))
              .reply(new StoredReply(names.get(i), "" + i, NOW))
              .change());
    }
    assertEquals(Collections.nCopies(names.size(), STORED), store.commit(changes));
    loaded = store.load(actors, NOW);
    for (int i = 0; i < actors.size(); i++) {
      assertEquals(
          new Loaded(
              loaded.get(i).epoch(),
              1,
              Optional.of("" + i),
              List.of(timer(names.get(i), NOW)),
              List.of(message(i, actors.get(i)))),
          loaded.get(i));
      assertEquals(
          List.of(Optional.of(new StoredReply(names.get(i), "" + i, NOW))),
          store.replies(List.of(new RequestId(actors.get(i), names.get(i)))));
    }
    assertEquals(List.copyOf(actors).size(), store.due("t", NOW, 100).size());
    assertTrue(store.due("t", NOW, 100).containsAll(actors));
  }

  @Test
  void microsecondsAreKept() {
    Loaded loaded = load(ANN);
    Instant fine = NOW.plusNanos(999);
    commit(
        Draft.after(ANN, loaded, 1)
            .timer(timer("a", fine))
            .timer(timer("b", Instant.MAX))
            .timer(timer("c", Instant.MIN)));
    assertEquals(
        List.of(
            Instant.parse("0001-01-01T00:00:00Z"),
            NOW,
            Instant.parse("9999-12-31T23:59:59.999999Z")),
        load(ANN).timers().stream().map(StoredTimer::due).toList());
  }

  // --- replies

  @Test
  void repliesAreFoundByActorAndRequest() {
    Loaded loaded = load(ANN);
    StoredReply five = new StoredReply("five", "5", NOW);
    StoredReply none = new StoredReply("none", "", NOW);
    commit(Draft.after(ANN, loaded, 1).reply(five).reply(none));
    assertEquals(
        List.of(Optional.of(none), Optional.empty(), Optional.of(five), Optional.empty()),
        store.replies(
            List.of(
                new RequestId(ANN, "none"),
                new RequestId(BOB, "five"),
                new RequestId(ANN, "five"),
                new RequestId(ANN, "six"))));
  }

  @Test
  void secondReplyToSameRequestIsRefused() {
    StoredReply first = new StoredReply("r", "1", NOW);
    assertEquals(STORED, commit(Draft.after(ANN, load(ANN), 1).state("1").reply(first)));
    Loaded next = load(ANN);
    Draft second = Draft.after(ANN, next, 1).state("2").reply(new StoredReply("r", "2", NOW));
    assertEquals(new Outcome.NotOwner(), commit(second));
    assertEquals(Optional.of("1"), load(ANN).state());
    assertEquals(List.of(Optional.of(first)), store.replies(List.of(new RequestId(ANN, "r"))));
  }

  @Test
  void lateReplyReplacesEmptyOne() {
    Loaded loaded = load(ANN);
    commit(Draft.after(ANN, loaded, 1).reply(new StoredReply("r", "", NOW)));
    StoredReply late = new StoredReply("r", "1", NOW.plusSeconds(1));
    StoredReply unknown = new StoredReply("unknown", "1", NOW);
    assertEquals(STORED, commit(Draft.after(ANN, loaded, 2).lateReply(late).lateReply(unknown)));
    assertEquals(
        List.of(Optional.of(late), Optional.empty()),
        store.replies(List.of(new RequestId(ANN, "r"), new RequestId(ANN, "unknown"))));
  }

  /// The id of a message contains the names of its sender and its receiver, so it can be long.
  @Test
  void theIdOfARequestMayBeLong() {
    Loaded loaded = load(ANN);
    String id = "€".repeat(255) + ":" + "€".repeat(255) + "/";
    StoredReply one = new StoredReply(id + 1, "1", NOW);
    StoredReply two = new StoredReply(id + 2, "2", NOW);
    assertEquals(STORED, commit(Draft.after(ANN, loaded, 1).reply(one).reply(two)));
    assertEquals(
        List.of(Optional.of(two), Optional.of(one), Optional.empty()),
        store.replies(
            List.of(
                new RequestId(ANN, id + 2),
                new RequestId(ANN, id + 1),
                new RequestId(ANN, id + 3))));
  }

  @Test
  void theKeyOfATimerHasUpTo255Characters() {
    Loaded loaded = load(ANN);
    Outcome outcome = commit(Draft.after(ANN, loaded, 1).timer(timer("x".repeat(256), NOW)));
    assertInstanceOf(Outcome.Rejected.class, outcome);
  }

  // --- time

  @Test
  void actorsToWakeComeInOrderOfTheirWakeTimes() {
    List<ActorId> actors = IntStream.range(0, 5).mapToObj(i -> new ActorId("t", "n" + i)).toList();
    List<Loaded> loaded = store.load(actors, NOW);
    int[] seconds = {3, 1, 9, 2, 0};
    for (int i = 0; i < 5; i++) {
      commit(Draft.after(actors.get(i), loaded.get(i), 1).wake(NOW.plusSeconds(seconds[i])));
    }
    assertEquals(List.of(), store.due("t", NOW.minusMillis(1), 10));
    assertEquals(List.of(actors.get(4)), store.due("t", NOW, 10));
    List<ActorId> all = List.of(actors.get(4), actors.get(1), actors.get(3), actors.get(0));
    assertEquals(all, store.due("t", NOW.plusSeconds(8), 10));
    assertEquals(all.subList(0, 2), store.due("t", NOW.plusSeconds(8), 2));
    commit(Draft.after(actors.get(4), loaded.get(4), 2));
    assertEquals(all.subList(1, 4), store.due("t", NOW.plusSeconds(8), 10));
  }

  @Test
  void cleaningDeletesOldRepliesAndExpiredStates() {
    Loaded ann = load(ANN);
    Loaded bob = load(BOB);
    StoredReply old = new StoredReply("old", "1", NOW.minusSeconds(1));
    StoredReply recent = new StoredReply("new", "2", NOW);
    commit(Draft.after(ANN, ann, 1).state("1").expires(NOW).reply(old).reply(recent));
    commit(Draft.after(BOB, bob, 1).state("2").expires(NOW.plusSeconds(1)));
    clean(NOW, NOW, NOW);
    assertEquals(
        List.of(Optional.empty(), Optional.of(recent)),
        store.replies(List.of(new RequestId(ANN, "old"), new RequestId(ANN, "new"))));
    assertEquals(STORED, commit(Draft.after(ANN, ann, 2)), "cleaning does not change the owner");
    Instant before = NOW.minusSeconds(60);
    List<Loaded> loaded = store.load(List.of(ANN, BOB), before);
    assertEquals(Optional.empty(), loaded.get(0).state());
    assertEquals(Optional.of("2"), loaded.get(1).state());
  }

  /// As long as a message is in the store, its sender may send it again.
  @Test
  void cleaningForgetsMessageOnceItsSenderHasDeletedIt() {
    Loaded ann = load(ANN);
    Loaded bob = load(BOB);
    MessageId first = new MessageId(ANN, 1);
    MessageId second = new MessageId(ANN, 2);
    commit(Draft.after(ANN, ann, 1).sent(message(1, BOB)).sent(message(2, BOB)));
    commit(
        Draft.after(BOB, bob, 1)
            .reply(new StoredReply("1", "", NOW, Optional.of(first)))
            .reply(new StoredReply("2", "", NOW, Optional.of(second))));
    commit(Draft.after(ANN, ann, 2).confirmed(1));
    Instant later = NOW.plusSeconds(1);
    clean(NOW, NOW, later);
    assertEquals(List.of(true, true), knownToBob("1", "2"));
    clean(NOW, later, later);
    assertEquals(List.of(false, true), knownToBob("1", "2"));
    clean(later, later, later);
    assertEquals(List.of(false, true), knownToBob("1", "2"), "however old the message is");
  }

  private void clean(Instant repliesBefore, Instant messagesBefore, Instant now) {
    while (store.clean(repliesBefore, messagesBefore, now)) {
      // more is left
    }
  }

  private List<Boolean> knownToBob(String... requests) {
    return store
        .replies(Stream.of(requests).map(request -> new RequestId(BOB, request)).toList())
        .stream()
        .map(Optional::isPresent)
        .toList();
  }

  @Test
  void anExpiredStateIsNotLoaded() {
    Loaded loaded = load(ANN);
    commit(Draft.after(ANN, loaded, 1).state("1").expires(NOW.plusSeconds(1)));
    assertEquals(Optional.of("1"), load(ANN).state());
    Loaded expired = store.load(List.of(ANN), NOW.plusSeconds(1)).getFirst();
    assertEquals(Optional.empty(), expired.state());
    commit(Draft.after(ANN, expired, 1));
    assertEquals(Optional.empty(), load(ANN).state(), "it does not come back");
  }

  // --- threads

  /// Two owners load the same actors again and again, in groups of random order. Each owner counts
  /// its accepted changes. If an owner could still store changes of an actor after the other owner
  /// has loaded the actor, the number of accepted changes would be wrong.
  @Test
  void twoOwnersThatWriteTheSameActorsNeitherBlockNorOverwriteEachOther() throws Exception {
    int actors = 100;
    AtomicIntegerArray accepted = new AtomicIntegerArray(actors);
    List<Throwable> failures = Collections.synchronizedList(new ArrayList<>());
    List<Thread> owners = new ArrayList<>();
    for (int owner = 0; owner < 2; owner++) {
      Random random = new Random(owner);
      owners.add(
          Thread.ofPlatform()
              .start(
                  () -> {
                    try {
                      fight(random, accepted);
                    } catch (Throwable e) {
                      failures.add(e);
                    }
                  }));
    }
    for (Thread owner : owners) {
      owner.join();
    }
    assertEquals(List.of(), failures);
    for (int i = 0; i < actors; i++) {
      Loaded loaded = load(fighter(i));
      assertEquals(accepted.get(i), loaded.revision());
      assertEquals(accepted.get(i), loaded.outbox().size());
    }
  }

  /// {@return an actor whose name begins with `n` or `N`} The language settings of a database
  /// determine how it sorts such names.
  private static ActorId fighter(int i) {
    return new ActorId("t", (i % 2 == 0 ? "n" : "N") + i);
  }

  private void fight(Random random, AtomicIntegerArray accepted) {
    for (int round = 0; round < 20; round++) {
      List<Integer> order = new ArrayList<>(IntStream.range(0, accepted.length()).boxed().toList());
      Collections.shuffle(order, random);
      List<ActorId> actors = order.stream().map(StoreContract::fighter).toList();
      List<Loaded> loaded = store.load(actors, NOW);
      for (int step = 1; step <= 2; step++) {
        List<Change> changes = new ArrayList<>();
        for (int i = 0; i < actors.size(); i++) {
          Loaded each = loaded.get(i);
          changes.add(
              Draft.after(actors.get(i), each, step)
                  .state("" + each.epoch())
                  .sent(message(each.revision() + step, BOB))
                  .change());
        }
        List<Outcome> outcomes = store.commit(changes);
        for (int i = 0; i < outcomes.size(); i++) {
          if (outcomes.get(i).equals(STORED)) {
            accepted.incrementAndGet(order.get(i));
          }
        }
      }
    }
  }
}
