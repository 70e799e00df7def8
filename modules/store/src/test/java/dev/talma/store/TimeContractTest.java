package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.durable.ActorId;
import dev.talma.durable.Loaded;
import dev.talma.durable.Store.RequestId;
import dev.talma.durable.StoredReply;
import dev.talma.durable.StoredReply.MessageId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests [Store#due] and [Store#clean].
class TimeContractTest extends OnEachStore {
  @Test
  void actorsToWakeComeInOrderOfTheirWakeTimes() {
    List<ActorId> actors = IntStream.range(0, 5).mapToObj(i -> new ActorId("t", "n" + i)).toList();
    List<Loaded> loaded = store.load(actors, NOW, ALL_MESSAGES);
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
    List<Loaded> loaded = store.load(List.of(ANN, BOB), before, ALL_MESSAGES);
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
    Loaded expired = store.load(List.of(ANN), NOW.plusSeconds(1), ALL_MESSAGES).getFirst();
    assertEquals(Optional.empty(), expired.state());
    commit(Draft.after(ANN, expired, 1));
    assertEquals(Optional.empty(), load(ANN).state(), "it does not come back");
  }
}
