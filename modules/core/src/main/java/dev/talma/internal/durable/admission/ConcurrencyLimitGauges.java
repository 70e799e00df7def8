package dev.talma.internal.durable.admission;

import dev.talma.admin.Bound;
import dev.talma.observation.Gauge;
import dev.talma.observation.Problems;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Shows the concurrency limits of types as metrics. Each reason has a gauge, which is 0 while it
/// sets no limit.
public final class ConcurrencyLimitGauges {
  private static final Map<Bound.Reason, Gauge> BY_REASON =
      Map.of(
          Bound.Reason.HEAP,
          new Gauge("talma.bound.heap", "type", "How many items of stored work the heap lets run"),
          Bound.Reason.LANE,
          new Gauge("talma.bound.lane", "type", "The narrowest lane for which a retry waits"),
          Bound.Reason.ISOLATION,
          new Gauge("talma.bound.isolation", "type", "How many suspects run during an isolation"),
          Bound.Reason.SETTING,
          new Gauge("talma.bound.setting", "type", "The withMaxRunning of a type"));

  private static final Gauge WAITING =
      new Gauge("talma.bound.waiting", "type", "Items of stored work that wait for a bound");

  private ConcurrencyLimitGauges() {}

  /// Sets the gauges of each type that has a bound in a list. May call code of the program.
  public static void publish(Problems problems, List<Bound> bounds) {
    bounds.stream()
        .collect(Collectors.groupingBy(Bound::type))
        .forEach((type, own) -> {
          BY_REASON.forEach((reason, gauge) ->
              problems.publish(
                  gauge,
                  type,
                  own.stream()
                      .filter(it -> it.reason() == reason)
                      .mapToDouble(it -> (double) it.limit())
                      .sum()));
          problems.publish(WAITING, type, own.stream().mapToInt(Bound::waiting).sum());
        });
  }
}
