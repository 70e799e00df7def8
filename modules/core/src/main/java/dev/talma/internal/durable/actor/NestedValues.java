package dev.talma.internal.durable.actor;

import dev.talma.ActorRef;
import dev.talma.plumbing.Values;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Searches the objects within the value of a row.
///
/// *Threading*: any thread.
final class NestedValues {
  private final Set<Object> objects = Collections.newSetFromMap(new IdentityHashMap<>());

  /// The declared classes of the fields that a closed module hides.
  private final Set<Class<?>> hidden = new HashSet<>();

  private NestedValues(List<?> roots) {
    List<@Nullable Object> open = new ArrayList<>(roots);
    while (!open.isEmpty()) {
      Object next = open.removeLast();
      if (next == null
          || next instanceof ActorRef<?>
          || Values.isSimple(next.getClass())
          || !objects.add(next)) {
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
        default -> addFields(next, open);
      }
    }
  }

  /// {@return a test for the parts of a value that belong to an object of a class} Where a closed module
  /// hides such an object or its fields, each part passes.
  static Predicate<Object> within(Object value, Class<?> owner) {
    if (owner.isInstance(value)) {
      return _ -> true;
    }
    var all = new NestedValues(List.of(value));
    var owned = new NestedValues(all.objects.stream().filter(owner::isInstance).toList());
    return all.hidden.contains(owner) || !owned.hidden.isEmpty()
        ? _ -> true
        : owned.objects::contains;
  }

  private void addFields(Object object, List<@Nullable Object> open) {
    for (Field each : Values.fields(object.getClass())) {
      if (!Modifier.isTransient(each.getModifiers())) {
        try {
          var _ = each.trySetAccessible();
          open.add(each.get(object));
        } catch (IllegalAccessException _) {
          hidden.add(each.getType());
        }
      }
    }
  }
}
