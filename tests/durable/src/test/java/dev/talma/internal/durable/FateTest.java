package dev.talma.internal.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Backoff;
import dev.talma.durable.Retries;
import dev.talma.durable.StoredFailure.Status;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests the decider alone, with random orders of failures.
class FateTest {
  private final RandomGenerator random = new SplittableRandom(Long.getLong("talma.seed", 1));

  @Test
  void defaultIsFiveAttemptsWithinFifteenSeconds() {
    List<Fate> fates =
        IntStream.range(0, 5)
            .mapToObj(before -> Fate.of(Fate.Cause.PROGRAM, before, 0, Retries.standard(), random))
            .toList();
    assertEquals(
        List.of(
            new Fate.Again(Duration.ofSeconds(1), 1),
            new Fate.Again(Duration.ofSeconds(2), 2),
            new Fate.Again(Duration.ofSeconds(4), 3),
            new Fate.Again(Duration.ofSeconds(8), 4),
            new Fate.Parked(Status.PARKED, 5)),
        fates);
  }

  @Test
  void onlyExceptionsOfProgramAndPartlyDoneWorkLeadToParking() {
    for (int run = 0; run < 1_000; run++) {
      Retries retries = new Retries(1 + random.nextInt(6), Backoff.standard());
      int exceptions = 0;
      Fate fate = new Fate.Again(Duration.ZERO, 0);
      for (int step = 0; fate instanceof Fate.Again(_, int attempts); step++) {
        int dice = random.nextInt(100);
        Fate.Cause cause =
            dice == 0
                ? Fate.Cause.PARTLY_DONE
                : dice < 10 ? Fate.Cause.PROGRAM : Fate.Cause.RUNTIME;
        exceptions += cause == Fate.Cause.PROGRAM ? 1 : 0;
        fate = Fate.of(cause, attempts, step, retries, random);
        if (cause == Fate.Cause.PARTLY_DONE) {
          assertEquals(new Fate.Parked(Status.PARTLY_DONE, exceptions), fate);
        } else if (exceptions == retries.attempts()) {
          assertEquals(new Fate.Parked(Status.PARKED, exceptions), fate);
        } else {
          Fate.Again again = assertInstanceOf(Fate.Again.class, fate);
          assertEquals(exceptions, again.attempts());
          assertTrue(again.pause().toSeconds() <= 5, again::toString);
        }
      }
    }
  }
}
