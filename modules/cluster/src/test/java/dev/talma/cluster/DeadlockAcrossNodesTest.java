package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.AskDeadlockException;
import dev.talma.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that asks fail early if actors of different nodes wait for each other.
class DeadlockAcrossNodesTest {
  private static final Duration AGES = Duration.ofMinutes(5);

  private sealed interface Step {
    /// Makes the actor ask the first of these actors to ask the others. The reply names the actors
    /// of the first deadlock.
    record AskAlong(List<String> names) implements Step, Request<Step, String> {}
  }

  private static final ActorType<Step> STEPS =
      ActorType.of(
          "steps",
          Step.class,
          () ->
              (mailbox, ctx) -> {
                for (Step step : mailbox) {
                  switch (step) {
                    case Step.AskAlong request -> {
                      List<String> names = request.names();
                      String reply = "end";
                      if (!names.isEmpty()) {
                        Step.AskAlong rest = new Step.AskAlong(names.subList(1, names.size()));
                        try {
                          reply = ctx.system().actor(types(), names.getFirst()).ask(rest, AGES);
                        } catch (AskDeadlockException deadlock) {
                          reply = deadlock.getMessage();
                        }
                      }
                      ctx.reply(request, reply);
                    }
                  }
                }
              });

  private static ActorType<Step> types() {
    return STEPS;
  }

  /// {@return the names of actors, one for each node}
  private static List<String> namesOnAllNodes(DevelopmentCluster cluster) {
    List<String> names = new ArrayList<>();
    for (Cluster node : cluster.nodes()) {
      int i = 0;
      while (!cluster.node(0).owner(STEPS, "a" + i).orElseThrow().name().equals(node.name())) {
        i++;
      }
      names.add("a" + i);
    }
    return names;
  }

  @Test
  @Tag("C-51")
  void actorsOfThreeNodesThatWaitForEachOtherGetException() {
    try (var cluster = DevelopmentCluster.start(3, STEPS)) {
      List<String> names = namesOnAllNodes(cluster);
      String a = names.get(0);
      String b = names.get(1);
      String c = names.get(2);
      for (List<String> way : List.of(List.of(b, a), List.of(b, c, a), List.of(b, c, b))) {
        String reply = cluster.actor(STEPS, a).ask(new Step.AskAlong(way), AGES);
        assertTrue(reply.contains("/steps:" + b + " has asked"), reply);
      }
    }
  }
}
