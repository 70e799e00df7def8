package dev.talma.plumbing;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Walks through an exception and its causes. Each walk ends, although `getCause` is code of the
/// program: it may form a cycle, return a new exception at each call, or throw.
public final class Causes {
  /// Real chains can be long. If actors ask each other in a row, each adds a cause.
  private static final int MAX_LENGTH = 100_000;

  private Causes() {}

  /// {@return the exception, its cause, the cause of that cause, and so on} The stream is lazy. It
  /// repeats a cycle until it has 100,000 elements, so code that prints the elements needs a `limit`.
  public static Stream<Throwable> of(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Causes::next).limit(MAX_LENGTH);
  }

  /// {@return the last element of [#of]}
  public static Throwable root(Throwable thrown) {
    return of(thrown).reduce(thrown, (_, cause) -> cause);
  }

  /// {@return the first element of [#of] that has a type}
  public static <T> Optional<T> find(Throwable thrown, Class<T> type) {
    return find(thrown, type, MAX_LENGTH);
  }

  /// As [#find(Throwable, Class)], among the first `limit` elements. This method uses no stream, so
  /// that a search without a result also works while the heap or the stack is almost full.
  public static <T> Optional<T> find(Throwable thrown, Class<T> type, int limit) {
    Throwable each = thrown;
    for (int i = 0; each != null && i < limit; i++, each = next(each)) {
      if (type.isInstance(each)) {
        return Optional.of(type.cast(each));
      }
    }
    return Optional.empty();
  }

  /// {@return the cause of an exception; null if it has none, or if `getCause` throws}
  public static @Nullable Throwable next(Throwable thrown) {
    try {
      return thrown.getCause();
    } catch (Throwable _) {
      return null;
    }
  }
}
