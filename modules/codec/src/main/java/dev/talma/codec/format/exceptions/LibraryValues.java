package dev.talma.codec.format.exceptions;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Takes the values of a framework apart, such as Spring's `ProblemDetail`. Unlike a converter, this
/// applies only within exceptions, so it changes the format of no state or message.
///
/// *Threading*: any thread.
public final class LibraryValues {
  private static final Map<String, Conversion> BY_NAME = new ConcurrentHashMap<>();

  record Conversion(
      Class<?> type,
      Function<Object, List<@Nullable Object>> toParts,
      Function<List<@Nullable Object>, ?> fromParts) {}

  private LibraryValues() {}

  /// Lets the values of a type travel. A store keeps the parts, so never change their order.
  ///
  /// @param toParts returns values that can travel themselves
  /// @param fromParts if it returns another class than the original had, the asker gets a stand-in
  public static <T> void add(
      Class<T> type,
      Function<T, List<@Nullable Object>> toParts,
      Function<List<@Nullable Object>, T> fromParts) {
    BY_NAME.put(
        type.getName(), new Conversion(type, value -> toParts.apply(type.cast(value)), fromParts));
  }

  static Optional<Conversion> of(Object value) {
    return BY_NAME.values().stream().filter(it -> it.type.isInstance(value)).findFirst();
  }

  static Optional<Conversion> named(String name) {
    return Optional.ofNullable(BY_NAME.get(name));
  }
}
