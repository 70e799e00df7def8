package dev.talma.internal;

import dev.talma.internal.support.GuardedBy;
import dev.talma.internal.support.RuntimeTimers;
import dev.talma.internal.support.VirtualThreads;
import dev.talma.observation.ActorSnapshot;
import dev.talma.plumbing.WorkCounter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Finds the actors that are not idle, without a look at each idle actor.
///
/// While somebody [watches][#watch()], each actor that becomes active is marked. The first look reads
/// the whole tree, and each further look reads only the marked actors. While nobody watches, a mark
/// reads one field.
///
/// *Invariant*: a thread first makes an actor active, and then marks it. A look first takes the
/// marks, and then reads the states. So an actor that becomes active keeps a mark for the next look.
public final class SystemActivity {
  private final LocalSystem system;

  /// An entry of a stack. An actor can have many.
  private record Mark(ActorCell<?> actor, @Nullable Mark next) {}

  /// Has no lock, because a thread that waits for a lock would look idle before it has left its mark.
  private final AtomicReference<@Nullable Mark> marks = new AtomicReference<>();

  @GuardedBy("this")
  private int watchers;

  private volatile boolean isWatched;
  private volatile boolean wasWatched;

  /// Whether an active actor may lack its mark, so that the next look has to read the whole tree.
  private volatile boolean isIncomplete;

  /// The threads from [#startCourier] that have not ended. Empty in production.
  private final Set<Thread> couriers = ConcurrentHashMap.newKeySet(0);

  /// The regular searches of the store, which start the actors that have due work.
  public final WorkCounter searches = new WorkCounter();

  SystemActivity(LocalSystem system) {
    this.system = system;
  }

  /// Each call needs one call of [#unwatch()].
  public synchronized void watch() {
    if (watchers++ == 0) {
      isWatched = true;
      wasWatched = true;
      isIncomplete = true;
    }
  }

  public synchronized void unwatch() {
    if (--watchers == 0) {
      isWatched = false;
      marks.set(null);
    }
  }

  /// Called when an actor has stopped being idle. Any thread may call this, under any lock.
  public void mark(ActorCell<?> actor) {
    if (isWatched) {
      try {
        push(actor);
      } catch (VirtualMachineError _) {
        isIncomplete = true;
      }
    }
  }

  private void push(ActorCell<?> actor) {
    Mark _ = marks.updateAndGet(top -> new Mark(actor, top));
  }

  /// {@return the living actors and scopes of the program that are not idle} Call this only while you
  /// watch.
  public synchronized List<ActorCell<?>> look() {
    boolean readsTree = isIncomplete;
    if (readsTree) {
      isIncomplete = false;
    }
    Set<ActorCell<?>> marked = Collections.newSetFromMap(new IdentityHashMap<>(4));
    for (Mark mark = marks.getAndSet(null); mark != null; mark = mark.next) {
      marked.add(mark.actor);
    }
    Deque<ActorCell<?>> left = new ArrayDeque<>(readsTree ? List.of(system.top()) : marked);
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
  /// actor for its reminder. No actor is active meanwhile, so a test has to know of this thread. It is
  /// recorded from the first watch on, and always on a test's own clock.
  public void startCourier(String name, Runnable task) {
    if (!wasWatched && system.time() == RuntimeTimers.SHARED) {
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
