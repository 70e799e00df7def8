package dev.talma.otp;

import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.TaskResult;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/// Starts the tasks of one server; see [Server#startTask(Callable)].
final class ServerTasks<M> {
  private final Context<M> ctx;

  ServerTasks(Context<M> ctx) {
    this.ctx = ctx;
  }

  <R> ActorRef<?> start(Callable<? extends R> work) {
    CompletableFuture<ActorRef<?>> self = new CompletableFuture<>();
    ActorRef<?> task = ctx.<R>async(work, result -> end(self.join(), result));
    self.complete(task); // the server takes no message before this, so the join does not wait
    return task;
  }

  @SuppressWarnings("TypeParameterUnusedInFormals") // as for asMessage()
  private static <M> M end(ActorRef<?> task, TaskResult<?> result) {
    return new ServerMessage.TaskEnd(task, result).asMessage();
  }
}
