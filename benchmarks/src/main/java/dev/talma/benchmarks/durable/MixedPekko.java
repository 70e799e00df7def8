package dev.talma.benchmarks.durable;

import static dev.talma.benchmarks.durable.MixedProbe.PATIENCE;
import static dev.talma.benchmarks.durable.MixedProbe.TIMER;
import static dev.talma.benchmarks.durable.MixedProbe.timed;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/// Pekko's side of the [MixedProbe].
final class MixedPekko implements MixedProbe.Service {
  /// Unless Pekko is tuned, this name stands for the default dispatcher.
  private static final Props BUSY = DispatcherSelector.fromConfig("busy-dispatcher");

  private sealed interface Message {}

  private record Begin() implements Message {}

  private record Ping(ActorRef<String> replyTo) implements Message {}

  private record SetTimer(CompletableFuture<Long> lateness) implements Message {}

  private record Due(long time, CompletableFuture<Long> lateness) implements Message {}

  /// Its guardian is the idle actor, and the parent of the busy ones.
  private final ActorSystem<Message> system =
      ActorSystem.create(Behaviors.setup(MixedPekko::idle), "mixed");

  private static Behavior<Message> idle(ActorContext<Message> ctx) {
    List<ActorRef<String>> busy =
        IntStream.range(0, MixedProbe.ACTORS)
            .mapToObj(_ -> ctx.spawnAnonymous(worker(), BUSY))
            .toList();
    return Behaviors.receiveMessage(message -> {
      switch (message) {
        case Begin _ -> busy.forEach(it -> it.tell("next"));
        case Ping(var replyTo) -> replyTo.tell("pong");
        case SetTimer(var lateness) ->
            ctx.scheduleOnce(
                TIMER, ctx.getSelf(), new Due(System.nanoTime() + TIMER.toNanos(), lateness));
        case Due(long time, var lateness) -> lateness.complete(System.nanoTime() - time);
      }
      return Behaviors.same();
    });
  }

  private static Behavior<String> worker() {
    return Behaviors.receive((ctx, next) -> {
      if (MixedProbe.piece()) {
        ctx.getSelf().tell(next);
      }
      return Behaviors.same();
    });
  }

  @Override
  public void beginWork() {
    system.tell(new Begin());
  }

  @Override
  public Map<String, Callable<Long>> calls() {
    return Map.of("ask", timed(this::ask), "timer", this::lateness);
  }

  private String ask() {
    return AskPattern.<Message, String>ask(system, Ping::new, PATIENCE, system.scheduler())
        .toCompletableFuture()
        .join();
  }

  private long lateness() {
    var lateness = new CompletableFuture<Long>();
    system.tell(new SetTimer(lateness));
    return lateness.join();
  }

  @Override
  public void close() {
    system.terminate();
    var _ = system.getWhenTerminated().toCompletableFuture().join();
  }
}
