package dev.talma.cluster.moves;

import static dev.talma.cluster.moves.Deploys.PATIENCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.cluster.Lease;
import dev.talma.support.LoggedErrors;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Editors that take a lock in one message, and never close it.
class HeldLocksTest {
  sealed interface Edit {}

  record Begin(String document) implements Edit, Request<Edit, Done> {}

  record Crash() implements Edit {}

  private final ConcurrentMap<String, Lease> leases = new ConcurrentHashMap<>();
  private final CompletableFuture<Boolean> isHeldInCleanUp = new CompletableFuture<>();
  private final ActorType<Edit> editors = ActorType.of("editor", Edit.class, this::editor);

  private final class Editor implements Handler<Edit> {
    @Override
    public void handle(Edit edit, Context<Edit> ctx) throws InterruptedException {
      if (!(edit instanceof Begin begin)) {
        throw new IllegalStateException("on purpose");
      }
      leases.put(begin.document(), lock((Cluster) ctx.system(), begin.document()));
      ctx.reply(begin);
    }

    @Override
    public void terminate(ExitReason reason, Context<Edit> ctx) {
      isHeldInCleanUp.complete(leases.values().stream().allMatch(Lease::isHeld));
    }
  }

  private Actor<Edit> editor() {
    return Actor.handler(Edit.class, Editor::new).supervised(Restart.always());
  }

  private static Lease lock(Cluster node, String name) throws InterruptedException {
    return node.lock(name, PATIENCE).orElseThrow();
  }

  @Test
  @Tag("C-78")
  void moveReleasesOnlyTheLocksOfTheActorsThatLeave() throws InterruptedException {
    List<String> names = IntStream.range(0, 12).mapToObj(i -> "d" + i).toList();
    try (var cluster = DevelopmentCluster.start(1, editors)) {
      names.forEach(name -> cluster.actor(editors, name).ask(new Begin(name), PATIENCE));
      Cluster added = cluster.add();
      int moved = 0;
      for (String name : names) {
        boolean moves = added.owner(editors, name).orElseThrow().id().equals(added.id());
        if (moves) {
          lock(added, name).close();
          moved++;
        }
        assertEquals(!moves, leases.get(name).isHeld(), name);
      }
      assertTrue(moved > 0);
    }
  }

  @Test
  @Tag("C-78")
  void stopReleasesALockAfterTheCleanUp() throws InterruptedException {
    try (var cluster = DevelopmentCluster.start(1, editors)) {
      var editor = cluster.actor(editors, "ada");
      editor.ask(new Begin("plan"), PATIENCE);
      editor.stop();
      lock(cluster.node(0), "plan").close();
      assertTrue(isHeldInCleanUp.join());
    }
  }

  @Test
  @Tag("C-78")
  void restartReleasesALock() throws InterruptedException {
    try (var _ = new LoggedErrors();
        var cluster = DevelopmentCluster.start(1, editors)) {
      var editor = cluster.actor(editors, "ada");
      editor.ask(new Begin("plan"), PATIENCE);
      editor.send(new Crash());
      lock(cluster.node(0), "plan").close();
      assertFalse(leases.get("plan").isHeld());
    }
  }

  @Test
  @Tag("C-78")
  void leaseOutlivesASpawnedActorWhichMayHavePassedItOn() {
    try (var cluster = DevelopmentCluster.start(1, editors)) {
      var editor = cluster.node(0).spawn(editor());
      editor.ask(new Begin("plan"), PATIENCE);
      editor.stop();
      assertTrue(leases.get("plan").isHeld());
    }
  }
}
