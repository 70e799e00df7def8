package dev.talma.store;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.durable.Event;
import dev.talma.durable.EventStore;
import dev.talma.durable.Storage;
import dev.talma.durable.ValueCodec;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/// Reads the events for one [Projection].
///
/// @param name the name of the projection
record EventFeed<E>(String name, ActorType<?> type, Class<E> events) {
  EventFeed {
    Objects.requireNonNull(name, "name");
    if (!type.events().equals(Optional.of(events))) {
      throw new IllegalArgumentException(
          "The projection %s reads events of %s, but the type \"%s\" does not name this class in withEvents"
              .formatted(name, events.getName(), type.name()));
    }
  }

  /// @param events the events, by their positions
  /// @param end the position when all of them are applied
  record Page<E>(NavigableMap<Long, Event<E>> events, long end) {}

  static EventStore store(ActorSystem system) {
    return system
        .settings()
        .store()
        .orElseThrow(() -> new IllegalStateException("A projection needs a system with a store"))
        .events();
  }

  /// {@return the name of the type of the projection's own actors}
  String actorType() {
    return "projection-" + name;
  }

  long head(ActorSystem system) {
    return store(system).head(type.name());
  }

  void register(ActorSystem system, long position) {
    store(system).register(type.name(), name, OptionalLong.of(position));
  }

  /// @param head an earlier result of [#head]; the page ends there if all events are deleted
  Page<E> page(ActorSystem system, long after, long head, int limit) {
    ValueCodec<E> codec = Storage.of(system).events(type, events);
    EventStore.Page page = store(system).read(type.name(), after, limit);
    NavigableMap<Long, Event<E>> read = new TreeMap<>();
    page.events().forEach((position, event) -> read.put(position, event.map(codec::read)));
    return new Page<>(read, page.end() == after ? Math.max(after, head) : page.end());
  }

  /// {@return the event after a position, as JSON, with its own position}
  Optional<Map.Entry<Long, Event<String>>> next(ActorSystem system, long after) {
    long from = after;
    while (true) {
      EventStore.Page page = store(system).read(type.name(), from, 100);
      if (!page.events().isEmpty() || page.end() == from) {
        return Optional.ofNullable(page.events().firstEntry());
      }
      from = page.end();
    }
  }

  String describe(Map.Entry<Long, Event<String>> event) {
    return "the event %d of %s, at position %d"
        .formatted(
            event.getValue().number(),
            new ActorId(type.name(), event.getValue().name()),
            event.getKey());
  }
}
