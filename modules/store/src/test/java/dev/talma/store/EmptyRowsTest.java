package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActorId;
import dev.talma.durable.Loaded;
import dev.talma.durable.Remarks;
import dev.talma.durable.Store;
import dev.talma.durable.StoredFailure;
import dev.talma.durable.StoredReply;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests [Store#deleteEmpty] and [Store#keep].
class EmptyRowsTest extends OnEachStore {
  private static final Instant END = NOW.plus(Store.LEASE);

  @Test
  @Tag("DU-38")
  @Tag("long")
  void actorThatWasOnlyLoadedIsForgottenAfterItsLease() {
    Loaded loaded = load(ANN);
    deleteEmpty(END.minusSeconds(1));
    assertEquals(Optional.of(loaded), store.read(ANN));
    deleteEmpty(END);
    assertEquals(Optional.empty(), store.read(ANN));
  }

  @Test
  @Tag("DU-38")
  void forgottenActorFencesAllItsFormerOwners() {
    Loaded first = load(ANN);
    Loaded second = load(ANN);
    commit(Draft.after(ANN, second, 1).state("1"));
    commit(Draft.after(ANN, second, 2).deleted().expires(END));
    deleteEmpty(END);
    assertEquals(NOT_OWNER, commit(Draft.after(ANN, first, 1).state("2")));
    assertEquals(NOT_OWNER, commit(Draft.after(ANN, second, 3).state("3")));
    assertEquals(Optional.empty(), store.read(ANN));
    Loaded third = load(ANN);
    assertTrue(third.epoch() > second.epoch());
    assertEquals(NOT_OWNER, commit(Draft.after(ANN, first, 1).state("2")));
    assertEquals(STORED, commit(Draft.after(ANN, third, 1).state("4")));
  }

  @Test
  @Tag("DU-38")
  void expiredStateGoesAtOnceAndItsRowAfterLease() {
    Loaded loaded = load(ANN);
    commit(Draft.after(ANN, loaded, 1).state("1").expires(NOW));
    deleteEmpty(NOW);
    assertEquals(List.of(true), store.isOwner(List.of(new Store.Owned(ANN, loaded.epoch()))));
    assertEquals(
        Optional.empty(),
        store.load(List.of(ANN), NOW.minusSeconds(1), ALL_MESSAGES).getFirst().state());
    deleteEmpty(END);
    assertEquals(Optional.empty(), store.read(ANN));
  }

  @Test
  @Tag("DU-38")
  void keptActorsStayOwnersAndStatesKeepTheirExpiry() {
    ActorId fresh = new ActorId("account", "fresh");
    Loaded empty = load(ANN);
    Loaded expired = load(BOB);
    commit(Draft.after(BOB, expired, 1).state("1").expires(NOW));
    commit(Draft.after(fresh, load(fresh), 1).state("2"));
    Instant later = NOW.plus(Duration.ofDays(1));
    store.keep(List.of(ANN, BOB, fresh, new ActorId("account", "unknown")), later);
    deleteEmpty(later);
    assertEquals(STORED, commit(Draft.after(ANN, empty, 1)));
    assertEquals(STORED, commit(Draft.after(BOB, expired, 2)));
    assertEquals(Optional.empty(), load(BOB).state());
    deleteEmpty(later.plus(Duration.ofDays(1)));
    assertEquals(Optional.of("2"), load(fresh).state());
  }

  @Test
  @Tag("DU-38")
  @Tag("long")
  void changeThatKeepsExpiredStateDoesNotShortenLease() {
    Loaded loaded = load(ANN);
    commit(Draft.after(ANN, loaded, 1).state("1").expires(NOW));
    store.keep(List.of(ANN), NOW);
    commit(Draft.after(ANN, loaded, 2).expires(NOW.plusSeconds(30)));
    deleteEmpty(NOW.plusSeconds(60));
    assertEquals(STORED, commit(Draft.after(ANN, loaded, 3)));
  }

  @Test
  @Tag("DU-38")
  void timersAndMessagesKeepTheirActors() {
    commit(Draft.after(ANN, load(ANN), 1).timer(timer("a", NOW)).expires(END));
    commit(Draft.after(BOB, load(BOB), 1).sent(message(1, ANN)).expires(END));
    deleteEmpty(END.plus(Duration.ofDays(9)));
    assertEquals(1, store.read(ANN).orElseThrow().timers().size());
    assertEquals(1, store.read(BOB).orElseThrow().outbox().size());
  }

  @Test
  @Tag("DU-38")
  void parkedWorkKeepsItsOwnerUntilItIsDiscarded() {
    var parked =
        new StoredFailure(
            "id",
            ANN,
            BOB,
            Optional.empty(),
            7,
            NOW,
            "1",
            StoredFailure.Status.PARKED,
            1,
            0,
            NOW,
            "");
    commitAll(
        store,
        List.of(Draft.after(ANN, load(ANN), 1).expires(END).change()),
        List.of(new Remarks(List.of(parked), List.of(), Map.of())));
    deleteEmpty(END);
    assertEquals(1, store.read(ANN).orElseThrow().revision());
    assertTrue(store.discard("id"));
    deleteEmpty(END.plus(Duration.ofHours(1)));
    assertEquals(Optional.empty(), store.read(ANN));
  }

  @Test
  @Tag("DU-38")
  void forgottenActorRemembersItsRequests() {
    StoredReply reply = new StoredReply("r", "1", NOW);
    commit(Draft.after(ANN, load(ANN), 1).reply(reply).expires(END));
    deleteEmpty(END);
    assertEquals(Optional.empty(), store.read(ANN));
    assertEquals(
        List.of(Optional.of(reply)), store.replies(List.of(new Store.RequestId(ANN, "r"))));
  }
}
