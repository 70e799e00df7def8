package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.talma.durable.Loaded;
import dev.talma.durable.Store.Outcome;
import dev.talma.durable.Store.RequestId;
import dev.talma.durable.StoredReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests [Store#replies].
class ReplyContractTest extends OnEachStore {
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

  /// SQLite writes and reads such groups in parts of 32 rows.
  @ParameterizedTest
  @ValueSource(ints = {31, 32, 33, 64, 100})
  void eachReplyOfLargeGroupIsFound(int size) {
    Draft draft = Draft.after(ANN, load(ANN), 1);
    List<RequestId> requests = new ArrayList<>();
    List<Optional<StoredReply>> expected = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      StoredReply reply = new StoredReply("r" + i, Integer.toString(i), NOW.plusSeconds(i));
      draft = draft.reply(reply);
      requests.addAll(List.of(new RequestId(ANN, "r" + i), new RequestId(BOB, "r" + i)));
      expected.addAll(List.of(Optional.of(reply), Optional.empty()));
    }
    assertEquals(STORED, commit(draft));
    assertEquals(expected, store.replies(requests));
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
}
