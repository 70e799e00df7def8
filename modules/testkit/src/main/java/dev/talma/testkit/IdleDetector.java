package dev.talma.testkit;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.observation.ActorSnapshot;
import dev.talma.observation.Counters;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds out whether all actors of a system are idle: each actor waits for a message, and its
/// mailbox contains no message that the actor would take.
///
/// One snapshot in which all actors are idle proves nothing, because it shows each actor at a
/// slightly different moment. The snapshot may show actor A as idle, although actor B sends a
/// message to A a moment later, before the snapshot reaches B. Because of this, the detector takes
/// two snapshots, and reads the system's counters before the first snapshot and after the second
/// snapshot. An actor that was active between the snapshots is still active in the second snapshot,
/// or has finished some work, which the counters show. If both snapshots show only idle actors and
/// the counters have not changed, no actor was active. New work can then come only from outside of
/// the system.
///
/// When an actor ends, it disappears from the snapshot before its monitors get a message. Until the
/// monitors have got their messages, [Counters#ending()] is above zero.
///
/// The idea to count twice comes from "Algorithms for distributed termination detection" by
/// Friedemann Mattern, 1987.
final class IdleDetector {
  private static final int LOOKS = 2;

  /// The number of snapshots that the detector takes after an actor has crashed or ended. Two
  /// snapshots are not enough in this case, for two reasons. For a moment, an actor that restarts
  /// at once looks like an actor that waits for its restart. In addition, no counter shows the
  /// signals between siblings that stop or restart together.
  private static final int LOOKS_AFTER_ENDS = 5;

  private static final long BETWEEN_LOOKS_AFTER_ENDS = 500_000;

  private final ActorSystem system;
  private final Optional<VirtualTime> time;
  private final IntSupplier heldAtGates;

  /// The number of crashes and ends at the time when the detector last found all actors idle.
  private volatile long endsWhenIdle;

  /// @param time the virtual clock of the system, if it has one
  /// @param heldAtGates gives the number of actors that wait at a gate; these actors count as idle
  IdleDetector(ActorSystem system, Optional<VirtualTime> time, IntSupplier heldAtGates) {
    this.system = system;
    this.time = time;
    this.heldAtGates = heldAtGates;
  }

  /// The result of one snapshot: the active actors, the restarting actors, and the number of all
  /// actors.
  private static final class Look {
    private final List<ActorSnapshot> active = new ArrayList<>();
    private final List<ActorSnapshot> restarting = new ArrayList<>();
    private int actors;

    private void add(ActorSnapshot actor, Set<String> exempt) {
      if (actor.style() != ActorSnapshot.Style.SCOPE) {
        actors++;
      }
      if (exempt.isEmpty() || !exempt.contains(actor.path())) {
        switch (actor.state()) {
          case IDLE -> {}
          case RESTARTING -> restarting.add(actor);
          case RUNNING, STOPPING, STOPPED -> active.add(actor);
        }
      }
    }
  }

  /// {@return whether all actors are idle, except actors that wait at gates and the given busy
  /// actors}
  boolean allIdle(ActorRef<?>... busy) {
    Set<String> exempt = paths(busy);
    Counters before = system.counters();
    if (before.ending() > 0) {
      return false;
    }
    boolean afterEnds = ends(before) != endsWhenIdle || !look(exempt).restarting.isEmpty();
    for (int look = 1; look <= (afterEnds ? LOOKS_AFTER_ENDS : LOOKS); look++) {
      if (!snapshotIsIdle(exempt, before.live())) {
        return false;
      }
      if (afterEnds) {
        LockSupport.parkNanos(BETWEEN_LOOKS_AFTER_ENDS);
      }
    }
    if (!before.equals(system.counters())) {
      return false;
    }
    endsWhenIdle = ends(before);
    return true;
  }

  /// {@return the paths of the actors that are not idle, for an error message}
  List<String> active(ActorRef<?>... busy) {
    Look look = look(paths(busy));
    return Stream.concat(
            look.active.stream().map(ActorSnapshot::path),
            look.restarting.stream().map(actor -> actor.path() + " (restarts)"))
        .toList();
  }

  private static Set<String> paths(ActorRef<?>... refs) {
    return Stream.of(refs).map(ActorRef::path).collect(Collectors.toSet());
  }

  private static long ends(Counters counters) {
    return counters.started() - counters.live() + counters.crashes();
  }

  private boolean snapshotIsIdle(Set<String> exempt, long live) {
    if (time.isPresent() && time.get().hasWakingThreads()) {
      return false;
    }
    int heldBefore = heldAtGates.getAsInt();
    Look look = look(exempt);
    // an actor at a gate counts as active here, so all other actors are idle if the number of
    // active actors equals the number of actors at gates
    if (look.active.size() > heldBefore || heldAtGates.getAsInt() != heldBefore) {
      return false;
    }
    return look.actors == live && (look.restarting.isEmpty() || restartsWait());
  }

  /// {@return whether restarting actors wait until the test moves the clock} Restarting actors that
  /// wait for the clock count as idle. On real time, actors restart without the test, so they do
  /// not count as idle.
  ///
  /// One pending timer is enough for this answer, because siblings that restart together share one
  /// timer.
  private boolean restartsWait() {
    return time.isPresent() && time.get().pending() > 0;
  }

  private Look look(Set<String> exempt) {
    Look look = new Look();
    var left =
        new ArrayDeque<ActorSnapshot>(); // no recursion: the tree may be deeper than the stack
    for (ActorSnapshot actor = system.snapshot(); actor != null; actor = left.poll()) {
      look.add(actor, exempt);
      left.addAll(actor.children());
    }
    return look;
  }
}
