package dev.talma.internal.named;

import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.durable.ActorId;
import dev.talma.internal.ActorRuntime;
import dev.talma.internal.Refusals;
import java.lang.constant.Constable;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Rejects a handler object that serves several names, once a field of it has changed. For example, a
/// singleton bean with a field `balance` would store Bob's balance for Ada.
///
/// If Ada's balance has changed first, Bob does not start, and Ada continues. If both have started, neither
/// can save the changed field, and no further actor starts with that handler.
///
/// A shared handler without state is correct, and a `volatile` field is shared on purpose. The check
/// watches one handler of each type, so it adds nothing to an idle actor.
///
/// *Threading*: any thread.
public final class SharedHandlerCheck {
  private static final int IGNORED = Modifier.STATIC | Modifier.FINAL | Modifier.VOLATILE;

  /// How long a second name waits for the first `init` of its handler. After a move, many actors start at
  /// once, and Bob's `init` would otherwise overwrite Ada's balance unseen. The wait has a limit, because
  /// the first `init` may ask the second actor.
  private static final long MAX_WAIT_MILLIS = 1_000;

  private static final ClassValue<List<Field>> MUTABLE_FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          return mutableFields(type);
        }
      };

  private final Map<String, Watch> byType = new ConcurrentHashMap<>();

  /// Spares each save a lookup in a system without a shared handler.
  private volatile boolean hasSharedHandler;

  /// A handler, and its fields after its first `init`.
  private static final class Watch {
    final WeakReference<Object> handler;
    final String firstName;
    final CountDownLatch firstInit = new CountDownLatch(1);

    /// Empty until the first `init` has succeeded.
    volatile List<Integer> hashes = List.of();

    volatile boolean isShared;

    Watch(Object handler, String firstName) {
      this.handler = new WeakReference<>(handler);
      this.firstName = firstName;
    }
  }

  SharedHandlerCheck() {}

  /// Runs the `init` of a named actor's handler. Looks at the fields before and after it, because
  /// `init` can both cause a change and hide one.
  public <M> void init(ActorRuntime<?> cell, Handler<M> handler, Context<M> ctx) throws Exception {
    List<Field> fields = MUTABLE_FIELDS.get(handler.getClass());
    ActorId actor = fields.isEmpty() ? null : cell.id();
    if (actor == null) {
      handler.init(ctx);
      return;
    }
    Watch watch = byType.get(actor.type());
    if (watch == null || watch.handler.refersTo(null)) {
      var first = new Watch(handler, actor.name());
      watch =
          byType.merge(actor.type(), first, (old, next) -> old.handler.refersTo(null) ? next : old);
      if (watch == first) {
        try {
          handler.init(ctx);
          first.hashes = fields.stream().map(field -> hash(field, handler)).toList();
        } finally {
          if (first.hashes.isEmpty()) {
            byType.remove(actor.type(), first);
          }
          first.firstInit.countDown();
        }
        return;
      }
    }
    boolean isWatched =
        watch.handler.refersTo(handler)
            && (watch.isShared || !watch.firstName.equals(actor.name()));
    if (isWatched) {
      boolean _ = watch.firstInit.await(MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS);
      requireUnchanged(cell, watch, handler);
      watch.isShared = true;
      hasSharedHandler = true;
    }
    handler.init(ctx);
    if (isWatched) {
      requireUnchanged(cell, watch, handler);
    }
  }

  /// Throws if the state that an actor is about to save may be that of another actor.
  public void beforeSave(ActorRuntime<?> cell, Object handler) {
    ActorId actor = hasSharedHandler ? cell.id() : null;
    Watch watch = actor == null ? null : byType.get(actor.type());
    if (watch != null && watch.isShared && watch.handler.refersTo(handler)) {
      requireUnchanged(cell, watch, handler);
    }
  }

  private static void requireUnchanged(ActorRuntime<?> cell, Watch watch, Object handler) {
    List<Field> fields = MUTABLE_FIELDS.get(handler.getClass());
    List<Integer> hashes = watch.hashes;
    for (int i = 0; i < hashes.size(); i++) {
      if (hash(fields.get(i), handler) != hashes.get(i)) {
        throw Refusals.refuse(
            cell,
            "One object of %s is the handler of several actors, and its field %s has changed. So %s does not continue, because these actors would overwrite each other's state. Let the factory create a new handler each time"
                .formatted(handler.getClass().getName(), fields.get(i).getName(), cell));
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
