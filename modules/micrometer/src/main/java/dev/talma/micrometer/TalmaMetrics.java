package dev.talma.micrometer;

import dev.talma.ActorSystem;
import dev.talma.spi.Metrics;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Objects;

/// Shows the metrics of systems in a registry of Micrometer.
///
/// {@snippet :
/// ActorSystem.create("shop", s -> s.withMetrics(new TalmaMetrics(registry)))
/// }
///
/// For a node of a cluster, the same settings are in
/// [ClusterSettings.withSystem][dev.talma.cluster.ClusterSettings#withSystem]. The registry then
/// also has the metrics of the node.
///
/// The names of all meters begin with `talma.`. Each meter has the tag `system`, with the name of
/// the system. So several systems can use one registry if they have different names. When a system
/// closes, its meters leave the registry. A registry that pushes keeps the counters and timers.
///
/// Reading the metrics takes the same time for one actor and for a million actors. There are tags
/// for up to 100 types of actors. Further types share the tag `type=other`.
public final class TalmaMetrics implements Metrics {
  private final MeterRegistry registry;

  /// Creates metrics for one or more systems.
  ///
  /// @param registry gets the meters
  public TalmaMetrics(MeterRegistry registry) {
    this.registry = Objects.requireNonNull(registry, "registry");
  }

  /// {@inheritDoc}
  ///
  /// @throws IllegalStateException if the registry already has the meters of another open system of
  ///   the same name
  @Override
  public Recorder begin(ActorSystem system) {
    return new SystemMeters(registry, system);
  }
}
