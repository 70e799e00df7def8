package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.talma.ActorSystem;
import dev.talma.cluster.Cluster;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.MapPropertySource;

/// Tests values as people type them: each is read as meant, or refused with its property's name.
class TypedValuesTest {

  /// Keeps the spaces of the value, which `withPropertyValues` would remove.
  private static ApplicationContextRunner with(String property, String value) {
    var source = new MapPropertySource("typed", Map.of(property, value));
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(TalmaAutoConfiguration.class))
        .withPropertyValues("talma.cluster.enabled=" + property.startsWith("talma.cluster."))
        .withInitializer(context -> context.getEnvironment().getPropertySources().addFirst(source));
  }

  @ParameterizedTest
  @CsvSource({"yes,true", "1,true", "'true ',true", "ON,true", "no,false", "'false ',false"})
  void switchOfClusterIsReadAsMeant(String value, boolean isOn) {
    with("talma.cluster.enabled", value)
        .run(context ->
            assertThat(context.getBean(ActorSystem.class) instanceof Cluster).isEqualTo(isOn));
  }

  @ParameterizedTest
  @CsvSource({
    "talma.cluster.enabled,ture",
    "talma.cluster.enabled,''",
    "talma.store.enabled,ture",
    "talma.request-retention,30",
    "talma.ask-timeout,5",
    "talma.ask-timeout,-5s",
    "talma.stop-timeout,5",
    "talma.shutdown-timeout,60",
    "talma.spring-tasks-timeout,5",
    "talma.spring-tasks-timeout,-1s",
    "talma.cluster.lease,3",
    "talma.cluster.leave-timeout,10",
    "talma.cluster.ready-timeout,10",
    "talma.cluster.weight,0",
    "talma.cluster.min-members,0"
  })
  void doubtfulValueIsRefusedWithNameOfProperty(String property, String value) {
    with(property, value)
        .run(context -> assertThat(context).getFailure().hasStackTraceContaining(property));
  }

  @ParameterizedTest
  @CsvSource({"yes,true", "'true ',true", "off,false"})
  void switchOfStoreIsReadAsMeant(String value, boolean isOn) {
    with("talma.store.enabled", value)
        .run(context -> assertThat(context.containsBean("talmaStoreCustomizer")).isEqualTo(isOn));
  }

  @Test
  void largeNumberWithoutUnitMeansMilliseconds() {
    with("talma.ask-timeout", "500")
        .run(context ->
            assertThat(context.getBean(ActorSystem.class).settings().askTimeout())
                .isEqualTo(Duration.ofMillis(500)));
  }

  @Test
  void spaceAfterNameOfNodeIsIgnored() {
    with("talma.cluster.node", "one ")
        .run(context -> assertThat(context.getBean(Cluster.class).name()).isEqualTo("one"));
  }
}
