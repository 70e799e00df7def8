package dev.talma.spring;

import dev.talma.ActorSystem;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.AvailabilityProbesAutoConfiguration;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointProperties;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Adds the health indicator `talma`, also to the group `readiness`.
@AutoConfiguration(
    after = {TalmaAutoConfiguration.class, AvailabilityProbesAutoConfiguration.class})
@ConditionalOnClass(ConditionalOnEnabledHealthIndicator.class)
@ConditionalOnEnabledHealthIndicator("talma")
@ConditionalOnSingleCandidate(ActorSystem.class)
public final class TalmaHealthAutoConfiguration {
  TalmaHealthAutoConfiguration() {}

  @Bean
  @ConditionalOnMissingBean(name = "talmaHealthIndicator")
  HealthIndicator talmaHealthIndicator(ActorSystem system) {
    return () -> {
      ActorHealth health = ActorHealth.of(system);
      return Health.status(health.status()).withDetails(health.details()).build();
    };
  }

  /// The part that needs the health endpoint of the actuator.
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.actuate.endpoint.annotation.Endpoint")
  @ConditionalOnBean(HealthEndpointProperties.class)
  static class OfEndpoint {

    @Bean
    ReadinessGroup talmaReadinessGroup(HealthEndpointProperties properties) {
      return new ReadinessGroup(properties);
    }
  }
}
