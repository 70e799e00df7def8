package dev.talma.store.internal.projection;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.durable.Event;
import dev.talma.durable.EventStore;
import dev.talma.durable.Storage;
import dev.talma.durable.ValueCodec;
import dev.talma.plumbing.SafeToString;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/// Reads the events for one [Projection].
///
/// @param name the name of the projection
public record EventFeed<E>(String name, ActorType<?> type, Class<E> events) {
  /// How much older than an event a later event can be, as the clocks of nodes differ.
  private static final Duration DISORDER = Duration.ofSeconds(5);

  public EventFeed {
    Objects.requireNonNull(name, "name");
    if (!type.events().equals(Optional.of(events))) {
      throw new IllegalArgumentException(
          "The projection %s reads events of %s, but the type \"%s\" does not name this class in withEvents"
              .formatted(name, events.getName(), type.name()));
    }
  }

  /// @param events the events, by their positions
  /// @param end the position when all of them are applied
  /// @param history has the stamps of the positions
  record Page<E>(NavigableMap<Long, Event<E>> events, long end, EventStore.History history) {}

  public static EventStore store(ActorSystem system) {
    return system
        .settings()
        .store()
        .orElseThrow(() -> new IllegalStateException("A projection needs a system with a store"))
        .events();
  }

  /// {@return the name of the type of the projection's own actors}
  public String actorType() {
    return actorType(name);
  }

  public static String actorType(String projection) {
    return "projection-" + projection;
  }

  public long head(ActorSystem system) {
    return store(system).head(type.name());
  }

  void register(ActorSystem system, long position) {
    store(system).register(type.name(), name, OptionalLong.of(position));
  }

  public ProjectionPositionValidator history(ActorSystem system) {
    return new ProjectionPositionValidator(this, system);
  }

  /// {@return the next events; empty if the store has another history, or has deleted them}
  ///
  /// @param head an earlier result of [#head]; the page ends there if all events are deleted
  Optional<Page<E>> page(ActorSystem system, ProjectionPosition from, long head, int limit) {
    ValueCodec<E> codec = Storage.of(system).events(type, events);
    long after = from.position();
    EventStore.Page page = store(system).read(type.name(), after, limit);
    long end = page.end() == after ? Math.max(after, head) : page.end();
    EventStore.History history = history(system).read(after, end);
    if (from.contradicts(history) || end > history.head() || history.deleted() > after) {
      return Optional.empty();
    }
    NavigableMap<Long, Event<E>> read = new TreeMap<>();
    page.events().forEach((position, event) -> read.put(position, event.map(codec::read)));
    return Optional.of(new Page<>(read, end, history));
  }

  /// {@return the position before the first event that is not older than a time}
  long positionBefore(ActorSystem system, Instant time) {
    long head = head(system);
    Instant early = time.minus(DISORDER);
    long low = 0;
    for (long high = head; low < high; ) {
      long middle = low + (high - low) / 2;
      if (next(system, middle).filter(it -> it.getValue().time().isBefore(early)).isPresent()) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    while (low < head) {
      EventStore.Page page = store(system).read(type.name(), low, PageSize.MOST);
      for (var each : page.events().entrySet()) {
        if (!each.getValue().time().isBefore(time)) {
          return each.getKey() - 1;
        }
      }
      low = page.end() == low ? head : page.end();
    }
    return low;
  }

  /// {@return the event after a position, as JSON, with its own position}
  public Optional<Map.Entry<Long, Event<String>>> next(ActorSystem system, long after) {
    long from = after;
    while (true) {
      EventStore.Page page = store(system).read(type.name(), from, 100);
      if (!page.events().isEmpty() || page.end() == from) {
        return Optional.ofNullable(page.events().firstEntry());
      }
      from = page.end();
    }
  }

  public String describe(Map.Entry<Long, Event<String>> event) {
    return "the event %d of %s, at position %d"
        .formatted(
            event.getValue().number(),
            SafeToString.of(new ActorId(type.name(), event.getValue().name())),
            event.getKey());
  }
}
