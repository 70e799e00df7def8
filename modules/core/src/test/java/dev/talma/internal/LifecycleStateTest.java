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

/// Tests all sequences of up to six transitions between the states of a [LifecycleState].
class LifecycleStateTest {
  private static final int MOST = 6;

  private static final Map<String, UnaryOperator<LifecycleState>> TRANSITIONS =
      Map.of(
          "stop a", lifecycle -> lifecycle.stop(ExitReason.shutdown("a")),
          "stop b", lifecycle -> lifecycle.stop(ExitReason.shutdown("b")),
          "kill", LifecycleState::kill,
          "wait for restart", lifecycle -> lifecycle.restartAfter(new RestartDelay(() -> {})),
          "run again", LifecycleState::runAgain,
          "end", lifecycle -> lifecycle.beginEnding(ExitReason.normal(), null),
          "give up", LifecycleState::giveUp,
          "ended",
              lifecycle -> lifecycle.finishEnding(ExitReason.normal(), LifecycleState.Stage.ENDING),
          "ended by the runtime",
              lifecycle ->
                  lifecycle.finishEnding(ExitReason.killed(), LifecycleState.Stage.GIVEN_UP));

  private int seen;

  @Test
  void everyOrderOfTransitionsKeepsRules() {
    explore(LifecycleState.RUNNING, List.of());
    assertTrue(seen > 500_000, () -> "only " + seen + " lives were checked");
  }

  private void explore(LifecycleState lifecycle, List<String> path) {
    seen++;
    if (path.size() == MOST) {
      return;
    }
    TRANSITIONS.forEach((name, transition) -> {
      List<String> longer = append(path, name);
      LifecycleState next = transition.apply(lifecycle);
      check(lifecycle, next, longer);
      explore(next, longer);
    });
  }

  private static List<String> append(List<String> path, String name) {
    List<String> longer = new ArrayList<>(path);
    longer.add(name);
    return longer;
  }

  private static void check(LifecycleState before, LifecycleState after, List<String> path) {
    Supplier<String> at = path::toString;
    boolean again =
        before.stage() == LifecycleState.Stage.RESTARTING
            && after.stage() == LifecycleState.Stage.RUNNING;
    assertTrue(again || before.stage().compareTo(after.stage()) <= 0, at);
    assertEquals(after.stage() == LifecycleState.Stage.RESTARTING, after.delay() != null, at);
    assertEquals(after.isEnding(), after.reason() != null, at);
    if (before.hasEnded()) {
      assertSame(before, after, at);
    }
    if (before.isKilled()) {
      assertTrue(after.isKilled(), at);
    }
    if (before.order() instanceof LifecycleState.Order.Stop stop && !after.isKilled()) {
      assertSame(stop, after.order(), at); // the first reason counts
    }
    if (before.order() != null) {
      assertNotNull(after.order(), at);
      assertTrue(
          after.stage() != LifecycleState.Stage.RUNNING || !again,
          at); // an actor that ends does not run again
    }
    if (after.stage() == LifecycleState.Stage.RUNNING && after.order() == null) {
      assertSame(LifecycleState.RUNNING, after, at); // frequent code compares with this object
    }
    if (before.stage() == LifecycleState.Stage.GIVEN_UP && !Objects.equals(before, after)) {
      assertTrue(after.hasEnded(), at);
      assertEquals("ended by the runtime", path.getLast());
    }
  }
}
