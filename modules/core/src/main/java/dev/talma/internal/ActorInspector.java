package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.Mailbox;
import dev.talma.observation.ActorInspection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Implements [ActorInspection]. The actor does not know that it is inspected, and writes most of
/// the fields without any synchronization. So this class may read an old value, and copies the
/// collections of the actor only in ways that never fail.
public final class ActorInspector {
  private static final String RUNTIME = "dev.talma.internal.";

  private ActorInspector() {}

  /// {@return the inspection of an actor; empty if the actor has ended, or lives on another node}
  public static Optional<ActorInspection> of(ActorRef<?> actor) {
    return AbstractActorRef.here(AbstractActorRef.of(actor).awaited())
                instanceof ActorRuntime<?> cell
            && cell.isAlive()
        ? Optional.of(new OfActor(cell))
        : Optional.empty();
  }

  private record OfActor(ActorRuntime<?> cell) implements ActorInspection {

    @Override
    public String type() {
      return Telemetry.typeOf(cell.givenName, cell.blueprint);
    }

    @Override
    public Optional<Handled> handling() {
      Envelope last = cell.received;
      Envelope shown = last != null ? last : cell.current;
      return shown == null
          ? Optional.empty()
          : Optional.of(
              new Handled(
                  shown.carried(),
                  Optional.ofNullable(shown.sender).map(AbstractActorRef::shown),
                  shown));
    }

    @Override
    public List<StackTraceElement> stack() {
      Thread thread = cell.runningThread();
      if (thread == null) {
        return List.of();
      }
      StackTraceElement[] stack = thread.getStackTrace();
      if (cell.runningThread() != thread) {
        return List.of(); // the thread may run another actor now
      }
      int end = stack.length;
      while (end > 0 && !isCode(stack[end - 1])) {
        end--;
      }
      return List.of(stack).subList(0, end);
    }

    private static boolean isCode(StackTraceElement line) {
      return !line.getClassName().startsWith(RUNTIME) && !line.getClassName().startsWith("java.");
    }

    @Override
    public Optional<Ask> awaits() {
      Thread thread = cell.runningThread();
      if (thread == null
          || !(LockSupport.getBlocker(thread) instanceof BlockingAsk ask)
          || cell.runningThread() != thread) { // the thread may run another actor now
        return Optional.empty();
      }
      return Optional.ofNullable(shown(ask));
    }

    private static @Nullable Ask shown(PendingAsk ask) {
      return ask.outcome() == null && ask.asked instanceof ActorRef<?> target
          ? new Ask(
              target,
              ask.request,
              Duration.ofNanos(Math.max(0, ask.nanosSinceBegin())),
              Duration.ofNanos(ask.timeoutNanos))
          : null;
    }

    @Override
    public List<Ask> asks() {
      ActorResources has = cell.resourcesIfAny();
      return has == null ? List.of() : shown(has.openAsks());
    }

    @Override
    public List<Ask> deferred() {
      ActorResources has = cell.resourcesIfAny();
      return has == null ? List.of() : shown(has.deferredAsks());
    }

    private static List<Ask> shown(List<? extends PendingAsk> asks) {
      List<Ask> shown = new ArrayList<>();
      for (PendingAsk each : asks) {
        Ask ask = shown(each);
        if (ask != null) {
          shown.add(ask);
        }
      }
      return List.copyOf(shown);
    }

    @Override
    public List<PendingTimer> timers() {
      ActorResources has = cell.resourcesIfAny();
      return has == null ? List.of() : has.timers.stream().map(Timer::shown).toList();
    }

    @Override
    public Map<String, Integer> waiting(int limit) {
      Map<String, Integer> types = new HashMap<>();
      int[] left = {limit};
      boolean isFull =
          cell.inbox.has(
              each -> {
                count(each, types);
                return --left[0] <= 0;
              });
      for (Envelope each = cell.front; each != null && !isFull; each = each.next) {
        count(each, types);
        isFull = --left[0] <= 0;
      }
      return Map.copyOf(types);
    }

    private static void count(Envelope envelope, Map<String, Integer> types) {
      if (!(envelope instanceof SignalEnvelope) && !(envelope instanceof Mailbox.Mark)) {
        types.merge(envelope.messageType(), 1, Integer::sum);
      }
    }
  }
}
