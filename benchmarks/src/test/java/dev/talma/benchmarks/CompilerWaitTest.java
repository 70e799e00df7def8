package dev.talma.benchmarks;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.benchmarks.CompilerWait.Decision;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CompilerWaitTest {
  private static final CompilerWait WAIT = new CompilerWait(2, ofSeconds(5), 0.1);

  @Test
  void quietTurnEndsTheWaitOnlyAfterTheMinimum() {
    assertEquals(Decision.CONTINUE, WAIT.after(1, ofSeconds(1), 0, 1_000));
    assertEquals(Decision.RESTS, WAIT.after(2, ofSeconds(2), 99, 1_000));
    assertEquals(Decision.RESTS, WAIT.after(5, ofSeconds(5), 99, 1_000));
  }

  @Test
  void busyCompilerProlongsTheWaitUpToTheLimit() {
    assertEquals(Decision.CONTINUE, WAIT.after(4, ofSeconds(4), 100, 1_000));
    assertEquals(Decision.GIVE_UP, WAIT.after(5, ofSeconds(5), 100, 1_000));
    assertEquals(Decision.GIVE_UP, WAIT.after(2, ofSeconds(6), 300, 3_000));
  }

  @Test
  void limitHoldsAlsoBelowTheMinimum() {
    var turns = new AtomicInteger();
    new CompilerWait(2, Duration.ZERO, 0).run(turns::incrementAndGet);
    assertEquals(1, turns.get());
  }

  @Test
  void eachTurnIsProgressAndOnlyTheLimitMakesFiguresCold() {
    for (Decision decision : Decision.values()) {
      String line = WAIT.describe(ofSeconds(5), 100, 1_000, decision);
      assertTrue(CompilerWait.isProgress(line), line);
      assertEquals(decision == Decision.GIVE_UP, CompilerWait.hasGivenUp(line), line);
    }
  }
}
