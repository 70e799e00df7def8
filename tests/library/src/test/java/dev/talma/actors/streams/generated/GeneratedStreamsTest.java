package dev.talma.actors.streams.generated;

import dev.talma.cluster.Outbound;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Generates readers, bursts and faults in a cluster. [Transcript] and [Overload] have the rules that
/// must hold.
@Tag("gate")
@Tag("rounds")
class GeneratedStreamsTest {
  static LongStream seeds() {
    long first = Long.getLong("talma.seed", 1);
    return LongStream.range(first, first + 4L * Integer.getInteger("talma.rounds", 1));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("ST-23")
  @Tag("DA-14")
  void noReaderMissesAnEventSilently(long seed) throws IOException {
    Plan plan = Plan.of(seed);
    try (var scenario = new Scenario(plan)) {
      scenario.run();
    } catch (AssertionError | RuntimeException failure) {
      throw new AssertionError(
          "seed %d, with %d frames and %s, %s, then %s"
              .formatted(
                  seed,
                  plan.outbound().frames(),
                  plan.outbound().whenFull(),
                  plan.steps(),
                  plan.end()),
          failure);
    }
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("ST-24")
  void readersTakeTurnsInALastingOverload(long seed) {
    Overload.Shape shape = Overload.Shape.of(seed);
    try (var overload = new Overload(shape)) {
      overload.run();
    } catch (AssertionError | RuntimeException failure) {
      throw new AssertionError("seed %d, with %s".formatted(seed, shape), failure);
    }
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("ST-24")
  @Tag("long")
  void largeEventsDoNotFreezeSmallOnesBesideOrdinaryMessages(long seed) {
    Overload.Shape shape = Overload.Shape.of(seed).withByteLimit();
    try (var overload = new Overload(shape)) {
      overload.runWithMixedSizes(new SplittableRandom(seed));
    } catch (AssertionError | RuntimeException failure) {
      throw new AssertionError("seed %d, with %s".formatted(seed, shape), failure);
    }
  }

  /// The connection has room for four pages, and for some small events beside them.
  @Test
  @Tag("ST-24")
  void defaultStreamDoesNotWaitBehindThePagesOfAnotherSource() {
    try (var overload =
        new Overload(new Overload.Shape(1, 4, 0, true, Outbound.WhenFull.WAIT, false))) {
      overload.runBesideAFeed();
    }
  }
}
