package dev.talma.codec.format.types;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Modifier;

/// Gives the codec access to records in other modules.
public final class ModuleAccess {
  private static final MethodHandles.Lookup OWN = MethodHandles.lookup();

  private ModuleAccess() {}

  /// {@return a lookup that can access all members of a class; only the public members if the
  /// module of the class does not open its package}
  ///
  /// @throws IllegalArgumentException if the codec cannot access the class; the message contains
  ///   the line that is missing in the module-info
  public static MethodHandles.Lookup to(Class<?> type) {
    Module own = ModuleAccess.class.getModule();
    Module other = type.getModule();
    own.addReads(other);
    try {
      return MethodHandles.privateLookupIn(type, OWN);
    } catch (IllegalAccessException e) {
      if (isPublic(type) && other.isExported(type.getPackageName(), own)) {
        return OWN;
      }
      throw new IllegalArgumentException(
          type.getName()
              + " is not visible to the codec. Write `opens "
              + type.getPackageName()
              + (own.isNamed() ? " to " + own.getName() : "")
              + ";` in the module-info of "
              + other.getName()
              + ", or let the package be exported and the record be public",
          e);
    }
  }

  private static boolean isPublic(Class<?> type) {
    for (Class<?> each = type; each != null; each = each.getDeclaringClass()) {
      if (!Modifier.isPublic(each.getModifiers())) {
        return false;
      }
    }
    return true;
  }
}
