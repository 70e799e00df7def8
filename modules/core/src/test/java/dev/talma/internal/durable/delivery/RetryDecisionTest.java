package dev.talma.internal.durable.delivery;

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
class RetryDecisionTest {
  private final RandomGenerator random = new SplittableRandom(Long.getLong("talma.seed", 1));

  @Test
  void defaultIsFiveAttemptsWithinFifteenSeconds() {
    List<RetryDecision> fates =
        IntStream.range(0, 5)
            .mapToObj(before ->
                RetryDecision.of(
                    RetryDecision.Cause.PROGRAM, before, 0, Retries.standard(), random))
            .toList();
    assertEquals(
        List.of(
            new RetryDecision.Again(Duration.ofSeconds(1), 1),
            new RetryDecision.Again(Duration.ofSeconds(2), 2),
            new RetryDecision.Again(Duration.ofSeconds(4), 3),
            new RetryDecision.Again(Duration.ofSeconds(8), 4),
            new RetryDecision.Parked(Status.PARKED, 5)),
        fates);
  }

  @Test
  void onlyExceptionsOfProgramAndPartlyDoneWorkLeadToParking() {
    for (int run = 0; run < 1_000; run++) {
      Retries retries = new Retries(1 + random.nextInt(6), Backoff.standard());
      int exceptions = 0;
      RetryDecision fate = new RetryDecision.Again(Duration.ZERO, 0);
      for (int round = 0; fate instanceof RetryDecision.Again(_, int attempts); round++) {
        int dice = random.nextInt(100);
        RetryDecision.Cause cause =
            dice == 0
                ? RetryDecision.Cause.PARTLY_DONE
                : dice < 10 ? RetryDecision.Cause.PROGRAM : RetryDecision.Cause.RUNTIME;
        exceptions += cause == RetryDecision.Cause.PROGRAM ? 1 : 0;
        fate = RetryDecision.of(cause, attempts, round, retries, random);
        if (cause == RetryDecision.Cause.PARTLY_DONE) {
          assertEquals(new RetryDecision.Parked(Status.PARTLY_DONE, exceptions), fate);
        } else if (exceptions == retries.attempts()) {
          assertEquals(new RetryDecision.Parked(Status.PARKED, exceptions), fate);
        } else {
          RetryDecision.Again again = assertInstanceOf(RetryDecision.Again.class, fate);
          assertEquals(exceptions, again.attempts());
          assertTrue(again.pause().toSeconds() <= 5, again::toString);
        }
      }
    }
  }
}
