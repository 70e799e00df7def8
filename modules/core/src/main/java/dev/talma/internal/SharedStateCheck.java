package dev.talma.internal;

import dev.talma.durable.ActorId;
import dev.talma.internal.support.MutablePart;
import dev.talma.spi.PlainText;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Keeps two names of a type in memory from sharing a state. With `() -> EMPTY`, Ada and Bob begin
/// with one list, so Bob would see what Ada has added. A durable actor begins with a copy instead.
///
/// If Ada has changed the list before Bob's start, Bob does not start. If both have started, the message
/// that changes the list fails, and so does each later message of an actor whose state has that list.
///
/// *Threading*: any thread may start an actor. Only the actor calls the static methods.
public final class SharedStateCheck {
  /// How many parts of the last initial states a type remembers. A constant is in each of them.
  private static final int MAX_RECENT = 200;

  private final Map<String, Deque<Start>> recentByType = new ConcurrentHashMap<>();

  /// A mutable part, and the first actor that has begun with it.
  private record Start(MutablePart part, String name, WeakReference<ActorResources> actor) {}

  /// Makes the check of one system.
  public SharedStateCheck() {}

  /// Called when a named actor in memory begins with its initial state.
  void begin(ActorRuntime<?> cell, Object state) {
    List<MutablePart> parts = MutablePart.in(state);
    if (parts.isEmpty()) {
      return;
    }
    ActorId id = Objects.requireNonNull(cell.id());
    var own = new WeakReference<>(cell.resources());
    Deque<Start> recent = recentByType.computeIfAbsent(id.type(), _ -> new ArrayDeque<>());
    synchronized (recent) {
      for (MutablePart each : parts) {
        Start first = remove(recent, each);
        if (first == null) {
          first = new Start(each, id.name(), own);
        } else if (first.name.equals(id.name())) {
          first = new Start(first.part, id.name(), own);
        }
        recent.addFirst(first);
        if (!first.name.equals(id.name())) {
          requireUnchanged(cell, first.part);
          watch(cell.resources(), first.part);
          ActorResources other = first.actor.get();
          if (other != null) {
            watch(other, first.part);
          }
        }
      }
      while (recent.size() > MAX_RECENT) {
        recent.removeLast();
      }
    }
  }

  private static @Nullable Start remove(Deque<Start> recent, MutablePart part) {
    for (var starts = recent.iterator(); starts.hasNext(); ) {
      Start each = starts.next();
      if (each.part.isSameObject(part)) {
        starts.remove();
        return each;
      }
    }
    return null;
  }

  private static void watch(ActorResources has, MutablePart part) {
    List<MutablePart> before = Objects.requireNonNullElse(has.sharedParts, List.of());
    if (!before.contains(part)) {
      has.sharedParts = Stream.concat(before.stream(), Stream.of(part)).toList();
    }
  }

  /// Called before a message. An actor whose state no longer has a changed part is free of it.
  static void beforeMessage(ActorRuntime<?> cell) {
    ActorResources has = cell.isNamed ? cell.resourcesIfAny() : null;
    List<MutablePart> parts = has == null ? null : has.sharedParts;
    if (has != null
        && parts != null
        && parts.stream().anyMatch(it -> it.changedClass().isPresent())) {
      Supplier<?> source = has.stateSource;
      List<MutablePart> held = source == null ? List.of() : MutablePart.in(source.get());
      has.sharedParts =
          parts.stream().filter(it -> held.stream().anyMatch(it::isSameObject)).toList();
      requireUnchanged(cell);
    }
  }

  /// Called before a reply, and after a message.
  static void requireUnchanged(ActorRuntime<?> cell) {
    ActorResources has = cell.isNamed ? cell.resourcesIfAny() : null;
    List<MutablePart> parts = has == null ? null : has.sharedParts;
    if (parts != null) {
      parts.forEach(it -> requireUnchanged(cell, it));
    }
  }

  private static void requireUnchanged(ActorRuntime<?> cell, MutablePart part) {
    Class<?> changed = part.changedClass().orElse(null);
    if (changed != null) {
      throw new IllegalStateException(
          PlainText.of(
              "%s does not continue, because several actors of its type have begun with one %s, which was changed in place. They would see each other's data. Make a new state for each actor, and keep a shared object outside of the state"
                  .formatted(cell, changed.getTypeName())));
    }
  }
}
