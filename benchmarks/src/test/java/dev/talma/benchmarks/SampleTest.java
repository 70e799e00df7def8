package dev.talma.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

final class SampleTest {

  private static List<Sample> samples(double... values) {
    return DoubleStream.of(values).mapToObj(value -> new Sample(value, false)).toList();
  }

  @Test
  void parses_samples_from_process_output() {
    assertEquals(
        List.of(
            new Sample.Named("op", new Sample(12.5, false)),
            new Sample.Named("all", new Sample(3e3, true))),
        Sample.parse(List.of("sample op 12.5", "something else entirely", "", "atleast all 3e3")));
  }

  @Test
  void samplesAfterAnUnfinishedWarmUpAreColdAndSoIsTheirMedian() {
    var wait = new CompilerWait(2, Duration.ZERO, 0.1);
    String warm = wait.describe(Duration.ZERO, 0, 10, CompilerWait.Decision.RESTS);
    String cold = wait.describe(Duration.ZERO, 9, 10, CompilerWait.Decision.GIVE_UP);
    List<Sample> samples =
        Sample.parse(List.of(warm, "sample op 1", cold, "sample op 2")).stream()
            .map(Sample.Named::sample)
            .toList();
    assertEquals(List.of(new Sample(1, false, false), new Sample(2, false, true)), samples);
    assertEquals(new Sample(1, false, true), Sample.median(samples));
  }

  @Test
  void the_median_is_a_sample() {
    assertEquals(new Sample(2, false), Sample.median(samples(9, 1, 2)));
    assertEquals(new Sample(2, false), Sample.median(samples(9, 1, 2, 3)));
    assertEquals(new Sample(7, false), Sample.median(samples(7)));
  }

  @Test
  void a_median_among_bounds_is_a_bound() {
    assertTrue(Sample.median(List.of(new Sample(5, false), new Sample(9, true))).atLeast());
  }

  @Test
  void the_spread_ignores_outliers() {
    assertEquals(0, Sample.spread(samples(10, 10, 10, 10, 500)));
    assertEquals(0, Sample.spread(samples(10)));
    assertTrue(Sample.spread(samples(10, 11, 20, 30, 31)) > 0.5);
  }
}
