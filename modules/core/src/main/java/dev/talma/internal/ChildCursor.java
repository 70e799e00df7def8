package dev.talma.internal;

import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the children of one actor in small chunks. So a walk over a million children needs no copy
/// of their list, and holds their lock only for microseconds.
///
/// Between two chunks, the next child may end, and lose its links. So the system knows each cursor
/// that has a further chunk, and a removal moves that cursor: see [#onRemoving].
///
/// *Threading*: one thread uses a cursor. The lock of the children guards [#next] and [#last].
final class ChildCursor {
  private static final int CHUNK = 256;

  private final ActorCell<?> owner;
  private final ArrayDeque<ActorCell<?>> chunk = new ArrayDeque<>();

  /// The first child that is in no chunk yet; null if there is none.
  private @Nullable ActorCell<?> next;

  /// The walk ends at this child, so that new children cannot keep it busy forever.
  private @Nullable ActorCell<?> last;

  private boolean isRegistered;

  private ChildCursor(ActorCell<?> owner) {
    this.owner = owner;
    ChildrenContainer children = owner.children();
    synchronized (children) {
      next = children.first();
      last = children.last();
      readChunk();
      if (next != null) {
        isRegistered = true;
        var _ =
            owner.system.childCursors.updateAndGet(
                all -> Stream.concat(all.stream(), Stream.of(this)).toList());
      }
    }
  }

  /// Visits the actors and scopes below an actor, each before its children. An actor that lives
  /// during the whole walk is visited exactly once. The tree may be deeper than the stack.
  ///
  /// @param visitor runs under no lock, and returns whether to visit the children, too
  static void walk(ActorCell<?> top, Predicate<ActorRuntime<?>> visitor) {
    var levels = new ArrayDeque<ChildCursor>();
    try {
      if (top.hasChildren()) {
        levels.push(new ChildCursor(top));
      }
      while (!levels.isEmpty()) {
        ChildCursor level = levels.element();
        ActorCell<?> child = level.chunk.poll();
        if (level.chunk.isEmpty() && !level.refill()) {
          levels.pop().close();
        }
        if (child instanceof ActorRuntime<?> actor
            && !(actor instanceof Adapter)
            && visitor.test(actor)
            && actor.hasChildren()) {
          levels.push(new ChildCursor(actor));
        }
      }
    } finally {
      levels.forEach(ChildCursor::close);
    }
  }

  private boolean refill() {
    if (isRegistered) {
      synchronized (owner.children()) {
        readChunk();
      }
    }
    return !chunk.isEmpty();
  }

  private void readChunk() {
    for (ActorCell<?> child = next; child != null && chunk.size() < CHUNK; child = next) {
      chunk.add(child);
      next = child == last ? null : child.after;
    }
  }

  private void close() {
    if (isRegistered) {
      var _ =
          owner.system.childCursors.updateAndGet(
              all -> all.stream().filter(it -> it != this).toList());
    }
  }

  /// Called under the lock of the children, while the child still has its links. Needs no memory.
  static void onRemoving(ActorCell<?> child) {
    List<ChildCursor> cursors = child.system.childCursors.get();
    for (int i = 0; i < cursors.size(); i++) {
      ChildCursor cursor = cursors.get(i);
      if (cursor.owner == child.owner) {
        if (cursor.next == child) {
          cursor.next = cursor.last == child ? null : child.after;
        }
        if (cursor.last == child) {
          cursor.last = child.before;
        }
      }
    }
  }
}
