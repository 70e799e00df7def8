package dev.talma.benchmarks;

import java.util.ArrayList;
import java.util.List;

/// One measured value.
///
/// @param value the value
/// @param atLeast true if the benchmark stopped before the work was done, so that the true value is
///   greater
/// @param isCold true if the [warm-up][CompilerWait] has ended while the JIT compiler still worked
record Sample(double value, boolean atLeast, boolean isCold) {
  Sample(double value, boolean atLeast) {
    this(value, atLeast, false);
  }

  /// A sample with the name of its metric.
  ///
  /// @param metric the metric
  /// @param sample the value
  record Named(String metric, Sample sample) {}

  /// {@return the samples in the output of a process} Those after an unfinished warm-up are cold.
  static List<Named> parse(List<String> lines) {
    List<Named> samples = new ArrayList<>();
    boolean isCold = false;
    for (String line : lines) {
      isCold |= CompilerWait.hasGivenUp(line);
      var words = line.split(" ", -1);
      boolean atLeast = words[0].equals("atleast");
      if (words.length == 3 && (atLeast || words[0].equals("sample"))) {
        samples.add(new Named(words[1], new Sample(Double.parseDouble(words[2]), atLeast, isCold)));
      }
    }
    return samples;
  }

  /// {@return the median; if two samples are in the middle, the lower sample}
  static Sample median(List<Sample> samples) {
    var sorted = samples.stream().sorted((a, b) -> Double.compare(a.value, b.value)).toList();
    var middle = sorted.get((sorted.size() - 1) / 2);
    return new Sample(
        middle.value,
        sorted.stream().anyMatch(Sample::atLeast),
        sorted.stream().anyMatch(Sample::isCold));
  }

  /// {@return the range of the middle half of the samples, divided by the median}
  static double spread(List<Sample> samples) {
    var sorted = samples.stream().mapToDouble(Sample::value).sorted().toArray();
    double low = sorted[sorted.length / 4];
    double high = sorted[(3 * sorted.length - 1) / 4];
    return (high - low) / median(samples).value;
  }
}
