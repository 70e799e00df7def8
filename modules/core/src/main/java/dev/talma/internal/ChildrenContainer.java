package dev.talma.internal;

import dev.talma.NameTakenException;
import dev.talma.SystemClosedException;
import dev.talma.internal.support.GuardedBy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The children of one actor. A linked list holds all children in the order of
/// [Blueprint#place()]. Children with the same place are in the order of their start. The
/// links of the list are fields of the children. A map holds the children with a given name.
public final class ChildrenContainer {
  /// The shared instance for all actors that have no children and can start no children.
  static final ChildrenContainer CLOSED_AND_EMPTY = new ChildrenContainer();

  static {
    CLOSED_AND_EMPTY.close();
  }

  @GuardedBy("this")
  private final Map<String, ActorCell<?>> named = new HashMap<>(4);

  /// Written under the lock. [#isEmpty] reads it without the lock.
  private volatile @Nullable ActorCell<?> first;

  @GuardedBy("this")
  private @Nullable ActorCell<?> last;

  @GuardedBy("this")
  private boolean closed;

  /// See [ChildPoolHealthChecks].
  volatile boolean arePoolWorkers;

  /// The root of the actors whose end the owner waits for; null if it does not wait. See
  /// [ChildStopDeadlockGuard].
  volatile @Nullable ActorCell<?> awaited;

  /// Null unless the owner is stopping its children.
  volatile @Nullable ChildStopper stopper;

  /// The children without a name, by their path segments; null until the first search for such a
  /// child.
  @GuardedBy("this")
  private @Nullable Map<String, ActorCell<?>> unnamed;

  /// Null until a child has to go before another one.
  @GuardedBy("this")
  private @Nullable NavigableMap<Long, ActorCell<?>> lastOfPlace;

  /// The number of children that are neither scopes nor adapters.
  @GuardedBy("this")
  private int actors;

  /// How many children have ever been added.
  @GuardedBy("this")
  private long additions;

  /// The result of [#addedSince].
  ///
  /// @param children the living children among the new ones, and perhaps older children
  /// @param additions the argument for the next call of [#addedSince]
  public record Added(List<ActorCell<?>> children, long additions) {}

  /// Removes the name of an actor that ends, and adds its successor: the next actor with the same
  /// name.
  public synchronized void replace(ActorCell<?> former, ActorCell<?> child) {
    freeName(former);
    add(child);
  }

  synchronized void add(ActorCell<?> child) {
    // Without a child, the owner may have ended, and nobody would stop the new one.
    if (closed && (first == null || !child.system.allowsLateStart(child))) {
      throw closed(child);
    }
    if (child.givenName != null) {
      ActorCell<?> holder = named.putIfAbsent(child.givenName, child);
      if (holder != null) {
        throw taken(holder);
      }
    }
    long place = child.blueprint.place();
    insertAfter(last == null || last.blueprint.place() <= place ? last : lastUpTo(place), child);
    if (lastOfPlace != null) {
      lastOfPlace.put(place, child);
    }
    actors += isActor(child) ? 1 : 0;
    additions++;
    child.system.activity.mark(child); // a test that finds the child has to wait for its start
    if (unnamed != null && child.givenName == null) {
      unnamed.put(child.segment(), child);
    }
  }

  @GuardedBy("this")
  private @Nullable ActorCell<?> lastUpTo(long place) {
    if (lastOfPlace == null) {
      lastOfPlace = new TreeMap<>();
      for (ActorCell<?> child = first; child != null; child = child.after) {
        lastOfPlace.put(child.blueprint.place(), child);
      }
    }
    var found = lastOfPlace.floorEntry(place);
    return found == null ? null : found.getValue();
  }

  static boolean isActor(ActorCell<?> child) {
    return !child.isScope() && !(child instanceof Adapter);
  }

  synchronized int actors() {
    return actors;
  }

  private static NameTakenException taken(ActorCell<?> holder) {
    String start = "The name \"" + holder.name() + "\" is taken by ";
    return new NameTakenException(
        holder.isEnding() || holder.hasOrder()
            ? start
                + holder
                + ", which is still stopping; nothing was started. Start the next actor of this"
                + " name after the Down of this one, or after ref.awaitTermination; or leave the"
                + " name out"
            : start
                + "the living actor "
                + holder
                + "; nothing was started. Choose another name, or none; to share one actor by its"
                + " name, get it with ActorSystem.actor(type, name) everywhere");
  }

  private static SystemClosedException closed(ActorCell<?> child) {
    ActorCell<?> owner = child.owner;
    return new SystemClosedException(
        owner == null || child.system.isInternal(owner)
            ? "The system " + child.system + " is closing or closed; nothing was started"
            : owner + " is stopping or has ended, and starts no children; nothing was started");
  }

  /// @param predecessor the child before the new one; null if the new child is the first
  @GuardedBy("this")
  private void insertAfter(@Nullable ActorCell<?> predecessor, ActorCell<?> child) {
    ActorCell<?> successor = predecessor == null ? first : predecessor.after;
    child.before = predecessor;
    child.after = successor;
    if (predecessor == null) {
      first = child;
    } else {
      predecessor.after = child;
    }
    if (successor == null) {
      last = child;
    } else {
      successor.before = child;
    }
  }

  public synchronized void freeName(ActorCell<?> child) {
    if (child.givenName != null) {
      named.remove(child.givenName, child);
    }
  }

  synchronized void remove(ActorCell<?> child) {
    freeName(child);
    ChildCursor.onRemoving(child);
    if (child.before == null) {
      if (first != child) {
        return; // the child was removed before
      }
      first = child.after;
    } else {
      child.before.after = child.after;
    }
    if (child.after == null) {
      last = child.before;
    } else {
      child.after.before = child.before;
    }
    if (lastOfPlace != null
        && lastOfPlace.remove(child.blueprint.place(), child)
        && child.before != null) {
      lastOfPlace.put(child.before.blueprint.place(), child.before);
    }
    child.before = null;
    child.after = null;
    actors -= isActor(child) ? 1 : 0;
    if (unnamed != null) {
      unnamed.remove(child.segment());
    }
  }

  synchronized @Nullable ActorCell<?> bySegment(String segment) {
    if (!segment.startsWith("$")) {
      return named.get(segment);
    }
    if (unnamed == null) {
      unnamed = new HashMap<>();
      for (ActorCell<?> child = first; child != null; child = child.after) {
        if (child.givenName == null) {
          unnamed.put(child.segment(), child);
        }
      }
    }
    return unnamed.getOrDefault(segment, named.get(segment));
  }

  public synchronized @Nullable ActorCell<?> byName(String name) {
    return named.get(name);
  }

  /// {@return the children, in the order of the linked list}
  public synchronized List<ActorCell<?>> list() {
    List<ActorCell<?>> list = new ArrayList<>();
    for (ActorCell<?> child = first; child != null; child = child.after) {
      list.add(child);
    }
    return list;
  }

  synchronized boolean has(Predicate<ActorCell<?>> test) {
    ActorCell<?> child = first;
    while (child != null && !test.test(child)) {
      child = child.after;
    }
    return child != null;
  }

  /// {@return the children that were added after some earlier ones}
  ///
  /// @param known how many additions the caller knows; 0 at its first call
  public synchronized Added addedSince(long known) {
    long most = lastOfPlace == null ? additions - known : Long.MAX_VALUE; // then not the last ones
    List<ActorCell<?>> newest = new ArrayList<>();
    for (ActorCell<?> child = last; child != null && newest.size() < most; child = child.before) {
      newest.add(child);
    }
    return new Added(
        newest.reversed(), additions); // names often rise, and then most are rejected early
  }

  @Nullable ActorCell<?> first() {
    return first;
  }

  synchronized @Nullable ActorCell<?> last() {
    return last;
  }

  synchronized void close() {
    closed = true;
  }

  public synchronized boolean isClosed() {
    return closed;
  }

  synchronized void reopen() {
    closed = false;
    awaited = null;
  }

  /// Takes no lock, because a sender that waits for room calls it under the lock of an inbox.
  boolean isEmpty() {
    return first == null;
  }
}
