package dev.talma.durable.reminders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.durable.Attachments;
import dev.talma.durable.Change;
import dev.talma.durable.Remarks;
import dev.talma.durable.Store;
import dev.talma.durable.StoredTimer;
import dev.talma.durable.overload.ClockDriver;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that due actors start as fast as they work, while the clock stands still.
class ManyDueTest {
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  private final MemoryStore store = new MemoryStore();
  private final VirtualTime time = new VirtualTime();
  private final Set<String> rung = ConcurrentHashMap.newKeySet();

  private final ActorType<String> type =
      ActorType.<String>of(
              "alarm",
              String.class,
              name -> {
                if (name.startsWith("broken")) {
                  throw new IllegalStateException("this actor cannot start");
                }
                return (mailbox, _) -> assertTrue(rung.add(mailbox.iterator().next()));
              })
          .withState(Integer.class)
          .durable()
          .withConstantInitialState();

  private void plan(String prefix, int count, Instant due) {
    for (int i = 0; i < count; i++) {
      ActorId actor = new ActorId("alarm", prefix + i);
      var timer = new StoredTimer("ring", due, Optional.empty(), "\"" + actor.name() + "\"");
      var change =
          new Change(
              actor,
              store.load(List.of(actor), due, 100).getFirst().epoch(),
              1,
              new Change.StateChange.Kept(),
              Optional.of(due),
              Optional.empty(),
              List.of(timer),
              List.of(),
              List.of(),
              List.of(),
              List.of(),
              List.of());
      assertEquals(
          List.of(new Store.Outcome.Stored()),
          store.commit(List.of(change), List.of(Remarks.none()), List.of(Attachments.none())));
    }
  }

  private ActorSystem start() {
    return ActorSystem.create("due", s -> s.withStore(store).withTimeSource(time).withTypes(type));
  }

  @Test
  @Tag("DU-39")
  void allOverdueRemindersCome() {
    plan("a", 7_000, time.now());
    try (ActorSystem _ = start()) {
      Await.until("all have rung", PATIENCE, () -> rung.size() == 7_000);
    }
  }

  @Test
  @Tag("DU-39")
  void actorsThatCannotStartHoldBackNoLaterReminder() {
    plan("broken", 2_500, time.now().minusSeconds(1));
    plan("a", 500, time.now());
    try (ActorSystem _ = start()) {
      Await.until("all others have rung", PATIENCE, () -> rung.size() == 500);
    }
  }

  @Test
  @Tag("DU-39")
  void onlySomeActorsStartBeforeTheirTime() {
    plan("a", 3_000, time.now().plusSeconds(3));
    try (ActorSystem system = start()) {
      Await.until("some have started", PATIENCE, () -> system.counters().live() >= 1_000);
      assertEquals(1_000, system.counters().live());
      new ClockDriver(time, PATIENCE, List::of)
          .jumpUntil(Duration.ofSeconds(1), () -> assertEquals(3_000, rung.size()));
    }
  }
}
