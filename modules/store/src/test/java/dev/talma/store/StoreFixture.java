package dev.talma.store;

import dev.talma.durable.ActorId;
import dev.talma.durable.Attachments;
import dev.talma.durable.BlockedActorsException;
import dev.talma.durable.Change;
import dev.talma.durable.Loaded;
import dev.talma.durable.Remarks;
import dev.talma.durable.Store;
import dev.talma.durable.Store.Outcome;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredTimer;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/// The base of tests that call a store.
abstract class StoreFixture {
  static final Instant NOW = Instant.parse("2026-01-31T12:00:00.123456Z");
  static final int ALL_MESSAGES = Integer.MAX_VALUE;
  static final ActorId ANN = new ActorId("account", "ann");
  static final ActorId BOB = new ActorId("account", "bob");

  static final Outcome STORED = new Outcome.Stored();
  static final Outcome NOT_OWNER = new Outcome.NotOwner();

  Store store;

  /// {@return a new store} If the test has closed a store before, the new store has the same data.
  abstract Store open();

  @BeforeEach
  void openStore() {
    store = open();
  }

  @AfterEach
  void closeStore() {
    if (store != null) { // null if the test is skipped
      store.close();
    }
  }

  Loaded load(ActorId actor) {
    return store.load(List.of(actor), NOW, ALL_MESSAGES).getFirst();
  }

  Outcome commit(Draft draft) {
    return commitAll(store, List.of(draft.change())).getFirst();
  }

  static List<Outcome> commitAll(Store store, List<Change> changes) {
    return commitAll(store, changes, Collections.nCopies(changes.size(), Remarks.none()));
  }

  static List<Outcome> commitAll(Store store, List<Change> changes, List<Remarks> remarks) {
    return store.commit(changes, remarks, Collections.nCopies(changes.size(), Attachments.none()));
  }

  /// Repeats a call, as the runtime does, while another transaction blocks it.
  static <T> T unblocked(Supplier<T> call) {
    while (true) {
      try {
        return call.get();
      } catch (BlockedActorsException _) {
        // the call has waited for the lock, so the next one needs no pause
      }
    }
  }

  void deleteEmpty(Instant now) {
    while (store.deleteEmpty(now)) {
      // more is left
    }
  }

  static StoredMessage message(long number, ActorId target) {
    return new StoredMessage(number, target, NOW, "{\"number\":" + number + "}");
  }

  static StoredTimer timer(String key, Instant due) {
    return new StoredTimer(key, due, Optional.empty(), "{\"key\":1}");
  }

  void clean(Instant repliesBefore, Instant messagesBefore, Instant now) {
    while (store.clean(repliesBefore, messagesBefore, now)) {
      // more is left
    }
  }
}
