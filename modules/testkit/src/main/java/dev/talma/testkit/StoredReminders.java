package dev.talma.testkit;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.durable.ActorId;
import dev.talma.durable.Store;
import dev.talma.durable.StoreAdmin;
import dev.talma.observation.ActorSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds the instants at which [TestSystem#advanceThrough] stops. An actor that is not in memory has
/// no timer for its reminder. A search of the store starts it, on a thread that no test system sees.
final class StoredReminders {
  private static final int MOST = 10_000;

  private final Store store;
  private final ActorSystem system;
  private final TestContext context;
  private final VirtualTime time;

  StoredReminders(Store store, ActorSystem system, TestContext context, VirtualTime time) {
    this.store = store;
    this.system = system;
    this.context = context;
    this.time = time;
  }

  /// Waits until the reminders that are due now have run.
  ///
  /// @return the next due time, as an [elapsed time][VirtualTime#elapsed()]; at most `target`
  Duration nextStop(Duration target, ActorRef<?>... busy) {
    while (true) {
      List<StoreAdmin.Reminder> seen = reminders();
      Instant now = time.now();
      if (seen.stream().anyMatch(each -> !each.timer().due().isAfter(now))) {
        context.await(
            "each actor with a due reminder has started. Are all durable types in withTypes?",
            () -> haveStarted(now));
        context.settle(busy);
        if (!seen.equals(reminders())) {
          continue;
        }
      }
      Duration stop =
          seen.stream()
              .map(each -> each.timer().due())
              .filter(now::isBefore)
              .findFirst()
              .map(due -> time.elapsed().plus(Duration.between(now, due)))
              .filter(due -> due.compareTo(target) < 0)
              .orElse(target);
      time.moveSearches(stop);
      return stop;
    }
  }

  private List<StoreAdmin.Reminder> reminders() {
    return store
        .admin()
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "The store " + store + " cannot list its reminders. Use a MemoryStore"))
        .reminders(MOST);
  }

  /// An actor whose reminder has failed may have ended again.
  private boolean haveStarted(Instant now) {
    Set<ActorId> living =
        system.snapshot().children().stream()
            .flatMap(actor -> actor.ref().map(ref -> idOf(actor, ref)).stream())
            .collect(Collectors.toSet());
    return reminders().stream()
        .filter(each -> !each.timer().due().isAfter(now))
        .map(StoreAdmin.Reminder::actor)
        .allMatch(actor -> living.contains(actor) || !store.failures(List.of(actor)).isEmpty());
  }

  /// The path of a named actor is `/type:name`, with escapes in the name.
  private static ActorId idOf(ActorSnapshot actor, ActorRef<?> ref) {
    return new ActorId(actor.path().substring(1).split(":", 2)[0], ref.name());
  }
}
