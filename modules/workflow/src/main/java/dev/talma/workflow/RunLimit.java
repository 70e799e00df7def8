package dev.talma.workflow;

import dev.talma.ActorRef;
import dev.talma.TalmaException;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/// Limits the running functions of one type in one system, first come first served. A runner waits
/// in its mailbox, so that a stop ends its wait.
///
/// *Threading*: any thread.
final class RunLimit {
  private final int most;

  // The lock of this object guards these fields.
  private final SequencedSet<ActorRef<Run.Signal>> waiting = new LinkedHashSet<>();
  private int running;

  RunLimit(int most) {
    this.most = most;
  }

  /// {@return false if the runner has to wait for [Run.Signal.Room]} In both cases, the runner must
  /// call [#leave].
  synchronized boolean enter(ActorRef<Run.Signal> runner) {
    if (running < most) {
      running++;
      return true;
    }
    waiting.add(runner);
    return false;
  }

  void leave(ActorRef<Run.Signal> runner) {
    ActorRef<Run.Signal> next;
    synchronized (this) {
      if (waiting.remove(runner)) {
        return;
      }
      if (waiting.isEmpty()) {
        running--;
        return;
      }
      next = waiting.removeFirst();
    }
    try {
      next.send(new Run.Signal.Room());
    } catch (TalmaException killed) { // in a cluster, nothing leaves a killed actor
      Thread.startVirtualThread(() -> next.send(new Run.Signal.Room()));
    }
  }
}
