package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.observation.Problem.Kind;
import dev.talma.observer.Observer;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/// The health check, the metrics and the page of an application show the same problems.
class OperationTest {

  @EnableAutoConfiguration(
      excludeName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
  static class Shop {
    private final MemoryStore store = new MemoryStore();

    @Bean
    SystemSettingsCustomizer store() {
      return settings -> settings.withStore(store);
    }

    @Bean
    ActorType<String> notes() {
      return ActorType.of(
              "note", String.class, () -> Actor.stateful(() -> "", (_, text, _) -> text))
          .withState(String.class)
          .durable();
    }
  }

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  TalmaAutoConfiguration.class, TalmaObserverAutoConfiguration.class))
          .withPropertyValues("talma.cluster.enabled=false");

  /// {@return the status and the body}
  private static String send(HttpRequest.Builder request) throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
      return response.statusCode() + " " + response.body();
    }
  }

  private static String health(ApplicationContext app, String group) throws Exception {
    String port = app.getEnvironment().getProperty("local.server.port");
    return send(
        HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + port + "/actuator/health" + group)));
  }

  private static String page(ApplicationContext app) throws Exception {
    return send(
        HttpRequest.newBuilder(app.getBean(ObserverLifecycle.class).address().resolve("ask"))
            .POST(HttpRequest.BodyPublishers.ofString("{\"type\":\"Pulse\"}")));
  }

  private static double metric(ApplicationContext app, Kind kind) {
    return app.getBean(MeterRegistry.class)
        .get("talma.problems")
        .tag("kind", kind.name())
        .gauge()
        .value();
  }

  @Test
  @Tag("long")
  void outageFailsHealthAndReadinessButNotLiveness() throws Exception {
    try (var app =
        SpringApplication.run(
            Shop.class,
            "--server.port=0",
            "--management.endpoint.health.probes.enabled=true",
            "--server.address=127.0.0.1",
            "--talma.observer.enabled=yes",
            "--management.endpoint.health.show-details=always")) {
      ActorSystem system = app.getBean(ActorSystem.class);
      MemoryStore store = app.getBean(Shop.class).store;
      assertThat(health(app, "")).startsWith("200").doesNotContain("problems");

      store.disconnect();
      Await.until("the outage is seen", () -> metric(app, Kind.STORE_DOWN) == 1);
      assertThat(health(app, "")).startsWith("503").contains("store_down", "disconnect()");
      assertThat(health(app, "/readiness")).startsWith("503");
      assertThat(health(app, "/liveness")).startsWith("200");
      assertThat(page(app)).contains("The store is down");

      store.reconnect();
      Await.until("the outage is over", () -> metric(app, Kind.STORE_DOWN) == 0);
      assertThat(health(app, "")).startsWith("200").doesNotContain("problems");

      system.problems().report(Kind.LAGGING_PROJECTION, "sales", "The projection sales lags");
      assertThat(health(app, "/talma")).startsWith("200").contains("DEGRADED", "sales lags");
      assertThat(health(app, "/readiness")).startsWith("200").contains("\"status\":\"UP\"");
      assertThat(metric(app, Kind.LAGGING_PROJECTION)).isEqualTo(1);
      Await.untilPasses(() -> assertThat(page(app)).contains("A projection lags"));
    }
  }

  @Test
  void pageIsOffByDefault() {
    runner.run(app -> assertThat(app).hasNotFailed().doesNotHaveBean("talmaObserver"));
  }

  @Test
  void refusalsNameTheProperty() {
    ApplicationContextRunner on = runner.withPropertyValues("talma.observer.enabled=true");
    assertRefused(on.withClassLoader(new FilteredClassLoader(Observer.class)), "talma-observer");
    assertRefused(on.withPropertyValues("talma.observer.host=0.0.0.0"), "talma.observer.host");
    assertRefused(on.withPropertyValues("talma.observer.port=70000"), "talma.observer.port");
    assertRefused(on.withPropertyValues("talma.observer.password=short"), "observer.password");
    assertRefused(runner.withPropertyValues("talma.observer.enabled=maybe"), "observer.enabled");
  }

  private static void assertRefused(ApplicationContextRunner wrong, String text) {
    wrong.run(app -> assertThat(app).getFailure().hasStackTraceContaining(text));
  }
}
