package dev.talma.spring;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.SystemSettings;
import dev.talma.durable.Store;
import dev.talma.jdbc.SetupAdvice;
import dev.talma.spi.Metrics;
import dev.talma.spi.Tracing;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/// Creates the actor system from the properties and beans of the application.
@Configuration(proxyBeanMethods = false)
@ConditionalOnMissingBean(ActorSystem.class)
@Import({ClusterConfiguration.class, LocalConfiguration.class}) // in this order
class SystemConfiguration {
  private static final SetupAdvice ADVICE =
      new SetupAdvice(
          "add the artifact talma-store, set spring.datasource.url or talma.store.file, and leave talma.store.enabled on. In a test, set talma.store.in-memory=true",
          "declare its ActorType or WorkflowType as a @Bean");

  @Bean
  static SystemLiveness talmaSystemLiveness(ApplicationEventPublisher events) {
    return new SystemLiveness(events);
  }

  @Bean
  static RunningTasks talmaRunningTasks(
      ConfigurableApplicationContext context, TalmaProperties properties, Environment environment) {
    return new RunningTasks(
        context,
        properties.checkedSpringTasksTimeout(new PropertyChecks(environment)),
        System::nanoTime);
  }

  @Bean
  static KeepAliveHint talmaKeepAliveHint(
      ConfigurableApplicationContext context, SystemLifecycle system) {
    return new KeepAliveHint(context, system);
  }

  @Bean
  SystemLifecycle talmaSystemLifecycle(
      SystemLiveness liveness,
      RunningTasks tasks,
      TalmaProperties properties,
      Environment environment,
      ObjectProvider<ActorSystemFactory> factory,
      ObjectProvider<ActorType<?>> types,
      BeanFactory beans,
      ObjectProvider<Metrics> metrics,
      ObjectProvider<Tracing> tracing,
      ObjectProvider<SystemSettingsCustomizer> customizers) {
    return new SystemLifecycle(
        liveness,
        tasks,
        () -> migrate(beans),
        () -> {
          SystemSettings settings =
              properties
                  .applyTo(SystemSettings.defaults(), new PropertyChecks(environment))
                  .withTypes(
                      Stream.concat(types.orderedStream(), TypeBeans.actors(beans))
                          .toArray(ActorType[]::new));
          Metrics collector = metrics.getIfAvailable();
          if (collector != null) {
            settings = settings.withMetrics(collector);
          }
          Tracing tracer = tracing.getIfAvailable();
          if (tracer != null) {
            settings = settings.withTracing(tracer);
          }
          try {
            for (SystemSettingsCustomizer each : customizers.orderedStream().toList()) {
              settings = each.customize(settings);
            }
            SystemSettings complete = settings;
            return ADVICE.create(
                () -> factory.getObject().create(name(properties, environment), complete));
          } catch (RuntimeException | Error notStarted) {
            settings.store().ifPresent(Store::close); // there is no system that would close it
            throw notStarted;
          }
        });
  }

  /// Spring runs Flyway, Liquibase and SQL scripts before it creates this bean.
  record Migrated() {}

  @Bean
  @DependsOnDatabaseInitialization
  static Migrated talmaMigrated() {
    return new Migrated();
  }

  /// Flyway refuses a schema that has tables before its first run. A rehearsal must change nothing.
  private static void migrate(BeanFactory beans) {
    try {
      if (!beans.containsBean(RehearsalRun.BEAN)) {
        Migrated _ = beans.getBean(Migrated.class);
      }
    } catch (BeanCreationException failure) {
      if (!failure.contains(
          BeanCurrentlyInCreationException.class)) { // or a migration calls the system
        throw failure;
      }
    }
  }

  private static String name(TalmaProperties properties, Environment environment) {
    UnresolvedPlaceholders.reject(environment, "talma.name", properties.name());
    if (properties.name() != null) {
      return properties.name();
    }
    String application = environment.getProperty("spring.application.name", "");
    return application.isBlank()
        ? "application"
        : application.replaceAll("[^\\p{L}\\p{Nd}_.+@~-]", "-");
  }
}
