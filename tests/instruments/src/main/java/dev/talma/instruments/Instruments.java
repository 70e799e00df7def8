package dev.talma.instruments;

import dev.talma.SystemSettings;
import dev.talma.micrometer.TalmaMetrics;
import dev.talma.opentelemetry.TalmaTracing;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;

/// Adds the instruments to the settings of a system. The [Agent] makes the library call this class.
public final class Instruments {
  private Instruments() {}

  /// {@return the settings with all instruments} A test keeps the instruments that it has set itself.
  public static SystemSettings addTo(SystemSettings given) {
    if (TestListener.needsBareSystem()) {
      return given;
    }
    Counts.SYSTEMS.increment();
    SystemSettings settings = given.withLogContext(true);
    if (given.tracing().isEmpty()) {
      settings = settings.withTracing(TalmaTracing.of(TestTrace.SDK));
    }
    if (given.metrics().isEmpty()) {
      var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
      registry.config().onMeterAdded(_ -> Counts.METERS.increment());
      settings = settings.withMetrics(new TalmaMetrics(registry));
    }
    return settings;
  }
}
