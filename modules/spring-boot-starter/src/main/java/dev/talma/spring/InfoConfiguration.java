package dev.talma.spring;

import dev.talma.admin.Release;
import java.util.Map;
import org.springframework.boot.actuate.autoconfigure.info.ConditionalOnEnabledInfoContributor;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Adds the release of Talma to the endpoint `info` of the actuator.
@Configuration(proxyBeanMethods = false)
class InfoConfiguration {

  /// Spring reads the condition of a nested class without loading the class.
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({InfoContributor.class, ConditionalOnEnabledInfoContributor.class})
  static class WithActuator {

    @Bean
    @ConditionalOnEnabledInfoContributor("talma")
    @ConditionalOnMissingBean(name = "talmaInfoContributor")
    InfoContributor talmaInfoContributor() {
      Map<String, String> details =
          Map.of("release", Release.CURRENT.number(), "commit", Release.CURRENT.commit());
      return info -> {
        if (info.build().get("talma") == null) { // the application's own entry stays
          info.withDetail("talma", details);
        }
      };
    }
  }
}
