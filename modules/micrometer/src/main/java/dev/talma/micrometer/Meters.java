package dev.talma.micrometer;

import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.push.PushMeterRegistry;
import io.micrometer.core.instrument.search.Search;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Registers the meters of one system, and removes them when the system has closed.
///
/// Counts have no base unit, because the registry for Prometheus appends the base unit to the name:
/// `talma_messages_handled_messages_total`.
final class Meters {
  /// The buckets of all timers. The monitoring server computes percentiles from them.
  private static final Duration[] BUCKETS =
      IntStream.of(1, 5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000)
          .mapToObj(Duration::ofMillis)
          .toArray(Duration[]::new);

  private final MeterRegistry registry;
  private final Tags tags;
  private final Set<Meter> registered = new HashSet<>();
  private boolean isClosed;

  /// @param tags the tags that all meters have
  Meters(MeterRegistry registry, Tags tags) {
    this.registry = registry;
    this.tags = tags;
  }

  /// {@return whether the registry has a meter of this name with the tags of this object}
  boolean has(String name) {
    return registry.find(name).tags(tags).meter() != null;
  }

  /// @param source the object that has the value; it must live as long as the system
  <T> void gauge(
      String name, String description, T source, ToDoubleFunction<T> value, String... more) {
    add(
        Gauge.builder(name, source, value)
            .description(description)
            .tags(tags.and(more))
            .register(registry));
  }

  /// @param source the object that has the value; it must live as long as the system
  <T> void counter(
      String name, String description, T source, ToDoubleFunction<T> value, String... more) {
    add(
        FunctionCounter.builder(name, source, value)
            .description(description)
            .tags(tags.and(more))
            .register(registry));
  }

  /// {@return the timer with this name and these tags; a new timer if there is none yet}
  Timer timer(String name, String description, String... more) {
    return add(
        Timer.builder(name)
            .description(description)
            .tags(tags.and(more))
            .serviceLevelObjectives(BUCKETS)
            .register(registry));
  }

  /// {@return the summary with this name; a new summary if there is none yet}
  DistributionSummary summary(String name, String description) {
    return add(
        DistributionSummary.builder(name).description(description).tags(tags).register(registry));
  }

  /// After the system has closed, a late event can still register a meter. Then the meter leaves
  /// the registry as at [#close()].
  private synchronized <M extends Meter> M add(M meter) {
    if (isClosed && (meter instanceof Gauge || pushing(registry).findAny().isEmpty())) {
      registry.remove(meter);
    } else {
      registered.add(meter);
    }
    return meter;
  }

  /// A registry that pushes has still to send the last interval, so only the gauges leave it.
  synchronized void close() {
    isClosed = true;
    List<MeterRegistry> pushing = pushing(registry).toList();
    // A counter refers weakly to its source, so it has to read its last value now.
    pushing.forEach(each -> counters(each).forEach(FunctionCounter::count));
    registered.stream()
        .filter(it -> pushing.isEmpty() || it instanceof Gauge)
        .forEach(registry::remove);
    registered.clear();
  }

  /// Removes the counters that a closed system with the same tags has left, because they read it.
  void removeFormer() {
    counters(registry).forEach(registry::remove);
  }

  private Collection<FunctionCounter> counters(MeterRegistry in) {
    return Search.in(in).name(name -> name.startsWith("talma.")).tags(tags).functionCounters();
  }

  private static Stream<MeterRegistry> pushing(MeterRegistry registry) {
    return registry instanceof CompositeMeterRegistry all
        ? all.getRegistries().stream().flatMap(Meters::pushing)
        : Stream.of(registry).filter(PushMeterRegistry.class::isInstance);
  }
}
