package dev.talma.otp;

import dev.talma.ActorRef;
import dev.talma.plumbing.ActorEnds;
import dev.talma.plumbing.SneakyThrow;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/// A wait of a supervisor for the start or the end of a child.
///
/// A waiting supervisor does not reply to calls. If the child, or an actor below the child, called
/// the supervisor, the caller and the supervisor would wait for each other. To prevent this
/// deadlock, the call throws an exception.
///
/// @param supervisor the supervisor
/// @param child the actor of the child
record SupervisorWait(ActorRef<?> supervisor, ActorRef<?> child) {
  private static final Set<SupervisorWait> CURRENT = ConcurrentHashMap.newKeySet();

  /// Waits for the child.
  <T> T during(Callable<T> wait) {
    CURRENT.add(this);
    try {
      return SneakyThrow.call(wait);
    } finally {
      CURRENT.remove(this);
    }
  }

  /// Throws an [IllegalStateException] if the called actor is a supervisor that waits for the
  /// caller.
  static void refuseDeadlock(ActorRef<?> called) throws InterruptedException {
    for (SupervisorWait wait : CURRENT) {
      if (wait.supervisor.path().equals(called.path()) && wait.isForCaller()) {
        throw new IllegalStateException(
            wait.child
                + " has called "
                + called
                + ", which is just starting or stopping it and cannot reply; nothing was done");
      }
    }
  }

  private boolean isForCaller() throws InterruptedException {
    try {
      boolean _ = ActorEnds.await(child, Duration.ZERO);
      return false;
    } catch (IllegalStateException callerIsInside) {
      return true;
    }
  }
}
