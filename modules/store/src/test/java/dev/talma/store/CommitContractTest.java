package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActorId;
import dev.talma.durable.Change;
import dev.talma.durable.Loaded;
import dev.talma.durable.Store.Outcome;
import dev.talma.durable.Store.RequestId;
import dev.talma.durable.StoredReply;
import dev.talma.durable.StoredTimer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests [Store#commit].
class CommitContractTest extends OnEachStore {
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
    List<Loaded> loaded = store.load(actors, NOW, ALL_MESSAGES);
    long _ = load(actors.get(2)).epoch();
    List<Change> changes = new ArrayList<>();
    for (int i = 0; i < actors.size(); i++) {
      changes.add(Draft.after(actors.get(i), loaded.get(i), 1).state("" + i).change());
    }
    assertEquals(List.of(STORED, STORED, NOT_OWNER, STORED), commitAll(store, changes));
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
    List<Loaded> loaded = store.load(actors, NOW, ALL_MESSAGES);
    List<Change> changes = new ArrayList<>();
    for (int i = 0; i < actors.size(); i++) {
      String text = i == 7 ? "\"\ud83d\"" : i == 8 ? "\"\0\"" : "\"fine\"";
      changes.add(Draft.after(actors.get(i), loaded.get(i), 1).state(text).change());
    }
    List<Outcome> outcomes = commitAll(store, changes);
    for (int i = 0; i < actors.size(); i++) {
      if (i == 7 || i == 8) {
        Exception cause = assertInstanceOf(Outcome.Rejected.class, outcomes.get(i)).cause();
        assertTrue(cause.getMessage().contains("t:n" + i), cause.getMessage());
      } else {
        assertEquals(STORED, outcomes.get(i));
      }
    }
    loaded = store.load(actors, NOW, ALL_MESSAGES);
    assertEquals(18, loaded.stream().filter(each -> each.state().isPresent()).count());
  }

  @Test
  void anEmptyGroupIsFine() {
    assertEquals(List.of(), commitAll(store, List.of()));
    assertEquals(List.of(), store.load(List.of(), NOW, ALL_MESSAGES));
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
    List<Loaded> loaded = store.load(actors, NOW, ALL_MESSAGES);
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
    assertEquals(Collections.nCopies(names.size(), STORED), commitAll(store, changes));
    loaded = store.load(actors, NOW, ALL_MESSAGES);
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
}
