package dev.talma.internal.named;

import dev.talma.durable.ActorId;
import dev.talma.internal.ActorCell;
import dev.talma.internal.ChildrenContainer;
import dev.talma.internal.support.ActorNames;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Lists the names of running actors in sorted pages.
///
/// Starts and ends keep no sorted index. One search of all actors fills a *window* with the next names,
/// and further pages come from there. When the pages have passed a window, the next one is four times as
/// large, so all pages together need few searches. Only a weak reference holds a window, so it needs no
/// memory while nobody lists names.
final class RunningNames {
  private static final int GROWTH = 4;

  private final Map<String, WeakReference<Window>> byType = new HashMap<>();

  /// Has each running name from `after` to `last`, and perhaps names that have ended.
  private static final class Window {
    final NavigableSet<String> names = new TreeSet<>();
    final String after;
    final long capacity;

    /// Null if the window reaches to the end of all names.
    @Nullable String last;

    /// How many of the container's additions the window knows.
    long additions;

    Window(String after, long capacity) {
      this.after = after;
      this.capacity = capacity;
    }

    boolean continuesAfter(String name) {
      return name.compareTo(after) >= 0 && (last == null || name.compareTo(last) < 0);
    }

    void addNewActors(ChildrenContainer actors, String type) {
      ChildrenContainer.Added added = actors.addedSince(additions);
      for (ActorCell<?> actor : added.children()) {
        ActorId id = actor.id();
        if (id != null && id.type().equals(type)) {
          add(id.name());
        }
      }
      additions = added.additions();
    }

    private void add(String name) {
      if (name.compareTo(after) > 0
          && (last == null || name.compareTo(last) <= 0)
          && names.add(name)
          && names.size() > capacity) {
        names.removeLast();
        last = names.last();
      }
    }
  }

  /// @param actors the container of all named actors
  synchronized List<String> page(ChildrenContainer actors, String type, String after, int limit) {
    WeakReference<Window> kept = byType.get(type);
    Window window = kept == null ? null : kept.get();
    List<String> page = new ArrayList<>();
    if (window != null) {
      window.addNewActors(actors, type);
    }
    for (String position = after; position != null && page.size() < limit; ) {
      if (window == null || !window.continuesAfter(position)) {
        long passed = window != null && position.equals(window.last) ? window.capacity : 0;
        window = new Window(position, GROWTH * (long) Math.clamp(passed, limit, Integer.MAX_VALUE));
        window.addNewActors(actors, type);
        byType.put(type, new WeakReference<>(window));
      }
      for (var names = window.names.tailSet(position, false).iterator();
          page.size() < limit && names.hasNext(); ) {
        String name = names.next();
        ActorCell<?> holder = actors.byName(ActorNames.segment(type, name));
        if (holder == null || holder.isEnding()) {
          names.remove(); // a successor is a new addition
        } else {
          page.add(name);
        }
      }
      position = window.last;
    }
    return List.copyOf(page);
  }
}
