package dev.talma.internal.named;

import dev.talma.durable.ActorId;
import dev.talma.internal.ActorCell;
import dev.talma.internal.ChildrenContainer;
import dev.talma.internal.support.ActorNames;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/// Lists the names of running actors in sorted pages.
///
/// Starts and ends keep no sorted index. The first page builds one, and each further page adds the
/// actors that have started since, and removes the ended ones that it meets. Only a weak reference
/// holds the index, so it needs no memory while nobody lists names.
final class RunningNames {
  private final Map<String, WeakReference<Index>> byType = new HashMap<>();

  private static final class Index {
    /// Has each name that runs, and perhaps names that have ended.
    final NavigableSet<String> names = new TreeSet<>();

    /// How many of the container's additions the index knows.
    long additions;
  }

  /// @param actors the container of all named actors
  synchronized List<String> page(ChildrenContainer actors, String type, String after, int limit) {
    WeakReference<Index> kept = byType.get(type);
    Index index = kept == null ? null : kept.get();
    if (index == null) {
      index = new Index();
      byType.put(type, new WeakReference<>(index));
    }
    ChildrenContainer.Added added = actors.addedSince(index.additions);
    for (ActorCell<?> actor : added.children()) {
      ActorId id = actor.id();
      if (id != null && id.type().equals(type)) {
        index.names.add(id.name());
      }
    }
    index.additions = added.additions();

    List<String> page = new ArrayList<>();
    Iterator<String> names = index.names.tailSet(after, false).iterator();
    while (page.size() < limit && names.hasNext()) {
      String name = names.next();
      ActorCell<?> holder = actors.byName(ActorNames.segment(type, name));
      if (holder == null || holder.isEnding()) {
        names.remove(); // a successor is a new addition
      } else {
        page.add(name);
      }
    }
    return List.copyOf(page);
  }
}
