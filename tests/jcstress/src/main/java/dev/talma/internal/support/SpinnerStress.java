package dev.talma.internal.support;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import java.time.Duration;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Description;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.LLI_Result;

/// Tests that only one thread at a time uses a [Spinner].
@JCStressTest
@State
@Description("Two threads begin to spin, and each spin counts in a plain field.")
@Outcome(id = "true, true, 2", expect = ACCEPTABLE, desc = "The threads spun one after the other.")
@Outcome(
    id = {"true, false, 1", "false, true, 1"},
    expect = ACCEPTABLE,
    desc = "One thread spun, and the other thread parks.")
@Outcome(expect = FORBIDDEN, desc = "Both threads spun at the same time, or no thread spun.")
public class SpinnerStress {
  private final Spinner spinner = new Spinner(Duration.ofSeconds(1));
  private int spins;

  @Actor
  public void one(LLI_Result r) {
    r.r1 = spinner.await(() -> ++spins > 0);
  }

  @Actor
  public void other(LLI_Result r) {
    r.r2 = spinner.await(() -> ++spins > 0);
  }

  @Arbiter
  public void rest(LLI_Result r) {
    r.r3 = spins;
  }
}
