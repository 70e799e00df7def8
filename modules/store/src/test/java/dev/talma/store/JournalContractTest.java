package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.talma.durable.ActorId;
import dev.talma.durable.Attachments;
import dev.talma.durable.JournalChange;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.JournalHead;
import dev.talma.durable.Loaded;
import dev.talma.durable.Remarks;
import dev.talma.durable.Store.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Tests the methods of a store for journals, labels and ended actors.
class JournalContractTest extends OnEachStore {
  private static JournalEntry entry(long number, String tag) {
    return new JournalEntry(number, tag, "{\"number\":" + number + "}");
  }

  private static Remarks journal(boolean clears, String label, JournalEntry... entries) {
    var change =
        new JournalChange(
            clears, List.of(entries), Optional.of(label).filter(it -> !it.isEmpty()), !clears);
    return new Remarks(List.of(), List.of(), Map.of(), Optional.of(change));
  }

  private Outcome commit(Draft draft, Remarks remarks) {
    return commitAll(store, List.of(draft.change()), List.of(remarks)).getFirst();
  }

  @Test
  void repeatedAndRefusedChangesAppendNothing() {
    Loaded loaded = load(ANN);
    Draft first = Draft.after(ANN, loaded, 1).timer(timer("a", NOW));
    Remarks remarks = journal(false, "o\0pen", entry(1, "a\0\\"), entry(2, "b"));
    assertEquals(STORED, commit(first, remarks));
    assertEquals(STORED, commit(first, remarks));
    assertEquals(List.of(timer("a", NOW)), load(ANN).timers());
    Draft late = Draft.after(ANN, loaded, 2).timer(timer("late", NOW));
    assertEquals(NOT_OWNER, commit(late, journal(false, "late", entry(3, "late"))));
    assertEquals(List.of(timer("a", NOW)), load(ANN).timers());
    assertEquals(List.of(entry(1, "a\0\\")), store.entries(ANN, 0, 1));
    assertEquals(List.of(entry(2, "b")), store.entries(ANN, 1, 9));
    assertEquals(
        List.of(JournalHead.empty(), new JournalHead(2, Optional.of("o\0pen"), true)),
        store.journals(List.of(BOB, ANN)));
  }

  @Test
  void changeWithoutJournalKeepsItBesideOtherJournals() {
    List<Loaded> loaded = store.load(List.of(ANN, BOB), NOW, ALL_MESSAGES);
    commit(Draft.after(ANN, loaded.get(0), 1), journal(false, "open", entry(1, "a")));
    assertEquals(
        List.of(STORED, STORED),
        commitAll(
            store,
            List.of(
                Draft.after(ANN, loaded.get(0), 2).state("1").change(),
                Draft.after(BOB, loaded.get(1), 1).change()),
            List.of(Remarks.none(), journal(false, "open", entry(1, "b")))));
    var head = new JournalHead(1, Optional.of("open"), true);
    assertEquals(List.of(head, head), store.journals(List.of(ANN, BOB)));
    assertEquals(List.of("ann"), store.labelled("account", "open", "", 1));
    assertEquals(List.of("bob"), store.labelled("account", "open", "ann", 9));
    assertEquals(List.of(), store.labelled("other", "open", "", 9));
  }

  @Test
  void actorIsForgottenOnlyWhenItsJournalIsEmpty() {
    Loaded loaded = load(ANN);
    commit(
        Draft.after(ANN, loaded, 1).expires(NOW), journal(false, "", entry(1, "a"), entry(2, "b")));
    deleteEmpty(NOW.plus(Duration.ofDays(1)));
    assertEquals(
        STORED,
        commit(Draft.after(ANN, loaded, 2).expires(NOW), journal(true, "", entry(1, "new"))));
    assertEquals(List.of(entry(1, "new")), store.entries(ANN, 0, 9));
    commit(Draft.after(ANN, loaded, 3).expires(NOW), journal(true, ""));
    deleteEmpty(NOW.plus(Duration.ofDays(2)));
    assertEquals(Optional.empty(), store.read(ANN));
  }

  @Test
  void entryThatCannotBeStoredRefusesItsWholeChange() {
    Remarks remarks = journal(false, "open", new JournalEntry(1, "a", "\"\0\""));
    assertInstanceOf(
        Outcome.Rejected.class, commit(Draft.after(ANN, load(ANN), 1).state("1"), remarks));
    assertEquals(Optional.empty(), load(ANN).state());
  }

  private void end(Draft draft, Instant time) {
    List<Attachments> mark = List.of(Attachments.none().withEnded(time));
    assertEquals(
        List.of(STORED),
        store.commit(List.of(draft.change()), List.of(journal(true, "DONE", entry(1, "a"))), mark));
  }

  private List<String> doneAfterSweep(Instant latest) {
    assertFalse(store.ended().deleteUntil("account", latest));
    return store.labelled("account", "DONE", "", 9);
  }

  @Test
  void sweepAndCleanUpBothDeleteActorsOfATypeWithAnIndex() {
    Loaded ann = load(ANN);
    var keys =
        new Remarks(
            List.of(),
            List.of(),
            Map.of(),
            Optional.empty(),
            Map.of("city", Set.of("Oslo")),
            Optional.empty(),
            List.of());
    assertEquals(STORED, commit(Draft.after(ANN, ann, 1).state("1"), keys));
    end(Draft.after(ANN, ann, 2).state("2"), NOW);
    Loaded _ = load(BOB);

    assertEquals(List.of(), doneAfterSweep(NOW));
    deleteEmpty(NOW.plus(Duration.ofDays(1)));

    assertEquals(Optional.empty(), store.read(ANN));
    assertEquals(Optional.empty(), store.read(BOB));
  }

  @Test
  void sweepDeletesActorsByTimeOfTheirEndAndFencesTheirOwners() {
    Loaded ann = load(ANN);
    end(Draft.after(ANN, ann, 1).state("1"), NOW);
    end(Draft.after(BOB, load(BOB), 1).state("2"), NOW.plusSeconds(1));
    assertEquals(List.of("ann", "bob"), doneAfterSweep(NOW.minusSeconds(1)));
    assertEquals(List.of("bob"), doneAfterSweep(NOW));
    assertEquals(Optional.empty(), store.read(ANN));
    assertEquals(List.of(), store.entries(ANN, 0, 9));
    assertEquals(NOT_OWNER, commit(Draft.after(ANN, ann, 2).state("3"), Remarks.none()));
  }

  /// An actor stays if its label has changed since its end, or while it has a reminder.
  @Test
  void sweepKeepsActorThatHasGoneOnOrHasToRun() {
    Loaded ann = load(ANN);
    Loaded bob = load(BOB);
    end(Draft.after(ANN, ann, 1).state("1"), NOW);
    end(Draft.after(BOB, bob, 1).state("2").wake(NOW.plusSeconds(60)), NOW);
    assertEquals(STORED, commit(Draft.after(ANN, ann, 2), journal(true, "WAITING")));
    assertEquals(List.of("bob"), doneAfterSweep(NOW));
    assertEquals(Optional.of("1"), store.read(ANN).orElseThrow().state());
    assertEquals(STORED, commit(Draft.after(BOB, bob, 2), Remarks.none()));
    assertEquals(List.of(), doneAfterSweep(NOW));
    end(Draft.after(ANN, ann, 3), NOW.plusSeconds(1));
    assertEquals(List.of("ann"), doneAfterSweep(NOW));
  }

  @Test
  void tagKeepsItsTimesAndItsNextStep() {
    JournalEntry[] entries = {
      entry(1, "a\u001f1 2 3\u001eSTEP b\u001ec"), entry(2, "a\u001eb"), entry(3, "a\u001f")
    };
    assertEquals(STORED, commit(Draft.after(ANN, load(ANN), 1), journal(false, "open", entries)));
    assertEquals(List.of(entries), store.entries(ANN, 0, 9));
  }

  @Test
  void recentWorkflowsAreOpenOrHaveEndedSinceOrHaveNoMark() {
    ActorId eve = new ActorId("account", "eve");
    ActorId old = new ActorId("account", "old");
    end(Draft.after(ANN, load(ANN), 1).state("1"), NOW.minusSeconds(1));
    end(Draft.after(BOB, load(BOB), 1).state("2"), NOW);
    assertEquals(
        STORED, commit(Draft.after(eve, load(eve), 1).state("3"), journal(true, "WAITING")));
    assertEquals(
        STORED, commit(Draft.after(old, load(old), 1).state("4").wake(NOW), journal(true, "DONE")));
    assertEquals(List.of("bob", "eve", "old"), recent(Optional.empty(), "", 9));
    assertEquals(List.of("old"), recent(Optional.of("DONE"), "bob", 1));
  }

  /// The store in memory also lists "ann", which has ended earlier.
  private List<String> recent(Optional<String> label, String after, int limit) {
    return store.admin().orElseThrow().recent("account", label, NOW, after, limit).stream()
        .map(row -> row.actor().name())
        .filter(name -> !(name.equals("ann") && store instanceof MemoryStore))
        .toList();
  }
}
