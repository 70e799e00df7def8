package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.talma.ActorSystem;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;

class UnresolvedPlaceholdersTest {
  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  TalmaAutoConfiguration.class, TalmaObserverAutoConfiguration.class))
          .withPropertyValues("talma.cluster.enabled=false");

  @ParameterizedTest
  @CsvSource({
    "talma.name, talma.log-context",
    "talma.store.file, talma.store.enabled",
    "talma.store.data-source, talma.store.enabled",
    "talma.observer.password, talma.observer.enabled",
    "talma.observer.key-store, talma.observer.enabled",
    "talma.cluster.name, talma.cluster.enabled",
    "talma.cluster.roles, talma.cluster.enabled",
    "talma.cluster.roles[0], talma.cluster.enabled",
    "talma.cluster.ssl.bundle, talma.cluster.enabled"
  })
  void usedPropertyStopsTheStartWithoutShowingItsValue(String property, String feature) {
    runner
        .withPropertyValues(feature + "=true", property + "=hidden-${UNSET_VARIABLE}")
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContainingAll(property.replace("[0]", ""), "${UNSET_VARIABLE}")
                .hasMessageNotContaining("hidden"));
  }

  @Test
  void unusedPropertyNeedsNoVariable() {
    runner
        .withPropertyValues(
            "talma.store.in-memory=true",
            "talma.store.file=${UNSET_VARIABLE}",
            "talma.store.data-source=${UNSET_VARIABLE}",
            "talma.cluster.name=${UNSET_VARIABLE}",
            "talma.observer.password=${UNSET_VARIABLE}")
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void defaultAndEscapedPlaceholdersAreValues() {
    runner
        .withPropertyValues(
            "talma.name=${UNSET_VARIABLE:shop}",
            "talma.observer.enabled=true",
            "talma.observer.key-store-password=${UNSET_VARIABLE}",
            "talma.observer.password=\\${not a variable}")
        .run(context -> assertThat(context.getBean(ActorSystem.class).name()).isEqualTo("shop"));
  }

  @Test
  void configurerOfTheApplicationMayKnowTheVariable() {
    var variables = new Properties();
    variables.setProperty("shop.name", "north");
    var configurer = new PropertySourcesPlaceholderConfigurer();
    configurer.setProperties(variables);
    runner
        .withBean(PropertySourcesPlaceholderConfigurer.class, () -> configurer)
        .withPropertyValues("talma.name=${shop.name}")
        .run(context -> assertThat(context.getBean(ActorSystem.class).name()).isEqualTo("north"));
  }
}
