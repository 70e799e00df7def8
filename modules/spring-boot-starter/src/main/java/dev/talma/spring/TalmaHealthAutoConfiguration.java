package dev.talma.spring;

import dev.talma.ActorSystem;
import dev.talma.cluster.Cluster;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.AvailabilityProbesAutoConfiguration;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointProperties;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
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

  /// The indicator of a cluster node.
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(Cluster.class)
  @ConditionalOnBean(type = ClusterConfiguration.CLUSTER)
  static class OfCluster {

    @Bean
    @ConditionalOnMissingBean(name = "talmaHealthIndicator")
    HealthIndicator talmaHealthIndicator(Cluster cluster) {
      return new ClusterHealthIndicator(cluster);
    }
  }

  /// The indicator of a system without a cluster.
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnMissingBean(type = ClusterConfiguration.CLUSTER)
  static class OfSystem {

    @Bean
    @ConditionalOnMissingBean(name = "talmaHealthIndicator")
    HealthIndicator talmaHealthIndicator(ActorSystem system) {
      return new ActorHealthIndicator(system);
    }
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
