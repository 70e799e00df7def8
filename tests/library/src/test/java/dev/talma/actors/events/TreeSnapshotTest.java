package dev.talma.actors.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorScope;
import dev.talma.Backoff;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Restart;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.observation.ActorSnapshot;
import dev.talma.observation.ActorSnapshot.State;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests snapshots of the tree of actors.
@BothStyles
class TreeSnapshotTest extends StyledContract {

  private ActorSnapshot find(String path) {
    return find(system.snapshot(), path);
  }

  private static ActorSnapshot find(ActorSnapshot from, String path) {
    if (from.path().equals(path)) {
      return from;
    }
    return from.children().stream()
        .filter(child -> path.startsWith(child.path()))
        .map(child -> find(child, path))
        .findAny()
        .orElseThrow();
  }

  private void awaitState(ActorRef<?> ref, State state) {
    Await.value(ref + " is " + state, PATIENCE, () -> find(ref.path()).state(), state::equals);
  }

  @Test
  @Tag("V-5")
  void snapshotShowsActorsInOrderOfTheirStart() {
    ActorRef<Cue> b = start("b");
    start("a");
    startChild(b, "d");
    startChild(b, "c");
    ActorSnapshot top = system.snapshot();
    assertEquals("/", top.path());
    assertEquals(ActorSnapshot.Style.SCOPE, top.style());
    assertEquals(List.of("/b", "/a"), top.children().stream().map(ActorSnapshot::path).toList());
    ActorSnapshot ofB = top.children().getFirst();
    assertEquals(
        List.of("/b/d", "/b/c"), ofB.children().stream().map(ActorSnapshot::path).toList());
    assertEquals(style.name(), ofB.style().name());
    assertThrows(UnsupportedOperationException.class, () -> top.children().clear());
  }

  @Test
  @Tag("V-5")
  void snapshotShowsScopes() {
    try (ActorScope scope = system.scope()) {
      ActorRef<Cue> inside = scope.spawn("inside", puppet("inside"));
      ActorSnapshot shown = system.snapshot().children().getFirst();
      assertEquals(ActorSnapshot.Style.SCOPE, shown.style());
      assertEquals(inside.path(), shown.children().getFirst().path());
    }
    Await.until("the scope has ended", () -> system.snapshot().children().isEmpty());
  }

  @Test
  @Tag("V-5")
  void snapshotShowsIdleRunningAndStoppingActors() {
    ActorRef<Cue> actor = start("actor");
    awaitState(actor, State.IDLE);
    Gate gate = hold(actor);
    assertEquals(State.RUNNING, find("/actor").state());
    actor.send(Cue.note("one"));
    actor.send(Cue.note("two"));
    assertEquals(2, find("/actor").waiting());
    assertEquals(2, actor.waiting());
    actor.stop();
    assertEquals(State.STOPPING, find("/actor").state());
    gate.open();
    awaitEnd(actor);
    assertEquals(List.of(), system.snapshot().children());
    assertEquals(0, actor.waiting());
  }

  @Test
  @Tag("V-5")
  void snapshotShowsRestartingActorsAndNumberOfRestarts() {
    ActorRef<Cue> actor =
        start("actor", puppet("actor").supervised(Restart.always().backoff(Backoff.fixed(AGES))));
    for (int restarts = 0; restarts < 3; restarts++) {
      assertEquals(restarts, find("/actor").restarts());
      actor.send(Cue.crash("on purpose"));
      awaitState(actor, State.RESTARTING);
      system.advance(AGES);
      settled(actor);
    }
    assertEquals(3, find("/actor").restarts());
  }

  @Test
  @Tag("V-5")
  void waitingMessagesAreCountedUpToOneThousand() {
    ActorRef<Cue> actor = start("actor");
    Gate gate = hold(actor);
    for (int i = 0; i < 999; i++) {
      actor.send(Cue.note("waits"));
    }
    assertEquals(999, actor.waiting());
    actor.send(Cue.note("waits"));
    actor.send(Cue.note("waits"));
    assertEquals(1_000, actor.waiting());
    assertEquals(1_000, find("/actor").waiting());
    gate.open();
    settled(actor);
    assertTrue(actor.isAlive());
  }

  /// An actor that has one child, which has one child, and so on, down to the given number of
  /// levels.
  private Actor<Cue> tower(int levels, CountDownLatch built) {
    return style.actor(() ->
        new Handler<>() {
          @Override
          public void init(Context<Cue> ctx) {
            if (levels > 0) {
              ctx.spawn("level", tower(levels - 1, built));
            }
            built.countDown();
          }

          @Override
          public void handle(Cue cue, Context<Cue> ctx) {}
        });
  }

  @Test
  @Tag("V-5")
  @Tag("long")
  void treeMayBeDeeperThanStack() throws InterruptedException {
    int levels = 20_000;
    CountDownLatch built = new CountDownLatch(levels + 1);
    ActorRef<Cue> top = system.spawn("tower", tower(levels, built));
    assertTrue(built.await(PATIENCE.toSeconds(), TimeUnit.SECONDS));
    ActorSnapshot all = system.snapshot();
    int found = 0;
    ActorSnapshot lowest = all;
    while (!lowest.children().isEmpty()) {
      lowest = lowest.children().getFirst();
      found++;
    }
    assertEquals(levels + 1, found);
    assertEquals("/tower" + "/level".repeat(levels), lowest.path());
    assertTrue(all.toString().length() < 1_000, "the text shows one actor only");
    assertEquals(all, all);
    assertEquals(all.hashCode(), all.hashCode());
    top.kill(); // faster than a stop
    awaitEnd(top);
  }
}
