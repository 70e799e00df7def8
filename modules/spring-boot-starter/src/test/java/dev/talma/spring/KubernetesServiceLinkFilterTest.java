package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import dev.talma.support.LoggedErrors;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

class KubernetesServiceLinkFilterTest {
  /// {@return the variables that Kubernetes gives each pod for a service}
  private static Map<String, Object> linksOf(String service) {
    Map<String, Object> variables = new HashMap<>();
    Map.of(
            "_SERVICE_HOST", "127.0.0.1",
            "_SERVICE_PORT", "80",
            "_SERVICE_PORT_HTTP", "80",
            "_PORT", "tcp://127.0.0.1:80",
            "_PORT_80_TCP", "tcp://127.0.0.1:80",
            "_PORT_80_TCP_PROTO", "tcp",
            "_PORT_80_TCP_PORT", "80",
            "_PORT_80_TCP_ADDR", "127.0.0.1")
        .forEach((end, value) -> variables.put(service + end, value));
    return variables;
  }

  private static void start(Map<String, Object> variables, Consumer<Environment> check) {
    start(new SpringApplication(Object.class), variables, check);
  }

  private static void start(
      SpringApplication application, Map<String, Object> variables, Consumer<Environment> check) {
    String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
    var environment = new StandardEnvironment();
    environment
        .getPropertySources()
        .replace(name, new SystemEnvironmentPropertySource(name, variables));
    application.setEnvironment(environment);
    application.setWebApplicationType(WebApplicationType.NONE);
    application.setBannerMode(Banner.Mode.OFF);
    application.setDefaultProperties(
        Map.of("talma.observer.port", "8081", "talma.cluster.seeds", "127.0.0.1:8001"));
    try (var context = application.run()) {
      check.accept(context.getEnvironment());
    }
  }

  private static int port(Environment environment) {
    return Binder.get(environment).bindOrCreate("talma.observer", ObserverProperties.class).port();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "TALMA",
        "TALMA_OBSERVER",
        "TALMA_OBSERVER_PORT",
        "TALMA_CLUSTER",
        "TALMA_CLUSTER_SEEDS",
        "TALMA_CLUSTER_ROLES",
        "TALMA_REHEARSAL_IGNORED"
      })
  void variablesOfAServiceSetNoProperty(String service) {
    try (var log = new LoggedErrors(Level.WARN)) {
      start(
          linksOf(service),
          environment -> {
            Binder binder = Binder.get(environment);
            assertThat(port(environment)).isEqualTo(8081);
            assertThat(binder.bind("talma.cluster.seeds", String[].class).get())
                .containsExactly("127.0.0.1:8001");
            assertThat(binder.bind("talma.cluster.roles", String[].class).isBound()).isFalse();
            assertThat(binder.bind("talma.rehearsal.ignored", String[].class).isBound()).isFalse();
          });
      assertThat(log.all("no property")).isEmpty();
    }
  }

  @Test
  void placeholdersStillReadTheVariables() {
    start(
        linksOf("TALMA_DB"),
        environment ->
            assertThat(
                    environment.resolveRequiredPlaceholders(
                        "${TALMA_DB_SERVICE_HOST} ${talma.db.service.port} ${TALMA_DB_PORT}"))
                .isEqualTo("127.0.0.1 80 tcp://127.0.0.1:80"));
  }

  @Test
  void applicationWithAPrefixBindsOnlyTheVariablesWithThatPrefix() {
    Map<String, Object> variables = linksOf("TALMA_OBSERVER");
    variables.putAll(linksOf("TALMA_DB"));
    variables.put("SHOP_TALMA_DB_SERVICE_HOST", "own");
    var application = new SpringApplication(Object.class);
    application.setEnvironmentPrefix("shop");
    start(
        application,
        variables,
        environment -> {
          assertThat(port(environment)).isEqualTo(8081);
          assertThat(Binder.get(environment).bind("talma.db.service.host", String.class).get())
              .isEqualTo("own");
        });
  }

  @Test
  void portThatThePodSetsItselfStillCounts() {
    Map<String, Object> variables = linksOf("TALMA_OBSERVER");
    variables.put("TALMA_OBSERVER_PORT", "9000");
    start(variables, environment -> assertThat(port(environment)).isEqualTo(9000));
    variables.put("TALMA_OBSERVER_PORT", "90oo");
    assertThatThrownBy(() -> start(variables, KubernetesServiceLinkFilterTest::port))
        .isInstanceOf(BindException.class);
  }
}
