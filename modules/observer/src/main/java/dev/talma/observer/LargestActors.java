package dev.talma.observer;

import dev.talma.observer.tables.ActorTables;
import dev.talma.plumbing.LiveActor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds the largest collections of all actors during a look.
final class LargestActors {
  private static final int MAX_SHOWN = 20;

  /// Null between two looks, so that no collection is kept.
  private @Nullable Ranking<Found> ranking;

  private Map<Place, Integer> lastSizes = Map.of();
  private long lastNanos;

  private record Place(String path, String field) {}

  private static final class Found {
    final LiveActor actor;
    final String field;
    final int size;
    final Object collection;
    boolean isShared;

    Found(LiveActor actor, String field, int size, Object collection) {
      this.actor = actor;
      this.field = field;
      this.size = size;
      this.collection = collection;
    }
  }

  void beginLook() {
    ranking = new Ranking<>(MAX_SHOWN);
  }

  void add(LiveActor actor) {
    Ranking<Found> largest = Objects.requireNonNull(ranking);
    actor.sizes((field, size, collection) -> {
      if (largest.admits(size)) {
        // One map that a thousand handlers share must not fill the table.
        largest
            .unsorted()
            .filter(it -> it.collection == collection)
            .findAny()
            .ifPresentOrElse(
                known -> known.isShared |= !known.actor.equals(actor),
                () -> largest.offer(size, () -> new Found(actor, field, size, collection)));
      }
    });
  }

  List<ActorTables.Large> endLook(long nanos) {
    List<Found> largest = Objects.requireNonNull(ranking).heaviestFirst();
    ranking = null;
    Map<Place, Integer> before = lastSizes;
    double seconds = (double) (nanos - lastNanos) / 1e9;
    lastSizes = new HashMap<>();
    lastNanos = nanos;
    List<ActorTables.Large> rows = new ArrayList<>();
    for (Found each : largest) {
      var place = new Place(each.actor.path(), each.field);
      lastSizes.put(place, each.size);
      rows.add(
          new ActorTables.Large(
              place.path,
              each.actor.handlerClass(),
              each.field,
              each.size,
              Optional.ofNullable(before.get(place)).map(size -> (each.size - size) / seconds),
              each.isShared));
    }
    return rows;
  }
}
