package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.talma.ActorType;
import dev.talma.Rejection;
import dev.talma.RequestFailedException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.webflux.autoconfigure.HttpHandlerAutoConfiguration;
import org.springframework.boot.webflux.autoconfigure.WebFluxAutoConfiguration;
import org.springframework.boot.webflux.autoconfigure.error.ErrorWebFluxAutoConfiguration;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class WebFluxTest {

  @RestController
  static class Home {
    private final ActorRefs<Device> devices;

    Home(ActorRefs<Device> devices) {
      this.devices = devices;
    }

    @GetMapping("/on")
    CompletableFuture<Integer> switchOn() {
      return devices.get("door").askAsync(new Device.SwitchOn());
    }

    @GetMapping("/late")
    CompletableFuture<Integer> late() {
      return devices.get("door").askAsync(new Device.Ignore(), Duration.ofMillis(20));
    }

    @GetMapping("/unknown")
    CompletableFuture<Integer> unknown() {
      var refusal = new ResponseStatusException(HttpStatus.NOT_FOUND);
      return devices.get("door").askAsync(new Device.Fail(refusal));
    }

    @GetMapping(path = "/news", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
    Flux<String> news() {
      return Flux.concat(Flux.just("open"), Flux.never());
    }
  }

  @Rejection
  static final class Unplugged extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  @RestControllerAdvice
  static class Advice {
    @ExceptionHandler
    ResponseEntity<String> unplugged(Unplugged rejection) {
      return ResponseEntity.status(409).build();
    }

    @ExceptionHandler
    ResponseEntity<String> other(Exception failure) {
      return ResponseEntity.status(500).body(failure.getClass().getSimpleName());
    }
  }

  @RestControllerAdvice
  static class AdviceForAsks {
    @ExceptionHandler
    ResponseEntity<String> failed(RequestFailedException failure) {
      return ResponseEntity.status(400).build();
    }
  }

  @RestController
  record Plugs(ActorRefs<Device> devices) {
    @GetMapping("/unplugged")
    CompletableFuture<Integer> future() {
      return devices.get("door").askAsync(new Device.Fail(new Unplugged()));
    }

    @GetMapping("/unplugged/mono")
    Mono<Integer> mono() {
      return Mono.fromFuture(this::future).map(it -> it + 1);
    }
  }

  @Test
  void rejectionReachesItsHandlerBesideAHandlerForAllExceptions() {
    application()
        .withBean(Plugs.class)
        .withBean(Advice.class)
        .withBean(
            RouterFunction.class,
            () ->
                RouterFunctions.route()
                    .GET(
                        "/routed",
                        _ -> Mono.error(new RequestFailedException("no", new Unplugged())))
                    .build())
        .run(context -> {
          WebTestClient client = WebTestClient.bindToApplicationContext(context).build();
          for (String path : List.of("/unplugged", "/unplugged/mono", "/routed")) {
            client.get().uri(path).exchange().expectStatus().isEqualTo(409);
          }
          client.get().uri("/on").exchange().expectBody(Integer.class).isEqualTo(1);
          client
              .get()
              .uri("/unknown")
              .exchange()
              .expectBody(String.class)
              .isEqualTo("RequestFailedException");
        });
  }

  @Test
  void rejectionWithoutAHandlerStillReachesTheHandlerForFailedAsks() {
    application()
        .withBean(Plugs.class)
        .withBean(AdviceForAsks.class)
        .run(context -> {
          WebTestClient client = WebTestClient.bindToApplicationContext(context).build();
          client.get().uri("/unplugged").exchange().expectStatus().isBadRequest();
        });
  }

  private static ReactiveWebApplicationContextRunner application() {
    return new ReactiveWebApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                TalmaAutoConfiguration.class,
                TalmaWebFluxAutoConfiguration.class,
                ErrorWebFluxAutoConfiguration.class,
                HttpHandlerAutoConfiguration.class,
                WebFluxAutoConfiguration.class))
        .withPropertyValues("talma.cluster.enabled=false")
        .withBean("device", ActorType.class, Device::type)
        .withBean(Home.class);
  }

  @Test
  void responsesFollowAsksAndStreamsEndWithApplication() {
    application()
        .run(context -> {
          WebTestClient client = WebTestClient.bindToApplicationContext(context).build();
          client.get().uri("/on").exchange().expectBody(Integer.class).isEqualTo(1);
          client.get().uri("/late").exchange().expectStatus().isEqualTo(504);
          client.get().uri("/unknown").exchange().expectStatus().isNotFound();

          CompletableFuture<String> news =
              client
                  .get()
                  .uri("/news")
                  .accept(MediaType.TEXT_EVENT_STREAM)
                  .exchange()
                  .returnResult(String.class)
                  .getResponseBody()
                  .doOnNext(_ -> context.stop())
                  .last()
                  .toFuture();
          assertThat(news).succeedsWithin(Duration.ofSeconds(30)).isEqualTo("open");
        });
  }
}
