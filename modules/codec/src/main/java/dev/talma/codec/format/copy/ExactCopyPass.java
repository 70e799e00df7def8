package dev.talma.codec.format.copy;

import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// One copy of one message. It takes each object once, so a graph of 72 modules costs 72 steps, and not one
/// for each of its paths. The copy has the same shared parts as its original.
///
/// A record cannot be constructed before its parts. So the objects on a cycle, such as a folder whose files
/// refer back to it, pass as they are. The other parts of the message are still copied.
///
/// *Threading*: one thread.
final class ExactCopyPass {
  /// For the values that need no copy. Callers compare it by identity, and so skip whole collections.
  static final Step SAME = (value, _) -> value;

  /// Copies one object, and gives its parts to [#copy].
  interface Step {
    Object copy(Object value, ExactCopyPass pass);
  }

  /// Chooses the step for each value of one declared type.
  interface Choice {
    /// For a type none of whose values needs a copy.
    Choice NONE = _ -> SAME;

    Step of(Object value);
  }

  /// Stands for the copy of an object whose parts are being copied.
  private record Open(int depth) {}

  private final IdentityHashMap<Object, Object> copies = new IdentityHashMap<>(4);
  private final @Nullable EarlierCopies earlier;

  /// The entries of [#copies] that were needed more than once.
  private @Nullable Map<Object, Object> repeated;

  private int depth;

  /// The lowest depth of an open object to which a part has led back.
  private int cycleStart = Integer.MAX_VALUE;

  /// @param earlier null if the message shares nothing with other messages
  ExactCopyPass(@Nullable EarlierCopies earlier) {
    this.earlier = earlier;
  }

  /// {@return the function that copies the values of one type in this pass}
  UnaryOperator<Object> copier(Choice choice) {
    return choice == Choice.NONE ? CollectionCopies.SAME : value -> copy(value, choice.of(value));
  }

  Object copy(Object value, Step step) {
    if (step == SAME) {
      return value;
    }
    Object known = copies.putIfAbsent(value, new Open(depth));
    if (known instanceof Open open) {
      cycleStart = Math.min(cycleStart, open.depth);
      return value;
    } else if (known != null) {
      repeated = repeated == null ? new IdentityHashMap<>() : repeated;
      repeated.put(value, known);
      return known;
    }
    int ofSiblings = cycleStart;
    cycleStart = Integer.MAX_VALUE;
    depth++;
    Object copy = step.copy(value, this);
    depth--;
    copy = cycleStart <= depth ? value : copy;
    cycleStart = Math.min(ofSiblings, cycleStart);
    copies.put(value, copy);
    return copy;
  }

  /// Whether a record that was constructed in this pass has the content of its original. A part that the
  /// message has in several places is not compared again for each of them.
  boolean isEqual(Object original, Object copy) {
    return FieldEquality.test(original, copy, repeated == null ? Map.of() : repeated);
  }

  /// {@return the copy that an earlier message has of a value, if it is still current; otherwise the new copy}
  ///
  /// @param isCurrent whether the earlier copy has the same content as the new one
  Object share(Object value, Object copy, Predicate<Object> isCurrent) {
    return earlier == null || copy == value ? copy : earlier.share(value, copy, isCurrent);
  }
}
