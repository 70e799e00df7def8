package dev.talma.internal.named;

import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.durable.ActorId;
import dev.talma.internal.ActorCell;
import dev.talma.internal.observe.RuntimeLog;
import java.lang.constant.Constable;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Warns once for each type if one handler object serves several names, and a field of it changes.
/// For example, a singleton bean with a field `balance` would store Bob's balance for Ada.
///
/// A shared handler without state is correct, and a `volatile` field is shared on purpose. The check
/// runs only at starts, and watches one handler of each type, so it adds nothing to a message or to an
/// idle actor.
///
/// *Threading*: any thread.
public final class SharedHandlerCheck {
  private static final int IGNORED = Modifier.STATIC | Modifier.FINAL | Modifier.VOLATILE;

  private static final ClassValue<List<Field>> MUTABLE_FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          return mutableFields(type);
        }
      };

  private final Map<String, Watch> byType = new ConcurrentHashMap<>();
  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  /// A handler, and its fields after its first `init`.
  private static final class Watch {
    final WeakReference<Object> handler;
    final String firstName;
    final List<Integer> hashes;
    volatile boolean isShared;

    Watch(Object handler, String firstName, List<Field> fields) {
      this.handler = new WeakReference<>(handler);
      this.firstName = firstName;
      this.hashes = fields.stream().map(field -> hash(field, handler)).toList();
    }
  }

  SharedHandlerCheck() {}

  /// Runs the `init` of a named actor's handler. Looks at the fields before and after it, because
  /// `init` can both cause a change and hide one.
  public <M> void init(ActorCell<?> cell, Handler<M> handler, Context<M> ctx) throws Exception {
    List<Field> fields = MUTABLE_FIELDS.get(handler.getClass());
    ActorId actor = fields.isEmpty() ? null : cell.id();
    if (actor == null) {
      handler.init(ctx);
      return;
    }
    check(cell, actor, handler, fields);
    handler.init(ctx);
    Watch watch = byType.get(actor.type());
    if (watch == null || watch.handler.refersTo(null)) {
      byType.merge(
          actor.type(),
          new Watch(handler, actor.name(), fields),
          (old, next) -> old.handler.refersTo(null) ? next : old);
    }
    check(cell, actor, handler, fields);
  }

  private void check(ActorCell<?> cell, ActorId actor, Object handler, List<Field> fields) {
    Watch watch = byType.get(actor.type());
    if (watch == null || !watch.handler.refersTo(handler)) {
      return;
    }
    if (!watch.firstName.equals(actor.name())) {
      watch.isShared = true;
    }
    for (int i = 0; watch.isShared && i < fields.size(); i++) {
      if (hash(fields.get(i), handler) != watch.hashes.get(i) && warned.add(actor.type())) {
        RuntimeLog.logSharedHandler(cell, handler.getClass(), fields.get(i).getName());
      }
    }
  }

  /// Keeps no object of the program alive, and calls none of its code.
  private static int hash(Field field, Object handler) {
    try {
      return switch (field.get(handler)) {
        case null -> 0;
        case Constable value -> value.hashCode(); // strings and boxed values
        case Object other -> System.identityHashCode(other);
      };
    } catch (IllegalAccessException e) {
      throw new LinkageError(field + " was accessible before", e);
    }
  }

  private static List<Field> mutableFields(Class<?> type) {
    if (type.getPackageName().equals(Handler.class.getPackageName())) {
      return List.of(); // Actor.stateful makes a new handler each time
    }
    List<Field> found = new ArrayList<>();
    try {
      for (Class<?> each = type; each != null; each = each.getSuperclass()) {
        for (Field field : each.getDeclaredFields()) {
          if ((field.getModifiers() & IGNORED) == 0 && field.trySetAccessible()) {
            found.add(field);
          }
        }
      }
    } catch (LinkageError _) {
      // the class of a field belongs to an optional library that is missing
    }
    return List.copyOf(found);
  }
}
