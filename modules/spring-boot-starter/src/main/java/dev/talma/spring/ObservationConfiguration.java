package dev.talma.spring;

import dev.talma.micrometer.TalmaMetrics;
import dev.talma.opentelemetry.TalmaTracing;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Gives the metrics and traces of the actor system to the tools that the application uses. If the
/// application has set metrics or tracing itself, they stay.
@Configuration(proxyBeanMethods = false)
class ObservationConfiguration {

  /// Metrics for Micrometer.
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({TalmaMetrics.class, MeterRegistry.class})
  static class WithMicrometer {

    @Bean
    SystemSettingsCustomizer talmaMetricsCustomizer(ObjectProvider<MeterRegistry> registries) {
      return settings -> {
        MeterRegistry registry = registries.getIfAvailable();
        return registry == null || settings.metrics().isPresent()
            ? settings
            : settings.withMetrics(new TalmaMetrics(registry));
      };
    }
  }

  /// Traces for OpenTelemetry.
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({TalmaTracing.class, OpenTelemetry.class})
  static class WithOpenTelemetry {

    @Bean
    SystemSettingsCustomizer talmaTracingCustomizer(ObjectProvider<OpenTelemetry> tools) {
      return settings -> {
        OpenTelemetry openTelemetry = tools.getIfAvailable();
        return openTelemetry == null || settings.tracing().isPresent()
            ? settings
            : settings.withTracing(TalmaTracing.of(openTelemetry));
      };
    }
  }
}
