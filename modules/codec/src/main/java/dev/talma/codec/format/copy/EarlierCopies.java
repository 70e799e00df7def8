package dev.talma.codec.format.copy;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/// The copies that the messages of one handler may share. A room that sends one picture to 1,700 sessions
/// then holds one copy until its commit, even if it wraps the picture in a new record for each session.
///
/// It keeps neither an original nor a copy alive, because a handler may send any number of large messages
/// that are each used once.
///
/// *Threading*: one thread.
final class EarlierCopies {
  /// By the identity hash of the original. A collision only costs a further copy.
  private final Map<Integer, Entry> entries = new HashMap<>();

  private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

  /// Refers to the copy.
  private static final class Entry extends WeakReference<Object> {
    final int hash;
    final WeakReference<Object> original;

    Entry(Object original, Object copy, ReferenceQueue<Object> queue) {
      super(copy, queue);
      this.hash = System.identityHashCode(original);
      this.original = new WeakReference<>(original);
    }
  }

  /// See [ExactCopyPass#share].
  Object share(Object value, Object copy, Predicate<Object> isCurrent) {
    Entry known = entries.get(System.identityHashCode(value));
    Object former = known != null && known.original.refersTo(value) ? known.get() : null;
    try {
      if (former != null && isCurrent.test(former)) {
        return former;
      }
    } catch (RuntimeException _) {
      // its receiver has it already, and is changing it
    }
    for (Reference<?> gone; (gone = collected.poll()) != null; ) {
      entries.remove(((Entry) gone).hash, gone);
    }
    var entry = new Entry(value, copy, collected);
    entries.put(entry.hash, entry);
    return copy;
  }
}
