package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActorId;
import dev.talma.durable.Loaded;
import dev.talma.durable.Remarks;
import dev.talma.durable.RequestNote;
import dev.talma.durable.Store;
import dev.talma.durable.StoredFailure;
import dev.talma.durable.StoredFailure.Status;
import dev.talma.durable.StoredReply;
import dev.talma.durable.StoredReply.MessageId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the methods for failed work, notes on requests and revisions in all three stores.
class FailureContractTest extends OnEachStore {
  private static final ActorId ODD = new ActorId("account", "ann\\\0");

  private Loaded ann;

  @BeforeEach
  void loadAnn() {
    ann = load(ODD);
  }

  private static StoredFailure failure(String id, Status status, Instant time) {
    return new StoredFailure(
        id,
        ODD,
        BOB,
        Optional.empty(),
        7,
        NOW,
        "{\"a\":1}",
        status,
        3,
        1,
        time,
        "a NUL \0 and a \\");
  }

  private Store.Outcome commit(Draft draft, Remarks remarks) {
    return commitAll(store, List.of(draft.change()), List.of(remarks)).getFirst();
  }

  private Store.Outcome put(int revision, StoredFailure... failures) {
    return commit(
        Draft.after(ODD, ann, revision), new Remarks(List.of(failures), List.of(), Map.of()));
  }

  @Test
  void failuresAreReplacedAndEndedWithTheirChange() {
    StoredFailure failing = failure("1", Status.FAILING, NOW);
    StoredFailure parked = failure("1", Status.PARKED, NOW.plusSeconds(1));
    put(1, failing);
    assertEquals(List.of(failing), store.failures(List.of(ODD, BOB)));
    assertFalse(store.discard("1"), "only parked work can be discarded");
    put(2, parked);
    assertEquals(List.of(), store.failures(List.of(ODD)));
    assertEquals(Optional.of(parked), store.parked("1"));
    commit(Draft.after(ODD, ann, 3), new Remarks(List.of(), List.of("1"), Map.of()));
    assertEquals(0, store.countParked());
  }

  @Test
  void formerOwnerCannotPark() {
    var _ = store.load(List.of(ODD), NOW, ALL_MESSAGES);
    assertEquals(new Store.Outcome.NotOwner(), put(1, failure("1", Status.PARKED, NOW)));
    assertEquals(0, store.countParked());
  }

  @Test
  void parkedWorkComesInPagesByTimeAndId() {
    StoredFailure first = failure("b", Status.PARKED, NOW);
    StoredFailure second = failure("c", Status.PARTLY_DONE, NOW);
    StoredFailure third = failure("a", Status.PARKED, NOW.plusSeconds(1));
    put(1, third, second, first, failure("d", Status.BEGUN, NOW));
    assertEquals(List.of(first, second), store.parkedAfter(Instant.MIN, "", 2));
    assertEquals(List.of(second, third), store.parkedAfter(NOW, "b", 5));
    assertTrue(store.discard("c"));
    assertEquals(2, store.countParked());
  }

  @Test
  void lateReplyBringsItsNote() {
    var begun = new RequestNote("Pay", Optional.of("{}"), Optional.empty());
    var failed = new RequestNote("Pay", Optional.of("{}"), Optional.of("declined \0"));
    var reply = new StoredReply("1", "", NOW);
    var ids = List.of(new Store.RequestId(ODD, "1"), new Store.RequestId(ODD, "2"));
    commit(
        Draft.after(ODD, ann, 1).reply(reply).reply(new StoredReply("2", "5", NOW)),
        new Remarks(List.of(), List.of(), Map.of("1", begun)));
    assertEquals(List.of(Optional.of(begun), Optional.empty()), store.notes(ids));
    commit(
        Draft.after(ODD, ann, 2).lateReply(reply),
        new Remarks(List.of(), List.of(), Map.of("1", failed)));
    assertEquals(List.of(Optional.of(failed), Optional.empty()), store.notes(ids));
  }

  @Test
  void idOfParkedMessageStaysUntilTheMessageIsDiscarded() {
    Loaded bob = store.load(List.of(BOB), NOW, ALL_MESSAGES).getFirst();
    commit(
        Draft.after(BOB, bob, 1)
            .reply(new StoredReply("7", "0", NOW, Optional.of(new MessageId(ODD, 7)))),
        Remarks.none());
    put(1, failure("1", Status.PARTLY_DONE, NOW));
    Instant later = NOW.plus(Duration.ofDays(400));
    var id = List.of(new Store.RequestId(BOB, "7"));
    store.clean(later, later, later);
    assertTrue(store.replies(id).getFirst().isPresent());
    store.discard("1");
    store.clean(later, later, later);
    assertEquals(List.of(Optional.empty()), store.replies(id));
  }

  @Test
  void actorIsCurrentOnlyWithStoredRevision() {
    put(1);
    var owned = new Store.Owned(ODD, ann.epoch());
    assertEquals(List.of(true, false), store.isCurrent(List.of(owned, owned), List.of(1L, 2L)));
  }
}
