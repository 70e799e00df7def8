package dev.talma.workflow.internal.model;

import dev.talma.codec.KnownAs;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The bounds of a `Limit`. An empty component bounds nothing.
@KnownAs("dev.talma.workflow.LimitRules")
public record LimitRules(
    Optional<Integer> running,
    Optional<Integer> runningPerKey,
    Optional<Rate> rate,
    Optional<Rate> ratePerKey) {
  public static final LimitRules NONE =
      new LimitRules(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

  /// At most `count` begins in any time of this length.
  public record Rate(int count, Duration time) {
    public Rate {
      if (count < 1 || !time.isPositive() || time.compareTo(StorableDurations.LONGEST) > 0) {
        throw new IllegalArgumentException(
            "A rate must allow at least 1 start in a positive period of at most 100 years, but allows %d in %s"
                .formatted(count, time));
      }
    }

    public boolean implies(Rate other) {
      long windows = Math.ceilDiv(other.time.toNanos(), time.toNanos());
      return windows <= other.count / count;
    }

    @Override
    public String toString() {
      return count + " in " + time;
    }
  }

  public LimitRules {
    int least = Math.min(running.orElse(0), runningPerKey.orElse(0));
    if (least < 0) {
      throw new IllegalArgumentException("A limit lets 0 or more run at once, not " + least);
    }
  }

  /// Whether all work within these bounds is within other ones, too.
  public boolean implies(LimitRules other) {
    return implies(other.running, List.of(running))
        && implies(other.runningPerKey, List.of(running, runningPerKey))
        && other.rate.stream().allMatch(wanted -> rate.filter(it -> it.implies(wanted)).isPresent())
        && other.ratePerKey.stream()
            .allMatch(wanted ->
                Stream.concat(rate.stream(), ratePerKey.stream())
                    .anyMatch(it -> it.implies(wanted)));
  }

  private static boolean implies(Optional<Integer> wanted, List<Optional<Integer>> bounds) {
    return wanted.isEmpty()
        || bounds.stream().flatMap(Optional::stream).anyMatch(it -> it <= wanted.get());
  }

  @Override
  public String toString() {
    String all =
        Stream.of(
                running.map(it -> it + " at once"),
                runningPerKey.map(it -> it + " at once for each key"),
                rate.map(Rate::toString),
                ratePerKey.map(it -> it + " for each key"))
            .flatMap(Optional::stream)
            .collect(Collectors.joining(", "));
    return all.isEmpty() ? "no bounds" : all;
  }
}
