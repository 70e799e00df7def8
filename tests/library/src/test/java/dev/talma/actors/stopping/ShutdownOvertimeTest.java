package dev.talma.actors.stopping;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.SystemSettings;
import dev.talma.UnfinishedWorkException;
import dev.talma.actors.contract.Contract;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.Journal;
import dev.talma.actors.contract.Puppet;
import dev.talma.actors.contract.Style;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the extra second of a shutdown. It exists only with the default timeout of 10 s, on real time,
/// so all systems close at the same time.
@Tag("long")
class ShutdownOvertimeTest {
  private static final Duration AGES = Duration.ofDays(1);
  private static final Duration USUAL = Duration.ofSeconds(5);

  /// The stop timeout of a supervisor.
  private static final Duration UNLIMITED = Duration.ofDays(36_500);

  /// One system. Its actors stop in the reverse order of their start.
  private static final class Stage {
    final Journal journal = new Journal();
    final ActorSystem system;
    boolean losesWork;

    Stage(UnaryOperator<SystemSettings> settings) {
      system = ActorSystem.create("stage", settings);
    }

    Actor<Cue> idle(String name) {
      return Style.HANDLER.actor(() -> new Puppet(name, journal));
    }

    /// {@return an actor that never reads its mailbox}
    Actor<Cue> blocked(Duration stopTimeout) {
      Actor<Cue> reader = (_, _) -> new CountDownLatch(1).await();
      return reader.stopTimeout(stopTimeout);
    }

    /// Starts an actor that is killed at its stop timeout, and three that would need 15 s.
    Stage withBlockedReaders() {
      system.spawn(blocked(USUAL));
      system.spawn(blocked(USUAL));
      system.spawn(blocked(USUAL));
      system.spawn(blocked(Duration.ofMillis(10)));
      return this;
    }

    CompletableFuture<List<String>> cleanUpsOfClose() {
      return CompletableFuture.supplyAsync(
          () -> {
            if (losesWork) {
              assertThrows(UnfinishedWorkException.class, system::close);
            } else {
              system.close();
            }
            return journal.lines().stream().filter(line -> line.endsWith("cleans up")).toList();
          },
          Thread::startVirtualThread);
    }
  }

  private static Stage stage() {
    return new Stage(s -> s);
  }

  private static Stage writerWithChildren() {
    Stage stage = stage();
    ActorRef<Cue> writer = stage.system.spawn(stage.idle("writer"));
    Contract.tell(
        writer,
        ctx -> {
          ctx.spawn(stage.idle("file"));
          ctx.spawn(stage.idle("buffer"));
        });
    return stage.withBlockedReaders();
  }

  private static Stage writerBehindACleanUpThatHangs() {
    Stage stage = stage();
    stage.system.spawn(stage.idle("writer"));
    stage.system.spawn(
        Actor.handler(() ->
            new Handler<Cue>() {
              @Override
              public void handle(Cue cue, Context<Cue> ctx) {}

              @Override
              public void terminate(ExitReason reason, Context<Cue> ctx) throws Exception {
                new CountDownLatch(1).await();
              }
            }));
    return stage.withBlockedReaders();
  }

  private static Stage writerBesideItsReadersInOneParent() {
    Stage stage = stage();
    Contract.tell(
        stage.system.spawn(stage.idle("parent").stopTimeout(UNLIMITED)),
        ctx -> {
          ctx.spawn(stage.idle("writer"));
          ctx.spawn(stage.blocked(USUAL));
          ctx.spawn(stage.blocked(USUAL));
          ctx.spawn(stage.blocked(USUAL));
          ctx.spawn(stage.blocked(Duration.ofMillis(10)));
        });
    return stage;
  }

  private static Stage childOfAWorkingParent() {
    Stage stage = stage();
    Gate work = Gate.closed("booking", AGES);
    ActorRef<Cue> parent = stage.system.spawn(stage.idle("booking"));
    Contract.tell(parent, ctx -> ctx.spawn(stage.idle("transaction")));
    parent.send(Cue.act(_ -> work.pass()));
    work.awaitArrival();
    stage.losesWork = true;
    return stage.withBlockedReaders();
  }

  private static Stage writerBehindAnExporterThatAwaitsItsTurn() {
    Stage stage = stage();
    stage.system.spawn(stage.idle("writer"));
    stage.system.spawn(stage.blocked(Duration.ofMinutes(1)));
    return stage.withBlockedReaders();
  }

  private static Stage writerWithoutAKill() {
    Stage stage = stage();
    stage.system.spawn(stage.idle("writer"));
    stage.system.spawn(stage.blocked(AGES));
    return stage;
  }

  private static Stage writerWithAShutdownTimeout() {
    Stage stage = new Stage(s -> s.withShutdownTimeout(Duration.ofSeconds(10)));
    stage.system.spawn(stage.idle("writer"));
    return stage.withBlockedReaders();
  }

  @Test
  @Tag("CL-1")
  @Tag("CL-3")
  void actorsThatAwaitTheirTurnCleanUpOnlyAfterAKillAndWithTheDefaultTimeout() {
    var withChildren = writerWithChildren().cleanUpsOfClose();
    var together = writerBehindACleanUpThatHangs().cleanUpsOfClose();
    var nested = writerBesideItsReadersInOneParent().cleanUpsOfClose();
    var working = childOfAWorkingParent().cleanUpsOfClose();
    var exporting = writerBehindAnExporterThatAwaitsItsTurn().cleanUpsOfClose();
    var withoutKill = writerWithoutAKill().cleanUpsOfClose();
    var strict = writerWithAShutdownTimeout().cleanUpsOfClose();

    assertEquals(
        List.of("buffer cleans up", "file cleans up", "writer cleans up"), withChildren.join());
    assertEquals(List.of("writer cleans up"), together.join());
    assertEquals(List.of("writer cleans up"), nested.join());
    assertEquals(List.of(), working.join());
    assertEquals(List.of(), exporting.join());
    assertEquals(List.of(), withoutKill.join());
    assertEquals(List.of(), strict.join());
  }
}
