package dev.talma.internal.durable.delivery;

import dev.talma.durable.ParkedWork;
import dev.talma.durable.Store;
import dev.talma.durable.StoredFailure;
import dev.talma.internal.durable.io.SystemHost;
import dev.talma.plumbing.OutputGuard;
import dev.talma.spi.PlainText;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// The parked work in a store. A retry goes through the owner of the work, because it changes the
/// owner's stored messages or reminders.
public record StoredParkedWork(Store store, SystemHost host) implements ParkedWork {

  @Override
  public long count() {
    return store.countParked();
  }

  @Override
  public List<Item> list(int limit) {
    return page(Instant.MIN, "", limit);
  }

  @Override
  public List<Item> listAfter(Item last, int limit) {
    return page(last.since(), last.id(), limit);
  }

  private List<Item> page(Instant time, String id, int limit) {
    if (limit < 1) {
      throw new IllegalArgumentException(
          "The limit of a list of parked work is at least 1, not " + limit);
    }
    return store.parkedAfter(time, id, limit).stream().map(StoredParkedWork::shown).toList();
  }

  private static Item shown(StoredFailure work) {
    return new Item(
        work.id(),
        work.receiver(),
        work.reminder().isPresent() ? Optional.empty() : Optional.of(work.owner()),
        work.reminder(),
        work.message(),
        work.summary(),
        work.attempts(),
        work.status() == StoredFailure.Status.PARTLY_DONE,
        work.time());
  }

  @Override
  public boolean retry(String id) {
    if (!OutputGuard.current().allowsCall("ParkedWork.retry")) {
      return false;
    }
    return store
        .parked(Objects.requireNonNull(id, "id"))
        .map(work -> host.retry(work.owner(), id))
        .orElse(false);
  }

  @Override
  public boolean discard(String id) {
    if (!OutputGuard.current().allowsCall("ParkedWork.discard")) {
      return false;
    }
    Optional<StoredFailure> work = store.parked(Objects.requireNonNull(id, "id"));
    if (work.isPresent() && host.type(work.get().owner().type()) == null) {
      throw new IllegalStateException(
          "The parked work %s belongs to %s, and this system does not know its type. If the type is not that of another program, %s"
              .formatted(id, PlainText.of(work.get().owner().toString()), host.advice().type()));
    }
    return store.discard(id);
  }

  @Override
  public String toString() {
    return "parked work in " + store;
  }
}
