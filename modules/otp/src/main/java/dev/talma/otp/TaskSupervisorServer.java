package dev.talma.otp;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Cancellable;
import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.plumbing.BehaviourContext;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The server of a [TaskSupervisor]. Its state is the maximum number of tasks, or 0 if the
/// supervisor accepts no new tasks.
final class TaskSupervisorServer extends GenServer<TaskSupervisor.Message, Integer> {
  private final int maxChildren;

  /// For each linked task, the monitor of the actor that started the task.
  private final Map<ActorRef<?>, Cancellable> callers = new HashMap<>();

  TaskSupervisorServer(int maxChildren) {
    this.maxChildren = maxChildren;
  }

  @Override
  protected InitResult<Integer> init() {
    return ok(maxChildren);
  }

  @Override
  protected CallResult<Integer> handleCall(
      Request<TaskSupervisor.Message, ?> request, Integer maximum) {
    return switch (request) {
      case TaskSupervisor.Spawn spawn -> reply(spawn, spawn(spawn, maximum), maximum);
      case TaskSupervisor.Children children -> reply(children, ctx().children(), maximum);
      case TaskSupervisor.Close close -> reply(close, ctx().children(), 0);
      default -> unexpected(request);
    };
  }

  private Optional<ActorRef<?>> spawn(TaskSupervisor.Spawn request, int maximum) {
    if (BehaviourContext.of(ctx()).childCount() >= maximum) {
      return Optional.empty();
    }
    Actor<Object> actor = request.actor();
    ActorRef<?> caller = request.caller();
    return Optional.of(caller == null ? ctx().spawn(actor) : spawnLinked(caller, actor));
  }

  /// Starts a linked task. If the task crashes, the task links itself to its caller, so that the
  /// caller ends, too. If the caller crashes or is stopped, this supervisor kills the task. The
  /// supervisor monitors the caller for this, because a task does not read its mailbox while it
  /// works.
  private ActorRef<?> spawnLinked(ActorRef<?> caller, Actor<Object> actor) {
    ActorRef<?> task =
        ctx().spawnMonitored(actor, down -> new TaskSupervisor.TaskEnded(down.ref()));
    callers.put(
        task, ctx().monitor(caller, down -> new TaskSupervisor.CallerEnded(task, down.reason())));
    return task;
  }

  @Override
  protected CastResult<Integer> handleInfo(TaskSupervisor.Message message, Integer maximum) {
    switch (message) {
      case TaskSupervisor.CallerEnded(ActorRef<?> task, ExitReason reason) -> {
        if (!(reason instanceof ExitReason.Normal)) {
          task.kill();
        }
      }
      case TaskSupervisor.TaskEnded(ActorRef<?> task) -> {
        @Nullable Cancellable monitor = callers.remove(task);
        if (monitor != null) {
          monitor.cancel();
        }
      }
      default -> unexpected(message);
    }
    return noReply(maximum);
  }
}
