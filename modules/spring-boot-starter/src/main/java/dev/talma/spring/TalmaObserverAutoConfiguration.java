package dev.talma.spring;

import dev.talma.ActorSystem;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/// Opens the page of the observer if `talma.observer.enabled` is on.
@AutoConfiguration(after = TalmaAutoConfiguration.class)
@Conditional(TalmaObserverAutoConfiguration.Enabled.class)
@EnableConfigurationProperties(ObserverProperties.class)
public final class TalmaObserverAutoConfiguration {
  private static final String ENABLED = "talma.observer.enabled";

  TalmaObserverAutoConfiguration() {}

  /// Spring's own condition would read `yes` as false, and would say nothing of a missing module.
  static final class Enabled implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      boolean isOn =
          Binder.get(context.getEnvironment()).bind(ENABLED, Boolean.class).orElse(false);
      if (isOn && !ClassUtils.isPresent("dev.talma.observer.Observer", context.getClassLoader())) {
        throw new InvalidConfigurationPropertyValueException(
            ENABLED, true, "The page needs the dependency dev.talma:talma-observer");
      }
      return isOn;
    }
  }

  @Bean
  SmartLifecycle talmaObserver(
      ActorSystem system, ObserverProperties properties, Environment environment) {
    return new ObserverLifecycle(system, properties, new PropertyChecks(environment));
  }
}
