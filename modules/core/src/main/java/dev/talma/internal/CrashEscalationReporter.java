package dev.talma.internal;

import dev.talma.observation.Problem;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Reports a supervisor at the top of a system that has given up, if the program cannot learn of its
/// end. An owner, a monitor, a link or a waiting thread decides itself what the end means.
///
/// *Threading*: any thread. Each start, stop and monitor comes here, and takes the lock only if its
/// actor has the name of a reported tree.
final class CrashEscalationReporter {
  private static final int MAX_PROBLEMS = 20;

  /// The id of each reported supervisor, by its name. Changes only under the lock of this object.
  private final Map<String, Long> reported = new ConcurrentHashMap<>();

  /// Called by a supervisor before it ends.
  synchronized void report(ActorCell<?> supervisor, String detail) {
    String name = nameAtTop(supervisor);
    if (name.isEmpty() || reported.size() >= MAX_PROBLEMS) {
      return;
    }
    reported.put(name, supervisor.id); // first, so that a later monitor or stop finds the entry
    if (supervisor.hasOrder() || supervisor.hasRelations(0)) {
      reported.remove(name);
    } else {
      supervisor
          .system
          .problems()
          .report(Problem.Kind.SUPERVISOR_GAVE_UP, supervisor.path(), detail);
    }
  }

  /// Called before an actor starts.
  void onStarting(ActorCell<?> actor) {
    if (reportedAtPathOf(actor) != null) {
      actor.resources().replacesTree = true;
    }
  }

  /// Called after the initialization code of an actor that has the path of a reported tree. A
  /// supervisor whose child cannot start stops itself in that code, and so replaces nothing.
  void onStarted(ActorRuntime<?> actor) {
    Long id = reportedAtPathOf(actor);
    if (id != null && actor.runEndReason == null) {
      clear(actor, id);
    }
  }

  /// Called after the program has stopped, killed, monitored, linked or awaited an actor.
  void onObserved(AbstractActorRef<?> ref) {
    if (ref instanceof ActorCell<?> actor && reportedAtPathOf(actor) != null) {
      clear(actor, actor.id); // an earlier actor with this path says nothing about the tree
    }
  }

  private @Nullable Long reportedAtPathOf(ActorCell<?> actor) {
    return reported.isEmpty() ? null : reported.get(nameAtTop(actor));
  }

  private synchronized void clear(ActorCell<?> atPath, long id) {
    if (reported.remove(nameAtTop(atPath), id)) {
      atPath.system.problems().clear(Problem.Kind.SUPERVISOR_GAVE_UP, atPath.path());
    }
  }

  /// {@return an empty string unless the system itself has spawned the actor, with a name}
  private static String nameAtTop(ActorCell<?> cell) {
    boolean isAtTop = cell.owner != null && cell.system.isGuardian(cell.owner);
    return isAtTop && !cell.isNamed && cell.givenName != null ? cell.givenName : "";
  }
}
