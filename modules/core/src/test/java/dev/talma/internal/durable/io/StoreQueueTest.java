package dev.talma.internal.durable.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.durable.Attachments;
import dev.talma.durable.Change;
import dev.talma.durable.Remarks;
import dev.talma.durable.Store;
import dev.talma.jdbc.DirectReads;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
    StoreQueue queue = new StoreQueue(() -> true, 4);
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
    StoreQueue queue = new StoreQueue(() -> true, 4);
    for (int size : List.of(100, 1)) {
      for (int i = 0; i < size; i++) {
        ActorId actor = new ActorId("log", i + " of " + size);
        assertTrue(
            queue.add(actor, new StoreTask.Load(actor, WITH_JOURNAL, new CompletableFuture<>())));
      }
      assertEquals(size, queue.take().tasks.size());
    }
  }

  @Test
  @Tag("DU-35")
  void savesAreServedWhileOtherGroupsHang() {
    StoreQueue queue = new StoreQueue(() -> true, 4);
    for (int size : List.of(500, 500, 1, 1)) {
      for (int i = 0; i < size; i++) {
        ActorId actor = new ActorId("account", "n" + queue.actors());
        assertTrue(queue.add(actor, save(actor)));
      }
      assertEquals(size, queue.take().tasks.size());
    }
  }

  private static StoreTask save(ActorId actor) {
    var change =
        new Change(
            actor,
            1,
            1,
            new Change.StateChange.Replaced("1"),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of());
    return new StoreTask.Save(
        actor, change, Remarks.none(), Attachments.none(), new CompletableFuture<>());
  }

  private static StoreTask addSingle(StoreQueue queue, String name) {
    StoreTask task = new StoreTask.Alone<>(() -> name, new CompletableFuture<>());
    assertTrue(queue.add(new ActorId("account", name), task));
    return task;
  }

  private static StoreTask addShared(StoreQueue queue, String name) {
    ActorId actor = new ActorId("account", name);
    StoreTask task =
        new StoreTask.Check(actor, new Store.Owned(actor, 1), 1, new CompletableFuture<>());
    assertTrue(queue.add(actor, task));
    return task;
  }

  @Test
  @Tag("DU-48")
  void sharedTaskOvertakesAfterSixteenSingleOnesButNotItsOwnActorsTask() {
    StoreQueue queue = new StoreQueue(() -> false, 4);
    List<StoreTask> expected = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      expected.add(addSingle(queue, "reader " + i));
    }
    expected.add(addShared(queue, "reader 39"));
    expected.add(16, addShared(queue, "writer"));

    List<StoreTask> served = new ArrayList<>();
    while (queue.actors() > 0) {
      StoreQueue.Group group = queue.take();
      served.addAll(group.tasks);
      queue.done(group, List.of());
    }
    assertEquals(expected, served);
  }

  @Test
  @Tag("DU-48")
  void readsOfJournalsFormGroupsOfTheirOwn() {
    StoreQueue queue = new StoreQueue(() -> false, 4);
    List<StoreTask> reads = new ArrayList<>();
    List<StoreTask> others = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      var page = new DirectReads.Page(new ActorId("log", "reader " + i), 0, 1);
      reads.add(new StoreTask.ReadJournal(page, new CompletableFuture<>()));
      assertTrue(queue.add(page.actor(), reads.getLast()));
      others.add(addShared(queue, "writer " + i));
    }
    assertEquals(reads, queue.take().tasks);
    assertEquals(others, queue.take().tasks);
  }

  @Test
  @Tag("DU-49")
  void furtherThreadsServeSingleTasksButNoFurtherGroup() {
    StoreQueue queue = new StoreQueue(() -> false, 1);
    StoreTask _ = addShared(queue, "first");
    StoreQueue.Group first = queue.take();
    StoreTask single = addSingle(queue, "reader");
    assertEquals(List.of(single), queue.take().tasks);

    StoreTask second = addShared(queue, "second");
    var taken = new CompletableFuture<StoreQueue.Group>();
    Thread further = Thread.ofPlatform().daemon().start(() -> taken.complete(queue.take()));
    while (further.isAlive() && further.getState() != Thread.State.TIMED_WAITING) {
      Thread.yield();
    }
    StoreTask third = addShared(queue, "third");
    queue.done(first, List.of());
    assertEquals(List.of(second, third), queue.take().tasks);
    assertFalse(taken.isDone());

    StoreTask last = addSingle(queue, "last");
    assertEquals(List.of(last), taken.join().tasks);
  }
}
