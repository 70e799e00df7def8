package dev.talma.internal;

import dev.talma.Cancellable;
import dev.talma.internal.support.GuardedBy;
import dev.talma.plumbing.ActorRole;
import dev.talma.remote.AskFailure;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The [Tie]s of one actor. An actor gets this object with its first tie. Its children and links are not
/// recorded a second time: [#has] finds them where other threads change them. [TieRules] applies the table.
///
/// *Threading*: only the actor adds and ends ties. Any thread may find and remove them.
public final class Ties {
  /// Each kind has its ties in the order of their creation, by their keys. No inner map is empty.
  @GuardedBy("this")
  private final Map<TieKind, SequencedMap<Object, Tie>> byKind = new EnumMap<>(TieKind.class);

  /// The kinds that the current message has set up: see [TieRules#onCreated]. Only the actor.
  final Set<TieKind> ofMessage = EnumSet.noneOf(TieKind.class);

  /// The kinds and subjects of the ties at the end of the initialization code: see [TieRules#onStarted].
  Set<Object> ofStart = Set.of();

  /// The timers without a key among these, and those that have stayed cancelled after a rejection.
  List<Timer> timersOfStart = List.of();

  static Ties of(ActorCell<?> cell) {
    ActorResources has = cell.resources();
    if (has.ties == null) {
      has.ties = new Ties();
    }
    return has.ties;
  }

  static @Nullable Ties ifAny(ActorCell<?> cell) {
    ActorResources has = cell.resourcesIfAny();
    return has == null ? null : has.ties;
  }

  /// Checks and records a tie that needs no class of its own.
  ///
  /// @param atEndOfRun ends the tie, unless it was removed before
  /// @return what removes the tie
  /// @throws IllegalStateException if a move would lose the tie: see [HandoffRestoreCheck]
  static Cancellable add(ActorRuntime<?> cell, TieKind kind, Runnable atEndOfRun) {
    HandoffRestoreCheck.check(cell, kind);
    TieRules.onCreated(cell, kind);
    Tie tie =
        new Tie(cell, kind, null, null) {
          @Override
          void end(AskFailure failure) {
            atEndOfRun.run();
          }
        };
    of(cell).put(tie, tie);
    return () -> remove(cell, tie);
  }

  /// {@return a subscription that also ends with the run of the calling actor, if there is one}
  public static Cancellable subscription(Cancellable subscription, Runnable atEndOfRun) {
    if (!(ActorThreadLookup.currentCell() instanceof ActorRuntime<?> cell)) {
      return subscription;
    }
    try {
      Cancellable tie = add(cell, TieKind.SUBSCRIPTION, atEndOfRun);
      return () -> {
        tie.cancel();
        subscription.cancel();
      };
    } catch (IllegalStateException refused) {
      atEndOfRun.run();
      subscription.cancel();
      throw refused;
    }
  }

  /// See [dev.talma.remote.Gateway#holdsLock]. A spawned actor does not release its lock, because it may be
  /// a task or the worker of a `ctx.async` that returns the lease as its result.
  public static Cancellable lock(Runnable release) {
    return ActorThreadLookup.currentCell() instanceof ActorRuntime<?> cell
        ? add(cell, TieKind.LOCK, cell.isNamed ? release : () -> {})
        : () -> {};
  }

  /// {@return the object that a library keeps for this run, created at the first call}
  @SuppressWarnings("unchecked") // the library uses the key for one type only
  static <T> T libraryObject(ActorCell<?> cell, Object key, Supplier<? extends T> factory) {
    Tie tie = get(cell, TieKind.LIBRARY_OBJECT, key);
    if (tie == null) {
      Object made = Objects.requireNonNull(factory.get(), "the object of the run");
      tie = new Tie(TieKind.LIBRARY_OBJECT, made);
      of(cell).put(key, tie);
    }
    return (T) tie.subject;
  }

  /// @param key by which the tie is found; usually the tie itself
  synchronized void put(Object key, Tie tie) {
    byKind.computeIfAbsent(tie.kind, _ -> new LinkedHashMap<>(2)).put(key, tie);
  }

  static @Nullable Tie get(ActorCell<?> cell, TieKind kind, Object key) {
    Ties ties = ifAny(cell);
    return ties == null ? null : ties.get(kind, key);
  }

  private synchronized @Nullable Tie get(TieKind kind, Object key) {
    return byKind.containsKey(kind) ? byKind.get(kind).get(key) : null;
  }

  static void remove(ActorCell<?> cell, Tie tie) {
    Tie _ = remove(cell, tie.kind, tie);
  }

  /// {@return the removed tie; null if the actor had none with this key}
  static @Nullable Tie remove(ActorCell<?> cell, TieKind kind, Object key) {
    Ties ties = ifAny(cell);
    return ties == null ? null : ties.remove(kind, key);
  }

  private synchronized @Nullable Tie remove(TieKind kind, Object key) {
    Map<Object, Tie> all = byKind.get(kind);
    Tie removed = all == null ? null : all.remove(key);
    if (all != null && all.isEmpty()) {
      byKind.remove(kind); // a hash table never shrinks by itself
    }
    return removed;
  }

  /// Whether an actor has such a tie. The test runs under a lock, so it must take none.
  static boolean has(ActorCell<?> cell, TieKind kind, Predicate<Tie> test) {
    if (kind == TieKind.LINK) {
      return cell.relations().hasLink(other -> test.test(link(cell, other)));
    } else if (kind == TieKind.CHILD
        || kind == TieKind.TOPIC_SUBSCRIPTION
        || kind == TieKind.HELPER) {
      return cell.hasChildren()
          && cell.children().has(it -> kindOf(it) == kind && test.test(new Tie(kind, it.id)));
    }
    Ties ties = ifAny(cell);
    return ties != null && ties.has(kind, test);
  }

  private synchronized boolean has(TieKind kind, Predicate<Tie> test) {
    Map<Object, Tie> all = byKind.get(kind);
    return all != null && all.values().stream().anyMatch(test);
  }

  /// {@return the ties of one kind, which all have this class}
  static <T extends Tie> List<T> all(ActorCell<?> cell, TieKind kind, Class<T> type) {
    List<T> all = new ArrayList<>();
    boolean _ = has(cell, kind, it -> !all.add(type.cast(it))); // never matches, so it visits all
    return all;
  }

  /// Ends the recorded ties of some kinds, even if one of them throws. The [ChildStopper] ends the children.
  void end(Predicate<TieKind> kinds, AskFailure failure) {
    RuntimeException thrown = null;
    for (TieKind kind : TieKind.ALL.reversed()) {
      for (var next = kinds.test(kind) ? first(kind) : null; next != null; next = first(kind)) {
        try {
          next.getValue().end(failure);
        } catch (RuntimeException e) {
          thrown = e;
        }
        Tie _ = remove(kind, next.getKey());
      }
    }
    if (thrown != null) {
      throw thrown;
    }
  }

  private synchronized Map.@Nullable Entry<Object, Tie> first(TieKind kind) {
    SequencedMap<Object, Tie> all = byKind.get(kind);
    return all == null ? null : all.firstEntry();
  }

  // --- children and links

  static TieKind kindOf(ActorCell<?> child) {
    if (child.blueprint.role() == ActorRole.TOPIC_SUBSCRIBER) {
      return TieKind.TOPIC_SUBSCRIPTION;
    }
    return isOfTalma(child) || child instanceof Adapter ? TieKind.HELPER : TieKind.CHILD;
  }

  /// An ended child leaves its owner before it notifies its links, so a link to a child is open, too.
  private static Tie link(ActorCell<?> cell, AbstractActorRef<?> other) {
    return new Tie(TieKind.LINK, other) {
      @Override
      boolean isOpen() {
        return cell.owns(other) || cell.resources().trapsExits;
      }
    };
  }

  /// Whether an actor belongs to a stream, a topic or a `ctx.async`.
  static boolean isOfTalma(ActorCell<?> actor) {
    ActorRole role = actor.blueprint.role();
    return role.isStreamStage() || role == ActorRole.ASYNC_WORKER;
  }
}
