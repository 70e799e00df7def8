package dev.talma.actors.asks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskTimeoutException;
import dev.talma.SystemSettings;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.Journal;
import dev.talma.actors.contract.StyledContract;
import dev.talma.spi.TimeSource;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the settings of a system, and their effects.
@BothStyles
class SettingsTest extends StyledContract {

  @Override
  @BeforeEach
  public void createSystem() {
    journal = new Journal();
    system =
        TestSystem.create(
            "contract",
            s ->
                s.withVirtualTime()
                    .withPatience(PATIENCE)
                    .withSystem(settings ->
                        settings
                            .withAskTimeout(Duration.ofSeconds(1))
                            .withStopTimeout(Duration.ofSeconds(2))));
  }

  @Test
  @Tag("F-1")
  void defaultsAreFiveSecondsForAsksAndStopsAndTenForClosing() {
    SystemSettings defaults = SystemSettings.defaults();
    assertEquals(Duration.ofSeconds(5), defaults.askTimeout());
    assertEquals(Duration.ofSeconds(5), defaults.stopTimeout());
    assertEquals(Duration.ofSeconds(10), defaults.shutdownTimeout());
    assertSame(TimeSource.system(), defaults.timeSource());
    assertFalse(defaults.logContext());
  }

  @Test
  @Tag("F-1")
  void askWithoutTimeoutUsesTimeoutOfSystem() {
    ActorRef<Cue> actor = start("actor");
    hold(actor);
    var answer = actor.askAsync(Cue.echo("late"));
    system.time().advance(Duration.ofMillis(999));
    assertFalse(answer.isDone());
    system.time().advance(Duration.ofMillis(1));
    assertSays(failure(AskTimeoutException.class, answer), "1 s");
  }

  @Test
  @Tag("E-2")
  void childGetsStopTimeoutOfSystem() {
    ActorRef<Cue> parent = start("parent");
    ActorRef<Cue> slow = startChild(parent, "slow");
    Gate gate = hold(slow);
    parent.stop();
    system.time().awaitTimers(1);
    system.time().advance(Duration.ofMillis(1_999));
    assertTrue(slow.isAlive());
    system.time().advance(Duration.ofMillis(1));
    awaitEnd(parent);
    assertFalse(slow.isAlive());
    gate.open();
  }

  @Test
  @Tag("N-6")
  void twoTypesWithOneNameAreRefused() {
    ActorType<String> type =
        ActorType.of("type", String.class, () -> Actor.handler(() -> (_, _) -> {}));
    assertThrows(
        IllegalArgumentException.class, () -> SystemSettings.defaults().withTypes(type, type));
  }
}
