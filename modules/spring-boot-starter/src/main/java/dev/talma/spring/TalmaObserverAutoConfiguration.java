package dev.talma.spring;

import dev.talma.ActorSystem;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/// Opens the page of the observer if `talma.observer.enabled` is on, or if only
/// `talma.observer.path` is set.
@AutoConfiguration(after = TalmaAutoConfiguration.class)
@Conditional(TalmaObserverAutoConfiguration.Enabled.class)
@EnableConfigurationProperties(ObserverProperties.class)
@Import({ServletObserverConfiguration.class, ReactiveObserverConfiguration.class})
public final class TalmaObserverAutoConfiguration {
  static final String MAPPING = "talmaObserverMapping";
  private static final String ENABLED = "talma.observer.enabled";

  TalmaObserverAutoConfiguration() {}

  /// Spring's own condition would read `yes` as false, and would say nothing of a missing module.
  static final class Enabled implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      boolean isOn =
          Binder.get(context.getEnvironment())
              .bind(ENABLED, Boolean.class)
              .orElse(hasPath(context));
      if (isOn && !ClassUtils.isPresent("dev.talma.observer.Observer", context.getClassLoader())) {
        throw new InvalidConfigurationPropertyValueException(
            ENABLED, true, "The page needs the dependency dev.talma:talma-observer");
      }
      return isOn;
    }
  }

  static final class HasPath implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return hasPath(context);
    }
  }

  static final class HasNoPath implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return !hasPath(context);
    }
  }

  private static boolean hasPath(ConditionContext context) {
    return !context.getEnvironment().getProperty(ObserverProperties.PATH, "").isBlank();
  }

  /// An application without a web server, such as a test or a job, starts without the page.
  @Bean
  @Conditional(HasPath.class)
  @ConditionalOnWebApplication
  SmartInitializingSingleton talmaObserverCheck(
      ApplicationContext context, ObserverProperties properties) {
    return () -> {
      if (!context.containsBean(MAPPING)) {
        throw new InvalidConfigurationPropertyValueException(
            ObserverProperties.PATH,
            properties.path(),
            "Under a path, the observer needs Spring Security as its guard, and Spring MVC or WebFlux. Add spring-boot-starter-security. For a page that only this machine can open, replace the path by talma.observer.enabled=true");
      }
    };
  }

  @Bean
  @Conditional(HasNoPath.class)
  SmartLifecycle talmaObserver(
      ActorSystem system, ObserverProperties properties, Environment environment) {
    return new ObserverLifecycle(system, properties, environment);
  }
}
