package dev.talma.internal.durable.actor;

import dev.talma.durable.ActorId;
import dev.talma.durable.Event;
import dev.talma.durable.EventChange;
import dev.talma.internal.durable.io.StoreWriter;
import dev.talma.plumbing.SafeToString;
import dev.talma.spi.TimeSource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// The events of a durable actor. Only the events of the current unit of work are in memory.
///
/// *Threading*: only the actor.
public final class EmittedEvents implements UnitOfWorkChangeSource {
  private final ActorId id;
  private final Class<?> expected;
  private final TimeSource time;
  private final StoreWriter.Events loaded;

  /// The number of the last event after the last unit of work.
  private long last;

  // The current unit of work.
  private final List<Event<String>> emitted = new ArrayList<>(2);
  private boolean deletes;

  public EmittedEvents(ActorId id, Class<?> expected, TimeSource time, StoreWriter.Events loaded) {
    this.id = id;
    this.expected = expected;
    this.time = time;
    this.loaded = loaded;
    this.last = loaded.last();
  }

  public void emit(Object event) {

    if (!expected.isInstance(event)) {
      throw new IllegalArgumentException(
          "%s cannot emit a %s, because its type names %s in withEvents"
              .formatted(SafeToString.of(id), event.getClass().getName(), expected.getName()));
    }
    String json = loaded.codec().write(event);
    Instant now = time.now();
    emitted.add(new Event<>(id.name(), last + emitted.size() + 1, now, json));
  }

  public void deleteAll() {
    emitted.clear();
    deletes = last > 0;
  }

  boolean hasChanged() {
    return deletes || !emitted.isEmpty();
  }

  @Override
  public void endUnitOfWork(End end) {
    if (hasChanged()) {
      end.unit().events = new EventChange(deletes ? last : 0, List.copyOf(emitted));
      last += emitted.size();
      discardUnitOfWork();
    }
  }

  @Override
  public void discardUnitOfWork() {
    emitted.clear();
    deletes = false;
  }
}
