package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActorId;
import dev.talma.durable.Change;
import dev.talma.durable.Loaded;
import dev.talma.durable.Store.Outcome;
import dev.talma.durable.Store.Owned;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredTimer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests [Store#load], and that only the last owner can write.
class LoadContractTest extends OnEachStore {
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
    List<Loaded> loaded = store.load(actors, NOW, ALL_MESSAGES);
    List<Change> changes = new ArrayList<>();
    for (int i = 0; i < actors.size(); i++) {
      changes.add(
          Draft.after(actors.get(i), loaded.get(i), 1)
              .state("\"" + actors.get(i) + "\"")
              .sent(message(i, actors.get(i)))
              .change());
    }
    assertEquals(Collections.nCopies(1000, STORED), commitAll(store, changes));
    Collections.shuffle(actors, new Random(2));
    loaded = store.load(actors, NOW, ALL_MESSAGES);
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

  /// Two owners load the same actors again and again, in groups of random order. Each owner counts
  /// its accepted changes. If an owner could still store changes of an actor after the other owner
  /// has loaded the actor, the number of accepted changes would be wrong.
  @Test
  @Tag("long")
  void twoOwnersThatWriteTheSameActorsNeitherBlockNorOverwriteEachOther() throws Exception {
    int actors = 100;
    AtomicIntegerArray accepted = new AtomicIntegerArray(actors);
    List<Throwable> failures = Collections.synchronizedList(new ArrayList<>());
    List<Thread> owners = new ArrayList<>();
    for (int owner = 0; owner < 2; owner++) {
      Random random = new Random(owner);
      owners.add(
          Thread.ofPlatform()
              .start(() -> {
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
      List<ActorId> actors = order.stream().map(LoadContractTest::fighter).toList();
      List<Loaded> loaded = unblocked(() -> store.load(actors, NOW, ALL_MESSAGES));
      for (int changeNumber = 1; changeNumber <= 2; changeNumber++) {
        List<Change> changes = new ArrayList<>();
        for (int i = 0; i < actors.size(); i++) {
          Loaded each = loaded.get(i);
          changes.add(
              Draft.after(actors.get(i), each, changeNumber)
                  .state("" + each.epoch())
                  .sent(message(each.revision() + changeNumber, BOB))
                  .change());
        }
        List<Outcome> outcomes = unblocked(() -> commitAll(store, changes));
        for (int i = 0; i < outcomes.size(); i++) {
          if (outcomes.get(i).equals(STORED)) {
            accepted.incrementAndGet(order.get(i));
          }
        }
      }
    }
  }
}
