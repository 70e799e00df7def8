package dev.talma.codec.format.exceptions;

import dev.talma.codec.format.types.TypeNormalizer;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Knows the classes that the program has declared: those within its messages, replies and states, and
/// those with a converter. They are loaded already, so a name is only compared with theirs.
///
/// *Threading*: any thread.
public final class DeclaredClasses {
  private static final Map<String, WeakReference<Class<?>>> BY_NAME = new ConcurrentHashMap<>();

  private DeclaredClasses() {}

  /// Adds a class. It replaces one of the same name, which a restart has left in an old class loader.
  public static void add(Class<?> type) {
    var reference = new WeakReference<Class<?>>(type);
    BY_NAME.put(type.getName(), reference);
    BY_NAME.put(TypeNormalizer.name(type), reference);
  }

  /// {@return the class that has a name, or is known as that name}
  static Optional<Class<?>> find(String name) {
    return Optional.ofNullable(BY_NAME.get(name)).map(WeakReference::get);
  }
}
