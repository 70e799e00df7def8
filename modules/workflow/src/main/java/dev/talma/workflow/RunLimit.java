package dev.talma.workflow;

import dev.talma.ActorRef;
import dev.talma.TalmaException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;

/// Limits the running functions of one type in one system, first come first served. A runner waits
/// in its mailbox, so that a stop ends its wait.
///
/// *Threading*: any thread.
final class RunLimit {
  private final int most;

  // The lock of this object guards these fields.
  private final SequencedSet<ActorRef<Run.Signal>> waiting = new LinkedHashSet<>();
  private final Set<ActorRef<Run.Signal>> running = new HashSet<>();

  RunLimit(int most) {
    this.most = most;
  }

  /// {@return false if the runner has to wait for [Run.Signal.Room]} In both cases, the runner must
  /// call [#leave].
  synchronized boolean enter(ActorRef<Run.Signal> runner) {
    if (running.size() < most) {
      running.add(runner);
      return true;
    }
    waiting.add(runner);
    return false;
  }

  /// A second call has no effect.
  void leave(ActorRef<Run.Signal> runner) {
    ActorRef<Run.Signal> next;
    synchronized (this) {
      if (waiting.remove(runner) || !running.remove(runner) || waiting.isEmpty()) {
        return;
      }
      next = waiting.removeFirst();
      running.add(next);
    }
    try {
      next.send(new Run.Signal.Room());
    } catch (TalmaException killed) { // in a cluster, nothing leaves a killed actor
      Thread.startVirtualThread(() -> next.send(new Run.Signal.Room()));
    }
  }
}
