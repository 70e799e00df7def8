package dev.talma.cluster.moves;

import static dev.talma.cluster.moves.Deploys.PATIENCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.testkit.Await;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A leaving node waits five minutes for a hung actor with a state in memory, unless somebody kills it.
@Tag("gate")
class KillOnLeavingNodeTest {
  record Add(boolean hangs) implements Request<Add, Integer> {}

  private final CountDownLatch hung = new CountDownLatch(1);
  private final ActorType<Add> carts =
      ActorType.stateful(
          "cart",
          Add.class,
          Integer.class,
          () -> 0,
          (items, add, ctx) -> {
            if (add.hangs()) {
              hung.countDown();
              new CountDownLatch(1).await();
            }
            ctx.reply(add, items + 1);
            return items + 1;
          });

  private boolean owns(Cluster node, String name) {
    return node.owner(carts, name).filter(it -> it.id().equals(node.id())).isPresent();
  }

  @ParameterizedTest(name = "from the new owner: {0}")
  @ValueSource(booleans = {true, false})
  void killFromAnotherNodeFreesTheLeavingNode(boolean isFromOwner) throws Exception {
    try (var cluster = DevelopmentCluster.start(3, c -> c.withTypes(carts))) {
      Cluster leaves = cluster.node(2);
      var others = cluster.nodes().stream().filter(it -> !it.id().equals(leaves.id())).toList();
      String name =
          IntStream.range(0, 1_000)
              .mapToObj(i -> "c" + i)
              .filter(it -> owns(leaves, it))
              .findFirst()
              .orElseThrow();
      var _ = leaves.actor(carts, name).askAsync(new Add(true), PATIENCE);
      hung.await();

      var closed = CompletableFuture.runAsync(leaves::close, Thread::startVirtualThread);
      Await.until(
          "all nodes know the new owner",
          PATIENCE,
          () ->
              others.stream()
                  .allMatch(it ->
                      it.owner(carts, name).filter(o -> !o.id().equals(leaves.id())).isPresent()));
      Cluster killer =
          others.stream().filter(it -> owns(it, name) == isFromOwner).findFirst().orElseThrow();
      killer.actor(carts, name).kill();

      closed.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
      assertTrue(leaves.isTerminated());
      assertEquals(1, killer.actor(carts, name).ask(new Add(false), PATIENCE));
    }
  }
}
