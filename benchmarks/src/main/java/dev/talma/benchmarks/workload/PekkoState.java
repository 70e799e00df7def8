package dev.talma.benchmarks.workload;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.slf4j.LoggerFactory;

/// An actor system of Pekko that lives for one trial. Any thread can start actors in this system.
@State(Scope.Benchmark)
public abstract class PekkoState {

  private interface Task {
    void run(ActorContext<Task> guardian);
  }

  static {
    // Initializes SLF4J before Pekko's threads do. If several threads initialize SLF4J at the same
    // time, it prints a warning.
    LoggerFactory.getILoggerFactory();
  }

  private final ActorSystem<Task> system =
      ActorSystem.create(
          Behaviors.receive((guardian, task) -> {
            task.run(guardian);
            return Behaviors.same();
          }),
          "baseline");

  final ActorSystem<?> system() {
    return system;
  }

  /// Starts an actor below the guardian. This method is slow, so call it only outside of the
  /// measured time.
  final <M> ActorRef<M> spawn(Behavior<M> behavior) {
    var started = new CompletableFuture<ActorRef<M>>();
    system.tell(guardian -> started.complete(guardian.spawnAnonymous(behavior)));
    return started.orTimeout(Latches.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  @TearDown(Level.Trial)
  public void close() throws Exception {
    system.terminate();
    system
        .getWhenTerminated()
        .toCompletableFuture()
        .get(Latches.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }
}
