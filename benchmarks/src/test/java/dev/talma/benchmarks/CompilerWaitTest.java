package dev.talma.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.benchmarks.CompilerWait.Decision;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CompilerWaitTest {
  private static final CompilerWait WAIT = new CompilerWait(2, 5, 0.1);

  @Test
  void quietTurnEndsTheWaitOnlyAfterTheMinimum() {
    assertEquals(Decision.CONTINUE, WAIT.after(1, 0, 1_000));
    assertEquals(Decision.RESTS, WAIT.after(2, 99, 1_000));
    assertEquals(Decision.RESTS, WAIT.after(5, 99, 1_000));
  }

  @Test
  void busyCompilerProlongsTheWaitUpToTheMaximum() {
    assertEquals(Decision.CONTINUE, WAIT.after(4, 100, 1_000));
    assertEquals(Decision.GIVE_UP, WAIT.after(5, 100, 1_000));
  }

  @Test
  void maximumHoldsAlsoBelowTheMinimum() {
    for (int max : new int[] {0, 1, 3}) {
      var turns = new AtomicInteger();
      new CompilerWait(2, max, 0).run(turns::incrementAndGet);
      assertEquals(max, turns.get());
    }
  }
}
