package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.durable.Loaded;
import dev.talma.durable.Store;
import dev.talma.durable.Store.Outcome;
import dev.talma.durable.StoreException;
import dev.talma.testkit.Await;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class MemoryStoreTest extends StoreFixture {
  private final MemoryStore memory = new MemoryStore();

  @Override
  Store open() {
    return memory;
  }

  @Test
  void aHeldStoreWaitsUntilItIsReleased() {
    memory.hold();
    CompletableFuture<Loaded> loaded = CompletableFuture.supplyAsync(() -> load(ANN));
    Await.until("the call waits", () -> memory.waiting() == 1);
    memory.release();
    assertEquals(0, loaded.join().revision());
  }

  @Test
  void aDisconnectedStoreChangesNothing() {
    Loaded loaded = load(ANN);
    memory.disconnect();
    assertThrows(StoreException.class, () -> commit(Draft.after(ANN, loaded, 1).state("1")));
    memory.reconnect();
    assertEquals(0, load(ANN).revision());
  }

  @Test
  void aLostAnswerComesAfterTheCommit() {
    Loaded loaded = load(ANN);
    memory.loseNextAnswer();
    Draft change = Draft.after(ANN, loaded, 1).state("1");
    assertThrows(StoreException.class, () -> commit(change));
    assertEquals(Optional.of("1"), memory.state(ANN));
    assertEquals(new Outcome.Stored(), commit(change));
    assertEquals(2, memory.commits());
  }

  @Test
  void aTestCanHaveAChangeRejected() {
    Loaded loaded = load(ANN);
    memory.rejectNext(ANN);
    Draft change = Draft.after(ANN, loaded, 1).state("1");
    assertInstanceOf(Outcome.Rejected.class, commit(change));
    assertEquals(new Outcome.Stored(), commit(change));
  }

  @Test
  void aTestCanTakeAnActorOver() {
    Loaded loaded = load(ANN);
    memory.takeOver(ANN);
    assertEquals(new Outcome.NotOwner(), commit(Draft.after(ANN, loaded, 1).state("1")));
  }
}
