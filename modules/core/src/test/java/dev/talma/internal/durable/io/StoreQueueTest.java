package dev.talma.internal.durable.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StoreQueueTest {
  private static final ActorType<String> WITH_JOURNAL =
      ActorType.of("log", String.class, () -> Actor.of(String.class, (_, _) -> {}))
          .withState(String.class)
          .durable()
          .withJournal();

  @Test
  @Tag("DU-35")
  void tasksOfJournalsAreServedWhileOtherGroupsHang() {
    StoreQueue queue = new StoreQueue(() -> true);
    for (String name : List.of("hangs", "hangs too", "gathers")) {
      ActorId actor = new ActorId("log", name);
      StoreTask load = new StoreTask.Load(actor, WITH_JOURNAL, new CompletableFuture<>());
      assertTrue(queue.add(actor, load));
      assertEquals(List.of(load), queue.take().tasks);
    }
  }

  @Test
  @Tag("DU-35")
  void singleTaskIsServedWhileALargeGroupHangs() {
    StoreQueue queue = new StoreQueue(() -> true);
    for (int size : List.of(100, 1)) {
      for (int i = 0; i < size; i++) {
        ActorId actor = new ActorId("log", i + " of " + size);
        assertTrue(
            queue.add(actor, new StoreTask.Load(actor, WITH_JOURNAL, new CompletableFuture<>())));
      }
      assertEquals(size, queue.take().tasks.size());
    }
  }
}
