package dev.talma.internal;

import dev.talma.plumbing.HandlerWrapper;
import dev.talma.plumbing.LiveActor.SizeListener;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/// Reads the sizes of an actor's collections while the actor runs on another thread. It calls no code of
/// the program, takes none of its locks, and looks at no element.
final class ActorSizes {
  /// The `size()` of exactly these classes only reads fields. `TreeSet` is missing, because its subsets
  /// have the same class, and count their elements with the program's comparator.
  private static final Set<Class<?>> COUNTABLE =
      Set.copyOf(
          List.of(
              ArrayList.class,
              LinkedList.class,
              ArrayDeque.class,
              PriorityQueue.class,
              HashSet.class,
              LinkedHashSet.class,
              HashMap.class,
              LinkedHashMap.class,
              TreeMap.class,
              EnumMap.class,
              IdentityHashMap.class,
              ConcurrentHashMap.class,
              CopyOnWriteArrayList.class,
              CopyOnWriteArraySet.class,
              LinkedBlockingQueue.class,
              List.of().getClass(),
              List.of(1).getClass(),
              Set.of().getClass(),
              Set.of(1).getClass(),
              Map.of().getClass(),
              Map.of(1, 1).getClass()));

  /// How many records inside each other are followed. Other objects may lead to shared services.
  private static final int DEPTH = 3;

  private record NamedField(String name, Field field) {}

  private static final ClassValue<List<NamedField>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<NamedField> computeValue(Class<?> type) {
          return readableFields(type);
        }
      };

  private static final ClassValue<String> NAMES =
      new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> type) {
          return type.getName().split("\\$\\$Lambda", 2)[0];
        }
      };

  private ActorSizes() {}

  /// {@return the name of a class; for a lambda, that of the class around it}
  static String nameOf(Class<?> code) {
    return NAMES.get(code);
  }

  /// {@return the class of the program's handler or loop}
  static Class<?> handlerClass(ActorRuntime<?> actor) {
    Object handler = handler(actor);
    return handler == null ? actor.blueprint.codeClass() : handler.getClass();
  }

  /// {@return the program's handler or server; null if the actor has none now}
  static @Nullable Object handler(ActorRuntime<?> actor) {
    Object handler = actor instanceof HandlerCell<?> cell ? cell.handlerIfAny() : null;
    while (handler instanceof HandlerWrapper wrapper) {
      handler = wrapper.wrapped();
    }
    return handler;
  }

  /// See [dev.talma.plumbing.LiveActor#sizes].
  static void report(ActorRuntime<?> actor, SizeListener listener) {
    ActorResources has = actor.resourcesIfAny();
    int stashed = has == null ? 0 : has.held.size();
    if (has != null && stashed > 0) {
      listener.onSize("stash", stashed, has.held);
    }
    Object handler = actor instanceof HandlerCell<?> cell ? cell.handlerIfAny() : null;
    Object state = null;
    while (handler instanceof HandlerWrapper wrapper) {
      state = state == null ? wrapper.stateIfAny() : state;
      handler = wrapper.wrapped();
    }
    if (state == null) {
      state = ActorSavedState.peek(actor);
    }
    if (state != null && !reportCollection(state, "", "state", listener)) {
      reportFields(state, "state.", DEPTH, listener);
    }
    if (handler != null) {
      reportFields(handler, "", DEPTH, listener);
    }
  }

  private static boolean reportCollection(
      Object value, String prefix, String name, SizeListener listener) {
    if (!COUNTABLE.contains(value.getClass())) {
      return false;
    }
    int size = value instanceof Map<?, ?> map ? map.size() : ((Collection<?>) value).size();
    if (size > 0) {
      listener.onSize(prefix.isEmpty() ? name : prefix + name, size, value);
    }
    return true;
  }

  private static void reportFields(Object owner, String prefix, int depth, SizeListener listener) {
    for (NamedField each : FIELDS.get(owner.getClass())) {
      Object value = valueOf(each.field, owner);
      if (value != null
          && !reportCollection(value, prefix, each.name, listener)
          && value instanceof Record
          && depth > 0) {
        reportFields(value, prefix + each.name + ".", depth - 1, listener);
      }
    }
  }

  private static @Nullable Object valueOf(Field field, Object owner) {
    try {
      Object value = field.get(owner);
      return value instanceof Optional<?> maybe ? maybe.orElse(null) : value;
    } catch (IllegalAccessException _) {
      return null;
    }
  }

  /// Leaves out the fields of the JDK's classes and of Talma's internal classes.
  private static List<NamedField> readableFields(Class<?> type) {
    List<NamedField> fields = new ArrayList<>();
    try {
      for (Class<?> each = type;
          each != null
              && each.getClassLoader() != null
              && !TelemetrySlowMessages.isInternal(each.getName());
          each = each.getSuperclass()) {
        for (Field field : each.getDeclaredFields()) {
          if (!Modifier.isStatic(field.getModifiers())
              && !field.getType().isPrimitive()
              && field.trySetAccessible()) {
            String name = field.getName().replace("val$", "").replace("arg$", "captured value ");
            fields.add(new NamedField(name, field));
          }
        }
      }
    } catch (LinkageError _) {
      // The type of a field is in a library that the program lacks.
    }
    return List.copyOf(fields);
  }
}
