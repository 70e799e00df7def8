package dev.talma.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.springframework.security.config.Customizer.withDefaults;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.durable.Retries;
import dev.talma.store.MemoryStore;
import dev.talma.support.Browsers;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import org.openqa.selenium.chrome.ChromeDriver;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.config.annotation.web.reactive.EnableWebFluxSecurity;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.core.userdetails.MapReactiveUserDetailsService;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.server.SecurityWebFilterChain;

/// The observer under a path of an application with Spring Security.
class GuardedObserverTest {
  private static final Duration SOON = Duration.ofSeconds(40);
  private static final String PULSE = "{\"type\":\"Pulse\"}";
  private static final String STOP = "{\"type\":\"Stop\",\"path\":\"/worker\",\"kill\":false}";
  private static final By RETRY = By.xpath("//button[.='Retry']");

  private static UserDetails[] users() {
    return Stream.of("operator", "viewer", "customer")
        .map(it ->
            User.withUsername(it)
                .password("{noop}secret")
                .roles("TALMA_" + it.toUpperCase(Locale.ROOT))
                .build())
        .toArray(UserDetails[]::new);
  }

  @EnableAutoConfiguration
  @EnableWebSecurity
  static class Mvc {
    @Bean
    SecurityFilterChain security(HttpSecurity http) throws Exception {
      return http.authorizeHttpRequests(
              it -> it.requestMatchers("/admin/**").authenticated().anyRequest().permitAll())
          .userDetailsService(new InMemoryUserDetailsManager(users()))
          .formLogin(withDefaults())
          .httpBasic(withDefaults())
          .build();
    }
  }

  @EnableAutoConfiguration
  @EnableWebFluxSecurity
  static class Flux {
    @Bean
    MapReactiveUserDetailsService accounts() {
      return new MapReactiveUserDetailsService(users());
    }

    @Bean
    SecurityWebFilterChain security(ServerHttpSecurity http) {
      return http.authorizeExchange(
              it -> it.pathMatchers("/admin/**").authenticated().anyExchange().permitAll())
          .formLogin(withDefaults())
          .httpBasic(withDefaults())
          .build();
    }
  }

  private static ConfigurableApplicationContext start(
      String stack, String path, boolean control, ActorType<?>... types) {
    SystemSettingsCustomizer store = s -> s.withStore(new MemoryStore()).withTypes(types);
    return new SpringApplicationBuilder(stack.equals("servlet") ? Mvc.class : Flux.class)
        .initializers(it -> it.getBeanFactory().registerSingleton("store", store))
        .properties(
            "spring.main.web-application-type=" + stack,
            "spring.application.name=Web shop",
            "server.address=127.0.0.1",
            "server.port=0",
            "server.shutdown=immediate",
            "server.servlet.context-path=/shop",
            "spring.webflux.base-path=/shop",
            "talma.cluster.enabled=false",
            "talma.store.enabled=false",
            "talma.observer.path=" + path,
            "talma.observer.control=" + control)
        .run();
  }

  private static String address(ConfigurableApplicationContext app) {
    return app.getEnvironment()
        .resolvePlaceholders("http://127.0.0.1:${local.server.port}/shop${talma.observer.path}");
  }

  /// A user with a session; anonymous if the name is empty.
  private record Caller(String page, String name, CookieManager cookies) {
    Caller(String page, String name) {
      this(page, name, new CookieManager());
    }

    HttpResponse<String> open() throws Exception {
      return send(HttpRequest.newBuilder(URI.create(page)));
    }

    String token() throws Exception {
      return open().body().replaceFirst("(?s).*name=\"csrf\" content=\"([^\"]*).*", "$1");
    }

    HttpResponse<String> ask(String question, String token, String site) throws Exception {
      return send(
          HttpRequest.newBuilder(URI.create(page + "ask"))
              .header("Content-Type", "application/x-www-form-urlencoded")
              .header("Sec-Fetch-Site", site)
              .POST(
                  HttpRequest.BodyPublishers.ofString(
                      token + "&question=" + URLEncoder.encode(question, UTF_8))));
    }

    HttpResponse<String> ask(String question) throws Exception {
      return ask(question, token(), "same-origin");
    }

    /// Sends the question without a form, as the page does if CSRF protection is off.
    HttpResponse<String> post(String question) throws Exception {
      return send(
          HttpRequest.newBuilder(URI.create(page + "ask"))
              .header("Content-Type", "application/json")
              .header("X-CSRF-TOKEN", token().substring("_csrf=".length()))
              .POST(HttpRequest.BodyPublishers.ofString(question)));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
      if (!name.isEmpty()) {
        request.header(
            "Authorization",
            "Basic " + Base64.getEncoder().encodeToString((name + ":secret").getBytes(UTF_8)));
      }
      try (var client = HttpClient.newBuilder().cookieHandler(cookies).build()) {
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"servlet", "reactive"})
  @Tag("long")
  void rightsAndTokenCountAlsoOnAPathThatPermitsAll(String stack) throws Exception {
    try (var app = start(stack, "/open/", true);
        var log = new LoggedErrors(Level.INFO)) {
      var _ =
          app.getBean(ActorSystem.class).spawn("worker", Actor.<String>handler(() -> (_, _) -> {}));
      assertThat(new Caller(address(app), "").open().body()).contains("needs a login");
      assertThat(new Caller(address(app), "customer").open().body()).contains("needs the role");
      var viewer = new Caller(address(app), "viewer");
      assertThat(viewer.ask(PULSE).body())
          .contains("\"control\":false", "\"application\":\"Web shop\"", "\"user\":\"viewer\"");
      assertEquals(403, viewer.ask(STOP).statusCode());
      var operator = new Caller(address(app), "operator");
      assertEquals(403, operator.ask(STOP, "_csrf=wrong", "same-origin").statusCode());
      assertEquals(403, operator.ask(STOP, operator.token(), "cross-site").statusCode());
      assertThat(log.messages()).noneMatch(it -> it.contains("has asked to"));
      String tooLong = PULSE + " ".repeat(65_537 - PULSE.length());
      assertEquals(413, operator.ask(tooLong).statusCode());
      assertEquals(413, operator.post(tooLong).statusCode());
      assertEquals(200, operator.post(tooLong.substring(0, 65_536)).statusCode());
      assertThat(operator.ask(STOP).body()).contains("Done");
      assertThat(log.messages())
          .anyMatch(
              it -> it.contains("(operator at the observer, from 127.0.0.1) has asked to stop"));
    }
  }

  @Test
  @Tag("long")
  void withoutControlAnOperatorOnlyLooks() throws Exception {
    try (var app = start("servlet", "/", false)) {
      var operator = new Caller(address(app), "operator");
      assertEquals(200, operator.ask(PULSE).statusCode());
      assertEquals(403, operator.ask(STOP).statusCode());
    }
  }

  @Test
  void startIsRefusedWithoutSpringSecurityOrWithWrongProperties() {
    var runner =
        new WebApplicationContextRunner()
            .withConfiguration(
                AutoConfigurations.of(
                    TalmaAutoConfiguration.class, TalmaObserverAutoConfiguration.class))
            .withPropertyValues("talma.cluster.enabled=false", "talma.observer.path=/talma");
    Map.of(
            "needs Spring Security",
                runner.withClassLoader(new FilteredClassLoader("org.springframework.security")),
            "has no own server", runner.withPropertyValues("talma.observer.port=8090"),
            "Write a path", runner.withPropertyValues("talma.observer.path=/talma/**"))
        .forEach((why, each) ->
            each.run(app -> assertThat(app).getFailure().hasStackTraceContaining(why)));
  }

  @ParameterizedTest
  @Tag("long")
  @Timeout(180)
  @ValueSource(strings = {"servlet", "reactive"})
  void operatorLogsInAndRetriesParkedWork(String stack) {
    var isDown = new AtomicBoolean(true);
    var isSent = new AtomicBoolean();
    Actor<String> mailer =
        Actor.handler(() ->
            (message, ctx) -> {
              if (message.equals("write")) {
                ctx.remind("send", Duration.ZERO, "send");
              } else if (isDown.get()) {
                throw new IllegalStateException("The mail server is down");
              } else {
                isSent.set(true);
              }
            });
    var mails =
        ActorType.of("mail", String.class, () -> mailer)
            .withState(String.class)
            .durable()
            .withRetries(new Retries(1, Backoff.standard()));
    ChromeDriver browser = Browsers.browser();
    try (var app = start(stack, "/admin/talma", true, mails);
        var log = new LoggedErrors(Level.INFO)) {
      ActorSystem system = app.getBean(ActorSystem.class);
      system.actor(mails, "welcome").send("write");
      Await.until("the mail is parked", SOON, () -> system.parkedWork().count() == 1);
      isDown.set(false);

      showParkedWork(browser, address(app), "viewer");
      assertEquals(List.of(), browser.findElements(RETRY));
      browser.manage().deleteAllCookies();
      awaitText(browser, "The login has ended");

      showParkedWork(browser, address(app), "operator");
      browser.findElement(RETRY).click();
      awaitText(browser, "Your reason");
      browser.findElement(By.cssSelector("dialog [type=submit]")).click();
      awaitText(browser, "Done: ");
      Await.until("the mail is sent", SOON, isSent::get);
      Await.untilPasses(
          SOON,
          () ->
              assertThat(log.messages()).anyMatch(it -> it.contains("(operator at the observer")));
    } finally {
      browser.quit();
    }
  }

  private static void showParkedWork(ChromeDriver browser, String page, String user) {
    browser.get("about:blank"); // ends the questions of the former page
    browser.get(page);
    assertThat(browser.getCurrentUrl()).contains("/login");
    browser.findElement(By.name("username")).sendKeys(user);
    browser.findElement(By.name("password")).sendKeys("secret\n");
    awaitText(browser, "Store");
    browser.executeScript("location.hash = '#store'");
    awaitText(browser, "Stored actors");
    awaitText(browser, "The mail server is down");
  }

  private static void awaitText(ChromeDriver browser, String text) {
    Await.untilPasses(
        SOON,
        () ->
            assertThat(assertDoesNotThrow(() -> Browsers.text(browser, "body")))
                .containsIgnoringCase(text));
  }
}
