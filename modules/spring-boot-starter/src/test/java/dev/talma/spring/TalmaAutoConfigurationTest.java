package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.SystemSettings;
import dev.talma.cluster.Cluster;
import dev.talma.micrometer.TalmaMetrics;
import dev.talma.opentelemetry.TalmaTracing;
import dev.talma.plumbing.HiddenOptions;
import dev.talma.spi.TimeSource;
import dev.talma.testkit.VirtualTime;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

class TalmaAutoConfigurationTest {
  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(TalmaAutoConfiguration.class))
          .withPropertyValues("talma.cluster.enabled=false");

  @Test
  void settingsWithoutPropertiesAreTheDefaults() {
    runner.run(context -> {
      assertThat(context).hasSingleBean(ActorSystem.class);
      ActorSystem system = context.getBean(ActorSystem.class);
      assertThat(system.name()).isEqualTo("application");
      assertThat(system.settings())
          .usingRecursiveComparison()
          .isEqualTo(
              HiddenOptions.get()
                  .withTransactionManager(
                      SystemSettings.defaults(),
                      HiddenOptions.get().transactionManager(system.settings()).orElseThrow()));
    });
  }

  @Test
  void propertiesAndCustomizersChangeSettings() {
    var clock = new VirtualTime();
    runner
        .withPropertyValues(
            "spring.application.name=My shop",
            "talma.ask-timeout=1s",
            "talma.stop-timeout=2s",
            "talma.shutdown-timeout=3s",
            "talma.log-context=true",
            "talma.default-retry-lanes=false",
            "talma.warm-up=false",
            "talma.request-retention=4h")
        .withBean(TimeSource.class, () -> clock)
        .withUserConfiguration(Clock.class)
        .run(context -> {
          ActorSystem system = context.getBean(ActorSystem.class);
          assertThat(system.name()).isEqualTo("My-shop");
          assertThat(system.settings())
              .usingRecursiveComparison()
              .isEqualTo(
                  HiddenOptions.get()
                      .withTransactionManager(
                          SystemSettings.defaults(),
                          HiddenOptions.get().transactionManager(system.settings()).orElseThrow())
                      .withWarmUp(false)
                      .withAskTimeout(Duration.ofSeconds(1))
                      .withStopTimeout(Duration.ofSeconds(2))
                      .withShutdownTimeout(Duration.ofSeconds(3))
                      .withLogContext(true)
                      .withDefaultRetryLanes(false)
                      .withRequestRetention(Duration.ofHours(4))
                      .withTimeSource(clock));
        });
  }

  @Configuration(proxyBeanMethods = false)
  static class Clock {
    @Bean
    SystemSettingsCustomizer clock(TimeSource clock) {
      return settings -> settings.withTimeSource(clock);
    }
  }

  /// The factory of the type needs a service, and the service needs the references to the actors.
  @Test
  void actorAndServiceNeedEachOther() {
    runner
        .withUserConfiguration(Home.class)
        .run(context -> {
          Alarm alarm = context.getBean(Alarm.class);
          assertThat(alarm.devices.get("door").ask(new Device.SwitchOn())).isEqualTo(1);
          assertThat(alarm.devices.get("door").ask(new Device.SwitchOn())).isEqualTo(2);
          assertThat(alarm.lamps.get("door").ask(new Device.SwitchOn())).isEqualTo(1);
          assertThat(alarm.started).containsExactly("door");
          assertThat(context.getBean(ActorSystem.class).settings().types())
              .extracting(ActorType::name)
              .containsExactly("device", "lamp");
        });
  }

  @Configuration(proxyBeanMethods = false)
  static class Home {
    @Bean
    ActorType<Device> device(Alarm alarm) {
      return ActorType.of(
          "device",
          Device.class,
          name -> {
            alarm.started.add(name);
            return Device.actor();
          });
    }

    @Bean
    ActorType<Device> lamp() {
      return ActorType.of("lamp", Device.class, Device::actor);
    }

    @Bean
    Alarm alarm(
        @Qualifier("device") ActorRefs<Device> devices,
        @Qualifier("lamp") ActorRefs<Device> lamps) {
      return new Alarm(devices, lamps, new ArrayList<>());
    }
  }

  record Alarm(ActorRefs<Device> devices, ActorRefs<Device> lamps, List<String> started) {}

  @Test
  void systemStartsWhenBeanCallsItEarly() {
    runner
        .withBean("device", ActorType.class, Device::type)
        .withUserConfiguration(Early.class)
        .run(context -> assertThat(context.getBean("count")).isEqualTo(1));
  }

  @Configuration(proxyBeanMethods = false)
  static class Early {
    @Bean
    Integer count(ActorRefs<Device> devices) {
      return devices.get("door").ask(new Device.SwitchOn());
    }
  }

  @Test
  void beanThatTheSystemNeedsCannotCallTheSystem() {
    runner
        .withUserConfiguration(Circle.class)
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageStartingWith("A bean calls the actor system while the system"));
  }

  @Configuration(proxyBeanMethods = false)
  static class Circle {
    @Bean
    SystemSettingsCustomizer customizer(ActorSystem system) {
      return settings -> settings.withLogContext(system.settings().logContext());
    }
  }

  @Test
  void missingTypeIsExplained() {
    FailureAnalysis analysis = analyze(runner.withUserConfiguration(Early.class));
    assertThat(analysis.getDescription()).contains("ActorRefs<dev.talma.spring.Device>");
    assertThat(analysis.getAction()).contains("ActorType<dev.talma.spring.Device>");
  }

  /// Two types have the same messages, so a bean has to select one of them.
  @Test
  void missingAndWrongQualifiersAreExplained() {
    for (Class<?> user : List.of(WithoutQualifier.class, WithWrongQualifier.class)) {
      FailureAnalysis analysis = analyze(runner.withUserConfiguration(Lamps.class, user));
      assertThat(analysis.getDescription()).contains("ceiling, desk");
      assertThat(analysis.getAction()).contains("@Qualifier(\"ceiling\")");
    }
  }

  /// {@return what Spring Boot tells the user about an application that does not start}
  private static FailureAnalysis analyze(ApplicationContextRunner application) {
    List<BeanFactory> beans = new ArrayList<>();
    List<Throwable> failures = new ArrayList<>();
    application
        .withInitializer(context -> beans.add(context.getBeanFactory()))
        .run(context -> failures.add(context.getStartupFailure()));
    return new MissingActorTypeAnalyzer(beans.getFirst()).analyze(failures.getFirst());
  }

  @Configuration(proxyBeanMethods = false)
  static class Lamps {
    @Bean
    ActorType<Device> ceiling() {
      return ActorType.of("ceiling", Device.class, Device::actor);
    }

    @Bean
    ActorType<Device> desk() {
      return ActorType.of("desk", Device.class, Device::actor);
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class WithoutQualifier {
    @Bean
    Object user(ActorRefs<Device> lamps) {
      return lamps;
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class WithWrongQualifier {
    @Bean
    Object user(@Qualifier("lmap") ActorRefs<Device> lamps) {
      return lamps;
    }
  }

  @Test
  void typeWithoutBeanDefinitionHasReferences() {
    runner
        .withInitializer(
            context -> context.getBeanFactory().registerSingleton("device", Device.type()))
        .run(context -> assertThat(Device.in(context).get("door").name()).isEqualTo("door"));
  }

  /// Properties are often empty, because a placeholder such as `${NAME:}` has no value.
  @Test
  void emptyPropertiesAreTheDefaults() {
    runner
        .withPropertyValues("spring.application.name=", "talma.name=", "talma.store.data-source=")
        .run(context ->
            assertThat(context.getBean(ActorSystem.class).name()).isEqualTo("application"));
  }

  @Test
  void applicationWithTwoSystemsOfItsOwnStarts() {
    runner
        .withConfiguration(AutoConfigurations.of(TalmaHealthAutoConfiguration.class))
        .withUserConfiguration(Own.class)
        .withBean("second", ActorSystem.class, () -> ActorSystem.create("second"))
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void ownSystemReplacesTheAutomaticOne() {
    runner
        .withBean("device", ActorType.class, Device::type)
        .withUserConfiguration(Own.class)
        .run(context -> {
          assertThat(context).hasSingleBean(ActorSystem.class);
          assertThat(context.getBean(ActorSystem.class).name()).isEqualTo("own");
          assertThat(Device.in(context).get("door").name()).isEqualTo("door");
        });
  }

  @Configuration(proxyBeanMethods = false)
  static class Own {
    @Bean
    ActorSystem own() {
      return ActorSystem.create("own");
    }
  }

  @Test
  void metricsAndTracesGoToToolsOfApplication() {
    runner
        .withBean(MeterRegistry.class, SimpleMeterRegistry::new)
        .withBean(OpenTelemetry.class, OpenTelemetry::noop)
        .run(context -> {
          SystemSettings settings = context.getBean(ActorSystem.class).settings();
          assertThat(settings.metrics()).containsInstanceOf(TalmaMetrics.class);
          assertThat(settings.tracing()).containsInstanceOf(TalmaTracing.class);
          assertThat(context.getBean(MeterRegistry.class).find("talma.actors.live").gauge())
              .isNotNull();
        });
  }

  @Test
  void contextCanStopAndStartAgain() {
    runner
        .withBean("device", ActorType.class, Device::type)
        .run(context -> {
          ActorSystem system = context.getBean(ActorSystem.class);
          var devices = Device.in(context);
          var door = devices.get("door");
          context.stop();
          assertThat(system.isTerminated()).isTrue();
          assertThat(door.isAlive()).isFalse();
          context.start();
          assertThat(system.isTerminated()).isFalse();
          assertThat(devices.get("door").isAlive()).isTrue();
        });
  }

  @Test
  void actorCanCloseApplication() {
    runner.run(context -> {
      ActorSystem system = context.getBean(ActorSystem.class);
      ActorRef<Object> _ =
          system.spawn((mailbox, _) -> {
            context.close();
          });
      assertThat(system.awaitTermination(Duration.ofSeconds(30))).isTrue();
    });
  }

  @Test
  void propertiesOfClusterNeedItsClasses() {
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(TalmaAutoConfiguration.class))
        .withClassLoader(new FilteredClassLoader(Cluster.class.getPackageName()))
        .withPropertyValues("talma.cluster.seeds=node-1:8001")
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContaining("need the artifact talma-cluster"));
  }
}
