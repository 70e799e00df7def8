package dev.talma.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ExitReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/// Tests all sequences of up to six transitions between the states of a [Life].
class LifeTest {
  private static final int MOST = 6;

  private static final Map<String, UnaryOperator<Life>> STEPS =
      Map.of(
          "stop a", life -> life.stop(ExitReason.shutdown("a")),
          "stop b", life -> life.stop(ExitReason.shutdown("b")),
          "kill", Life::kill,
          "wait for restart", life -> life.restartAfter(new RestartDelay(() -> {})),
          "run again", Life::runAgain,
          "end", life -> life.end(ExitReason.normal(), null),
          "give up", Life::giveUp,
          "ended", life -> life.ended(ExitReason.normal(), Life.Stage.ENDING),
          "ended by the runtime", life -> life.ended(ExitReason.killed(), Life.Stage.GIVEN_UP));

  private int seen;

  @Test
  void everyOrderOfTransitionsKeepsRules() {
    explore(Life.RUNNING, List.of());
    assertTrue(seen > 500_000, () -> "only " + seen + " lives were checked");
  }

  private void explore(Life life, List<String> path) {
    seen++;
    if (path.size() == MOST) {
      return;
    }
    STEPS.forEach(
        (name, step) -> {
          List<String> longer = append(path, name);
          Life next = step.apply(life);
          check(life, next, longer);
          explore(next, longer);
        });
  }

  private static List<String> append(List<String> path, String name) {
    List<String> longer = new ArrayList<>(path);
    longer.add(name);
    return longer;
  }

  private static void check(Life before, Life after, List<String> path) {
    Supplier<String> at = path::toString;
    boolean again = before.stage() == Life.Stage.RESTARTING && after.stage() == Life.Stage.RUNNING;
    assertTrue(again || before.stage().compareTo(after.stage()) <= 0, at);
    assertEquals(after.stage() == Life.Stage.RESTARTING, after.delay() != null, at);
    assertEquals(after.isEnding(), after.reason() != null, at);
    if (before.hasEnded()) {
      assertSame(before, after, at);
    }
    if (before.isKilled()) {
      assertTrue(after.isKilled(), at);
    }
    if (before.order() instanceof Life.Order.Stop stop && !after.isKilled()) {
      assertSame(stop, after.order(), at); // the first reason counts
    }
    if (before.order() != null) {
      assertNotNull(after.order(), at);
      assertTrue(
          after.stage() != Life.Stage.RUNNING || !again,
          at); // an actor that ends does not run again
    }
    if (after.stage() == Life.Stage.RUNNING && after.order() == null) {
      assertSame(Life.RUNNING, after, at); // frequent code compares with this object
    }
    if (before.stage() == Life.Stage.GIVEN_UP && !Objects.equals(before, after)) {
      assertTrue(after.hasEnded(), at);
      assertEquals("ended by the runtime", path.getLast());
    }
  }
}
