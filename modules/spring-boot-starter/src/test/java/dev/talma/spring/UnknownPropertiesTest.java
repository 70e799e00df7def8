package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import dev.talma.support.LoggedErrors;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

class UnknownPropertiesTest {
  /// A name in upper case is a variable of the environment.
  private static List<String> warnings(String name, boolean isRehearsal) {
    var environment = new AbstractEnvironment() {};
    Map<String, Object> values = Map.of(name, "true");
    environment
        .getPropertySources()
        .addFirst(
            name.startsWith("TALMA")
                ? new SystemEnvironmentPropertySource("variables", values)
                : new MapPropertySource("file", values));
    try (var log = new LoggedErrors(Level.WARN)) {
      UnknownProperties.check(environment, isRehearsal);
      return log.messages().stream().filter(line -> line.contains("no property")).toList();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "talma.ask-timout, talma.ask-timeout",
    "talma.ask.timeout, talma.ask-timeout",
    "talma.cluster.seed, talma.cluster.seeds",
    "talma.obsever.port, talma.observer.port",
    "TALMA_CLUSTER_ENABLE, talma.cluster.enabled"
  })
  void unknownPropertyGetsAWarningWithTheNearestName(String name, String nearest) {
    assertThat(warnings(name, false)).singleElement().asString().contains(name).endsWith(nearest);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "talma.askTimeout",
        "talma.ask_timeout",
        "talma.cluster.seeds[1]",
        "talma.cluster.ssl.bundle",
        "talma.rehearsal.ignored[0]",
        "talma.test.start",
        "TALMA_ASK_TIMEOUT",
        "TALMA_CLUSTER_SEEDS_0_",
        "TALMA_REHEARSAL_ENABLED",
        "TALMA_SERVICE_HOST",
        "TALMA_REHEARSAL_SERVICE_HOST",
        "TALMA_REHEARSAL_DB_SERVICE_PORT",
        "TALMA_REHEARSAL_DB_SERVICE_PORT_SQL",
        "TALMA_REHEARSAL_DB_PORT",
        "TALMA_REHEARSAL_DB_PORT_5432_TCP",
        "TALMA_REHEARSAL_DB_PORT_5432_TCP_ADDR",
        "theatre.rehearsal.enabled"
      })
  void relaxedAndForeignNamesGetNoWarning(String name) {
    assertThat(warnings(name, false)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "talma.rehersal.enabled",
        "talma.rehearsal.enable",
        "talma.rehearsal-enabled",
        "talma.rehearse",
        "talma.store.rehearsal",
        "tamla.rehearsal.enabled",
        "TALMA_REHERSAL_ENABLED"
      })
  void nameLikeThatOfTheRehearsalRefusesTheStart(String name) {
    assertThatThrownBy(() -> warnings(name, false))
        .isInstanceOf(InvalidConfigurationPropertyValueException.class)
        .hasMessageContainingAll(name, "talma.rehearsal.enabled=true");
  }

  @Test
  void rehearsalOnlyWarnsOfItsMistypedOption() {
    assertThat(warnings("talma.rehearsal.sampel", true))
        .singleElement()
        .asString()
        .endsWith("talma.rehearsal.sample");
  }

  @Test
  void applicationDoesNotStartWithAMistypedSwitch() {
    assertThatThrownBy(() -> SpringApplication.run(Object.class, "--talma.rehersal.enabled=true"))
        .isInstanceOf(InvalidConfigurationPropertyValueException.class);
  }
}
