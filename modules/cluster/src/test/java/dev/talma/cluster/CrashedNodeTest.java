package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.testkit.Probe;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests [DevelopmentCluster#crash]: the node ends like a killed process.
class CrashedNodeTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  sealed interface Job {
    record Begin(ActorRef<Job> witness) implements Job, Request<Job, String> {}

    record LastWords(String text) implements Job {}
  }

  private final List<String> cleanUps = new CopyOnWriteArrayList<>();

  private final ActorType<Job> worker =
      ActorType.of("worker", Job.class, name -> Actor.handler(() -> new Worker(name)));

  /// Sends a message to the actor `witness` in `terminate`. The witness gets this message only if
  /// the node closes in the ordinary way.
  private final class Worker implements Handler<Job> {
    private final String name;
    private Optional<ActorRef<Job>> witness = Optional.empty();

    Worker(String name) {
      this.name = name;
    }

    @Override
    public void handle(Job job, Context<Job> ctx) {
      if (job instanceof Job.Begin begin) {
        witness = Optional.of(begin.witness());
        ctx.reply(begin, ctx.system().name());
      }
    }

    @Override
    public void terminate(ExitReason reason, Context<Job> ctx) {
      cleanUps.add(name);
      witness.orElseThrow().send(new Job.LastWords(name));
    }
  }

  private Actor<Job> loop() {
    return (mailbox, ctx) -> {
      Optional<ActorRef<Job>> witness = Optional.empty();
      for (var job : mailbox) {
        if (job instanceof Job.Begin begin) {
          witness = Optional.of(begin.witness());
          ctx.reply(begin, ctx.system().name());
        }
      }
      cleanUps.add("loop");
      witness.orElseThrow().send(new Job.LastWords("loop"));
    };
  }

  @Test
  @Tag("C-36")
  void noCleanUpRunsAndNothingIsSentAndTheOthersLoseTheConnection() throws Exception {
    try (var cluster = DevelopmentCluster.start(2, worker)) {
      Cluster home = cluster.node(0);
      Cluster doomed = cluster.node(1);
      Probe<Job> witness = Probe.in(home, "witness");
      ActorRef<Job> named = home.actor(worker, nameOn(doomed));
      ActorRef<Job> spawned = doomed.spawn("handler", Actor.handler(() -> new Worker("handler")));
      ActorRef<Job> loop = doomed.spawn("loop", loop());
      for (ActorRef<Job> each : List.of(named, spawned, loop)) {
        assertEquals(doomed.name(), each.ask(new Job.Begin(witness.ref())));
      }
      witness.watch(named);

      cluster.crash(doomed);
      assertEquals(ExitReason.noConnection(), witness.expectDown(named).reason());
      assertTrue(doomed.awaitTermination(LONG));
      assertEquals(List.of(), cleanUps);
      witness.expectNothing();
      cluster.awaitMembers();
      assertEquals(1, home.members().size());
    }
  }

  private String nameOn(Cluster node) {
    return IntStream.range(0, 1000)
        .mapToObj(i -> "w" + i)
        .filter(name -> node.owner(worker, name).orElseThrow().id().equals(node.id()))
        .findFirst()
        .orElseThrow();
  }
}
