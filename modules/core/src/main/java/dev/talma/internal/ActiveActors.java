package dev.talma.internal;

import dev.talma.internal.support.GuardedBy;
import dev.talma.internal.support.RuntimeTimers;
import dev.talma.internal.support.VirtualThreads;
import dev.talma.observation.ActorSnapshot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Finds the actors that are not idle, without a look at each idle actor.
///
/// While somebody [watches][#watch()], each actor that becomes active is marked. The first look reads
/// the whole tree, and each further look reads only the marked actors. While nobody watches, a mark
/// reads one field.
///
/// *Invariant*: a thread first makes an actor active, and then marks it. A look first takes the
/// marks, and then reads the states. So an actor that becomes active keeps a mark for the next look.
public final class ActiveActors {
  private final LocalSystem system;

  /// Guards the marks. No other lock is taken under it.
  private final Object marking = new Object();

  @GuardedBy("marking")
  private Set<ActorCell<?>> marked = newSet();

  @GuardedBy("marking")
  private int watchers;

  private volatile boolean isWatched;

  /// Whether an active actor may lack its mark, so that the next look has to read the whole tree.
  private volatile boolean isIncomplete;

  /// The threads from [#startCourier] that have not ended. Empty in production.
  private final Set<Thread> couriers = ConcurrentHashMap.newKeySet(0);

  ActiveActors(LocalSystem system) {
    this.system = system;
  }

  private static Set<ActorCell<?>> newSet() {
    return Collections.newSetFromMap(new IdentityHashMap<>(4));
  }

  /// Each call needs one call of [#unwatch()].
  public void watch() {
    synchronized (marking) {
      if (watchers++ == 0) {
        isWatched = true;
        isIncomplete = true;
      }
    }
  }

  public void unwatch() {
    synchronized (marking) {
      if (--watchers == 0) {
        isWatched = false;
        marked.clear();
      }
    }
  }

  /// Called when an actor has stopped being idle. Any thread may call this, under any lock.
  public void mark(ActorCell<?> actor) {
    if (isWatched) {
      try {
        add(actor);
      } catch (VirtualMachineError _) {
        isIncomplete = true;
      }
    }
  }

  private void add(ActorCell<?> actor) {
    synchronized (marking) {
      if (watchers > 0) {
        marked.add(actor);
      }
    }
  }

  /// {@return the living actors and scopes of the program that are not idle} Call this only while you
  /// watch.
  public synchronized List<ActorCell<?>> look() {
    Set<ActorCell<?>> empty = newSet();
    boolean readsTree;
    Deque<ActorCell<?>> left;
    synchronized (marking) {
      readsTree = isIncomplete;
      isIncomplete = false;
      left = new ArrayDeque<>(readsTree ? List.of(system.top()) : marked);
      marked = empty;
    }
    List<ActorCell<?>> active = new ArrayList<>();
    for (ActorCell<?> actor = left.poll(); actor != null; actor = left.poll()) {
      if (readsTree) {
        left.addAll(actor.childList());
      }
      if (isOfProgram(actor) && actor.isAlive() && actor.state() != ActorSnapshot.State.IDLE) {
        active.add(actor);
        mark(actor);
      }
    }
    return active;
  }

  /// Starts a thread that may give actors work, for example one that completes a future, or starts an
  /// actor for its reminder. No actor is active meanwhile, so a test has to know of this thread. On a
  /// test's own clock, it is recorded even before a watch begins.
  public void startCourier(String name, Runnable task) {
    if (!isWatched && system.time() == RuntimeTimers.SHARED) {
      VirtualThreads.virtual(name, system.loader, task).start();
      return;
    }
    Thread courier =
        VirtualThreads.virtual(
            name,
            system.loader,
            () -> {
              try {
                task.run();
              } finally {
                couriers.remove(Thread.currentThread());
              }
            });
    couriers.add(courier);
    try {
      courier.start();
    } catch (VirtualMachineError notStarted) {
      couriers.remove(courier);
      throw notStarted;
    }
  }

  /// Whether another thread from [#startCourier] is running. One that waits does not count, because it
  /// may wait for the test.
  public boolean hasRunningCourier() {
    return couriers.stream()
        .filter(thread -> thread != Thread.currentThread())
        .map(Thread::getState)
        .anyMatch(state -> state != Thread.State.WAITING && state != Thread.State.TIMED_WAITING);
  }

  private boolean isOfProgram(ActorCell<?> actor) {
    return actor.isScope()
        ? actor == system.top() || !system.isGuardian(actor)
        : !system.isInternal(actor);
  }
}
