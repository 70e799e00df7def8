package dev.talma.actors.names;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests named actors that the system starts before they get a message.
@BothStyles
class AlwaysRunningTest extends StyledContract {
  private static final Duration PAUSE = Duration.ofSeconds(10);

  private final VirtualTime time = new VirtualTime();
  private final Queue<String> started = new ConcurrentLinkedQueue<>();
  private final ActorType<Cue> sweeper =
      ActorType.of("sweeper", Cue.class, this::sweeper)
          .withIdleTimeout(Duration.ofMinutes(1))
          .withAlwaysRunning("north", "south");

  private ActorSystem other;

  private Actor<Cue> sweeper(String name) {
    started.add(name);
    return puppet(name);
  }

  private void start(ActorType<?>... types) {
    other = ActorSystem.create("other", settings -> settings.withTimeSource(time).withTypes(types));
  }

  @AfterEach
  void closeOther() {
    other.close();
  }

  private void awaitStarted(String... names) {
    Await.untilPasses(() -> assertEquals(List.of(names), started.stream().sorted().toList()));
  }

  @Test
  @Tag("N-12")
  void theyStartWithTheSystemThatKnowsTheirType() {
    start(sweeper);
    awaitStarted("north", "south");
  }

  @Test
  @Tag("N-12")
  void theyStartOnceTheSystemGetsToKnowTheirType() {
    start();
    ActorRef<Cue> _ = other.actor(sweeper, "east");
    awaitStarted("east", "north", "south");
  }

  @Test
  @Tag("N-12")
  void theyStartAgainWithinTenSecondsAfterTheirEnd() {
    start(sweeper);
    awaitStarted("north", "south");
    ActorRef<Cue> north = other.actor(sweeper, "north");
    north.stop();
    awaitEnd(north);
    time.advance(PAUSE);
    awaitStarted("north", "north", "south");
  }

  @Test
  @Tag("N-12")
  void theyDoNotEndForIdleness() {
    start(sweeper);
    awaitStarted("north", "south");
    ActorRef<Cue> north = other.actor(sweeper, "north");
    ActorRef<Cue> east = other.actor(sweeper, "east");
    Await.until(
        "the other actor ends",
        () -> {
          time.advance(Duration.ofMinutes(2)); // an actor that is still starting is not idle yet
          return !east.isAlive();
        });
    assertTrue(north.isAlive());
  }

  @Test
  @Tag("N-12")
  void illegalNameIsRefused() {
    start();
    assertThrows(IllegalArgumentException.class, () -> sweeper.withAlwaysRunning(""));
  }
}
