package dev.talma.store.internal.memory;

import dev.talma.durable.ActorId;
import dev.talma.durable.Event;
import dev.talma.durable.EventChange;
import dev.talma.durable.EventStore;
import dev.talma.store.internal.sql.jdbc.ColumnText;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;

/// The events of a [MemoryStore]. Commits take turns there, so an event gets its position at once.
public final class MemoryEvents implements EventStore {
  private final MemoryCallRunner calls;
  private final Map<String, Log> logs = new HashMap<>();

  /// The events of one type.
  private static final class Log {
    final NavigableMap<Long, Event<String>> events = new TreeMap<>();
    final Map<String, Long> lastNumbers = new HashMap<>();
    final Map<String, Long> readers = new HashMap<>();
    final Map<String, Map<String, Long>> notes = new HashMap<>();

    /// A store in memory is never restored, so all its positions have one stamp.
    final int stamp = ThreadLocalRandom.current().nextInt();

    long head;
    long deleted;
  }

  public MemoryEvents(MemoryCallRunner calls) {
    this.calls = calls;
  }

  private Log log(String type) {
    return logs.computeIfAbsent(type, _ -> new Log());
  }

  /// Called with the lock of the store.
  public void apply(ActorId actor, EventChange change) {
    Log log = log(actor.type());
    if (change.deletesUpTo() > 0) {
      log.lastNumbers.put(actor.name(), change.deletesUpTo());
      log.events.values().removeIf(each -> each.name().equals(actor.name()));
    }
    for (Event<String> each : change.events()) {
      log.events.put(
          ++log.head,
          new Event<>(each.name(), each.number(), ColumnText.kept(each.time()), each.value()));
      log.lastNumbers.put(actor.name(), each.number());
    }
  }

  /// Called with the lock of the store.
  public boolean hasAny(String type) {
    return !log(type).events.isEmpty();
  }

  @Override
  public List<Long> lastNumbers(List<ActorId> actors) {
    return calls.call(() ->
        actors.stream()
            .map(actor -> log(actor.type()).lastNumbers.getOrDefault(actor.name(), 0L))
            .toList());
  }

  @Override
  public List<Event<String>> of(ActorId actor, long after, int limit) {
    return calls.call(() ->
        log(actor.type()).events.values().stream()
            .filter(each -> each.name().equals(actor.name()) && each.number() > after)
            .limit(limit)
            .toList());
  }

  @Override
  public long head(String type) {
    return calls.call(() -> log(type).head);
  }

  @Override
  public Page read(String type, long after, int limit) {
    return calls.call(() -> {
      long end = Math.max(after, Math.min(after + limit, log(type).head));
      return new Page(new TreeMap<>(log(type).events.subMap(after, false, end, true)), end);
    });
  }

  @Override
  public void register(String type, String reader, OptionalLong position) {
    boolean _ =
        calls.call(() -> {
          log(type).readers.remove(reader);
          position.ifPresent(it -> log(type).readers.put(reader, it));
          return true;
        });
  }

  @Override
  public boolean deleteBefore(String type, Instant time) {
    return calls.call(() -> {
      Log log = log(type);
      long passed = log.readers.values().stream().reduce(Long.MAX_VALUE, Math::min);
      NavigableMap<Long, Event<String>> read = log.events.headMap(passed, true);
      while (!read.isEmpty() && read.firstEntry().getValue().time().isBefore(time)) {
        log.deleted = read.pollFirstEntry().getKey();
      }
      return false;
    });
  }

  @Override
  public History history(String type, long from, long to) {
    return calls.call(() -> {
      Log log = log(type);
      NavigableMap<Long, Integer> stamps = new TreeMap<>();
      stamps.put(log.deleted, log.stamp);
      stamps.put(log.head, log.stamp);
      return new History(log.head, log.deleted, stamps);
    });
  }

  @Override
  public Map<String, Long> readers(String type) {
    return calls.call(() -> Map.copyOf(log(type).readers));
  }

  @Override
  public Map<String, Long> notes(String type, String reader) {
    return calls.call(() -> Map.copyOf(log(type).notes.getOrDefault(reader, Map.of())));
  }

  @Override
  public void note(String type, String reader, String key, OptionalLong value) {
    boolean _ =
        calls.call(() -> {
          Map<String, Long> notes = log(type).notes.computeIfAbsent(reader, _ -> new HashMap<>());
          value.ifPresentOrElse(it -> notes.put(key, it), () -> notes.remove(key));
          return true;
        });
  }
}
