package dev.talma.otp;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Cancellable;
import dev.talma.Context;
import dev.talma.Down;
import dev.talma.ExitReason;
import dev.talma.NameTakenException;
import dev.talma.plumbing.BehaviourContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The children of one supervisor, in the order of their specs. The table starts and stops the
/// children, and finds a child by its id or its reference. [Sys] shows this table as the state of
/// the supervisor.
final class ChildTable<M> {
  private final Context<M> ctx;
  private final Function<? super Down, ? extends M> onDown;
  private final LinkedHashSet<Child> all = new LinkedHashSet<>();
  private final Map<String, Child> byId = new HashMap<>();
  private final Map<ActorRef<?>, Child> running = new HashMap<>();
  private final boolean ordered;
  private final ChildClock clock;
  private long lastPlace;
  private volatile int count;

  /// @param ordered true to stop the children in reverse order, false to stop all children at the
  ///   same time
  /// @param onDown converts the signal that a child has ended to a message for the supervisor
  ChildTable(Context<M> ctx, boolean ordered, Function<? super Down, ? extends M> onDown) {
    this.ordered = ordered;
    this.ctx = ctx;
    this.onDown = onDown;
    this.clock = new ChildClock(ctx.system().settings().timeSource());
  }

  ChildClock clock() {
    return clock;
  }

  // --- the table

  Child add(ChildSpec<?> spec) {
    Child child = new Child(spec, ordered ? ++lastPlace : 0);
    all.add(child);
    byId.putIfAbsent(spec.id(), child); // a dynamic supervisor may have an id twice
    count = all.size();
    return child;
  }

  void remove(Child child) {
    all.remove(child);
    byId.remove(child.spec.id(), child);
    count = all.size();
  }

  void removeIfTemporary(Child child) {
    if (child.spec.restart() == RestartType.TEMPORARY) {
      remove(child);
    }
  }

  List<Child> all() {
    return List.copyOf(all);
  }

  /// {@return a list with the given child and all children after it}
  List<Child> from(Child first) {
    List<Child> rest = new ArrayList<>();
    for (Child child : all) {
      if (child == first || !rest.isEmpty()) {
        rest.add(child);
      }
    }
    return rest;
  }

  @Nullable Child byId(String id) {
    return byId.get(id);
  }

  @Nullable Child byRef(ActorRef<?> ref) {
    return running.get(ref);
  }

  int count() {
    return count;
  }

  /// @param strategy says which siblings restart together with a child
  ChildStates states(Strategy strategy) {
    return new ChildStates(all(), strategy, BehaviourContext.of(ctx));
  }

  // --- start and stop

  /// Starts a child of the table and waits until its `init` has returned. If the start fails, the
  /// table does not change.
  StartResult<?> start(Child child) throws InterruptedException {
    return start(child, child.spec);
  }

  private <C> StartResult<C> start(Child child, ChildSpec<C> spec) throws InterruptedException {
    Start.Report report = new Start.Report(spec.initTimeout());
    if (spec.hasInit()) {
      report.setAwaited();
    }
    Actor<C> actor;
    try {
      actor = spec.actor(report).place(child.place);
    } catch (Exception
        | AssertionError
        | LinkageError
        | StackOverflowError e) { // the user's withActor has thrown; the siblings continue
      return new StartResult.Failed<>(ExitReason.crashed(e));
    }
    ActorRef<C> ref = spawn(spec.id(), actor);
    StartResult<C> result =
        spec.hasInit()
            ? new SupervisorWait(ctx.self(), ref).during(() -> Start.await(ref, report))
            : new StartResult.Started<>(ref);
    if (result instanceof StartResult.Started<C>) {
      running.put(ref, child);
      child.setRunning(ref, report, clock.now());
    }
    return result;
  }

  private <C> ActorRef<C> spawn(String id, Actor<C> actor) {
    try {
      return ctx.spawnMonitored(id, actor, onDown);
    } catch (NameTakenException twice) { // a dynamic supervisor may have an id twice
      return ctx.spawnMonitored(actor, onDown);
    }
  }

  /// Stops a child, if it runs, and waits for its end.
  void stop(Child child) throws InterruptedException {
    ActorRef<?> ref = child.ref();
    child.setStopped(clock.now());
    if (ref == null) {
      return;
    }
    running.remove(ref);
    boolean _ = new SupervisorWait(ctx.self(), ref).during(() -> stop(ref, child.spec.shutdown()));
  }

  private boolean stop(ActorRef<?> ref, Shutdown shutdown) throws InterruptedException {
    if (!(shutdown instanceof Shutdown.Within(var timeout))) {
      if (shutdown instanceof Shutdown.BrutalKill) {
        ref.kill();
      } else {
        ref.stop();
      }
      return ref.awaitTermination(Start.FOREVER);
    }
    AtomicBoolean killed = new AtomicBoolean();
    Runnable kill =
        () -> {
          killed.set(true);
          ref.kill();
        };
    Cancellable timer =
        ctx.system().settings().timeSource().schedule(Duration.ofNanos(Start.nanos(timeout)), kill);
    try {
      ref.stop();
      return ref.awaitTermination(Start.FOREVER);
    } finally {
      timer.cancel();
      if (killed.get()) { // logged here: a log that blocks must not delay the timers
        SupervisorLog.killed(ref, timeout);
      }
    }
  }

  /// Called when an actor has ended. {@return the child with this actor; empty if the supervisor
  /// itself has stopped the child}
  Optional<Child> ended(ActorRef<?> ref) {
    Child child = running.remove(ref);
    if (child != null) {
      child.setEnded(clock);
    }
    return Optional.ofNullable(child);
  }

  /// {@return the number of children, for [Sys]}
  @Override
  public String toString() {
    return count == 1 ? "1 child" : count + " children";
  }
}
