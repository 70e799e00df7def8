package dev.talma.internal.observe;

import dev.talma.observation.HandledMessage;
import dev.talma.plumbing.RecentCrash;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;

/// Remembers the last crashes of a system, so that frequent ones hide no rare one.
///
/// Repeated crashes of one actor are one group. If there are too many groups, the type with the most groups
/// loses its oldest one. For example, a bank crashes once, and then a million sessions crash. The bank's crash
/// stays, beside those of the last 99 sessions.
final class CrashGroups {
  private static final int MAX_GROUPS = 100;
  private static final int MAX_TIMES = 100;

  /// The groups of each type. In both maps, the entry with the latest crash is the last one.
  private final SequencedMap<String, SequencedMap<Key, Group>> types = new LinkedHashMap<>();

  private int groups;
  private long number;

  private record Key(String path, String messageType, Class<?> exception) {}

  private record Group(
      long number,
      long count,
      Deque<Instant> times,
      Throwable cause,
      List<HandledMessage> history) {}

  void add(
      String type,
      String path,
      Instant time,
      String messageType,
      Throwable cause,
      List<HandledMessage> history) {
    SequencedMap<Key, Group> ofType =
        Objects.requireNonNullElseGet(types.get(type), LinkedHashMap::new);
    var key = new Key(path, messageType, cause.getClass());
    Group before = ofType.get(key);
    Deque<Instant> times = before == null ? new ArrayDeque<>() : before.times;
    times.add(time);
    if (times.size() > MAX_TIMES) {
      times.removeFirst();
    }
    long count = before == null ? 1 : before.count + 1;
    ofType.putLast(key, new Group(++number, count, times, cause, history));
    types.putLast(type, ofType);
    if (before == null && ++groups > MAX_GROUPS) {
      Collections.max(types.values(), Comparator.comparingInt(SequencedMap::size)).pollFirstEntry();
      types.values().removeIf(SequencedMap::isEmpty);
      groups--;
    }
  }

  /// {@return the groups, the oldest first}
  List<RecentCrash> all() {
    return types.entrySet().stream()
        .flatMap(type ->
            type.getValue().entrySet().stream()
                .map(it -> shown(type.getKey(), it.getKey(), it.getValue())))
        .sorted(Comparator.comparingLong(RecentCrash::number))
        .toList();
  }

  private static RecentCrash shown(String type, Key key, Group group) {
    return new RecentCrash(
        group.number,
        type,
        key.path,
        group.count,
        List.copyOf(group.times),
        key.messageType,
        group.cause,
        group.history);
  }
}
