package dev.talma.internal.durable.actor;

import dev.talma.ActorRef;
import dev.talma.plumbing.Values;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Searches the objects within the value of a row.
///
/// *Threading*: any thread.
final class NestedValues {
  private NestedValues() {}

  /// Whether a value is an object of a class, or contains one.
  static boolean contains(Object value, Class<?> wanted) {
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    List<@Nullable Object> open = new ArrayList<>();
    open.add(value);
    while (!open.isEmpty()) {
      Object next = open.removeLast();
      if (wanted.isInstance(next)) {
        return true;
      }
      if (next == null
          || next instanceof ActorRef<?>
          || Values.isSimple(next.getClass())
          || !seen.add(next)) {
        continue;
      }
      switch (next) {
        case Optional<?> one -> open.add(one.orElse(null));
        case Object[] all -> open.addAll(Arrays.asList(all));
        case Collection<?> all -> open.addAll(all);
        case Map<?, ?> all -> {
          open.addAll(all.keySet());
          open.addAll(all.values());
        }
        default -> {
          for (Field each : Values.fields(next.getClass())) {
            if (!Modifier.isTransient(each.getModifiers())) {
              try {
                var _ = each.trySetAccessible();
                open.add(each.get(next));
              } catch (IllegalAccessException _) { // a closed module shows only the declared class
                if (each.getType() == wanted) {
                  return true;
                }
              }
            }
          }
        }
      }
    }
    return false;
  }
}
