package dev.talma.docs.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Simulation;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the recipe for an actor that runs by itself, of `docs/guides/live-recipes.md`.
@Tag("gate")
class SelfRunningRecipeTest {
  sealed interface Match {
    record Tick() implements Match {}

    record Wake() implements Match {}

    record Played() implements Match, Request<Match, Integer> {}
  }

  static class Game implements Handler<Match> {
    static final int LENGTH = 100;

    private int ticks;

    @Override
    public void init(Context<Match> ctx) {
      ticks = ctx.saved(Integer.class).orElse(0);
      if (ticks < LENGTH) {
        ctx.timers().startAtFixedRate("tick", new Match.Tick(), Duration.ofMillis(100));
        ctx.remindEvery("wake", Duration.ofSeconds(5), new Match.Wake());
      }
    }

    @Override
    public void handle(Match message, Context<Match> ctx) {
      switch (message) {
        case Match.Tick _ -> tick(ctx);
        case Match.Wake _ -> {} // its only purpose is to start the actor
        case Match.Played played -> ctx.reply(played, ticks);
      }
    }

    private void tick(Context<Match> ctx) {
      ticks++;
      if (ticks % 10 == 0 || ticks == LENGTH) {
        ctx.save(ticks); // the checkpoint
      }
      if (ticks == LENGTH) {
        ctx.timers().cancel("tick");
        ctx.cancelReminder("wake");
      }
    }

    @Override
    public void terminate(ExitReason reason, Context<Match> ctx) {
      if (reason.isOrderly()) {
        ctx.save(ticks);
      }
    }
  }

  static ActorType<Match> matches(Actor<Match> game) {
    return ActorType.of("match", Match.class, () -> game).withState(Integer.class).durable();
  }

  private static void simulate(ActorType<Match> type) {
    Simulation.defaults()
        .withSeeds(10)
        .withFaults(3, 4)
        .check(trial -> {
          trial.start(new MemoryStore(), type);
          trial.submit(system -> system.actor(type, "final").ask(new Match.Played()));
          trial.sleep(Duration.ofMinutes(2)); // no message may wake the match meanwhile
          int played = trial.settle().actor(type, "final").ask(new Match.Played());
          assertEquals(Game.LENGTH, played);
        });
  }

  @Test
  void matchPlaysToItsEndThroughFaults() {
    simulate(matches(Actor.handler(Game::new)));
  }

  @Test
  void simulationFindsAMissingReminder() {
    class WithoutReminder extends Game {
      @Override
      public void init(Context<Match> ctx) {
        super.init(ctx);
        ctx.cancelReminder("wake");
      }
    }
    var found =
        assertThrows(
            AssertionError.class, () -> simulate(matches(Actor.handler(WithoutReminder::new))));
    assertFalse(found.getMessage().contains("without any fault"), found.getMessage());
  }

  @Test
  void killLosesOnlyTheTicksSinceTheCheckpoint() {
    ActorType<Match> type = matches(Actor.handler(Game::new));
    try (var system =
        TestSystem.create(
            "game",
            test ->
                test.withVirtualTime()
                    .withSystem(it -> it.withStore(new MemoryStore()).withTypes(type)))) {
      ActorRef<Match> match = system.actor(type, "final");
      assertEquals(0, match.ask(new Match.Played()));
      system.advanceThrough(Duration.ofMillis(1_750));
      match.kill();
      system.settle();
      assertEquals(10, match.ask(new Match.Played()));
    }
  }

  @ParameterizedTest(name = "as a loop: {0}")
  @ValueSource(booleans = {false, true})
  @Tag("DU-50")
  void moveStoresTheSaveOfTheCleanUp(boolean isLoop) {
    Actor<Match> loop =
        (mailbox, ctx) -> {
          var game = new Game();
          game.init(ctx);
          for (Match message : mailbox) {
            game.handle(message, ctx);
          }
          ctx.save(game.ticks);
        };
    ActorType<Match> type = matches(isLoop ? loop : Actor.handler(Game::new));
    var store = new MemoryStore();
    var time = new VirtualTime(); // stands still, so only the test sends ticks
    try (var cluster =
        DevelopmentCluster.start(
            1,
            node ->
                node.withTypes(type).withSystem(it -> it.withStore(store).withTimeSource(time)))) {
      IntStream.range(0, 17).forEach(_ -> cluster.actor(type, "final").send(new Match.Tick()));
      assertEquals(17, cluster.actor(type, "final").ask(new Match.Played()));
      Cluster _ = cluster.add();
      cluster.leave(cluster.node(0));
    }
    try (var system = ActorSystem.create("later", it -> it.withStore(store).withTimeSource(time))) {
      assertEquals(17, system.actor(type, "final").ask(new Match.Played()));
    }
  }
}
