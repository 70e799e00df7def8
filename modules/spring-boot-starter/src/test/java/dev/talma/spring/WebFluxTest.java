package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.talma.ActorType;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.webflux.autoconfigure.HttpHandlerAutoConfiguration;
import org.springframework.boot.webflux.autoconfigure.WebFluxAutoConfiguration;
import org.springframework.boot.webflux.autoconfigure.error.ErrorWebFluxAutoConfiguration;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Flux;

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

  @Test
  void responsesFollowAsksAndStreamsEndWithApplication() {
    new ReactiveWebApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                TalmaAutoConfiguration.class,
                TalmaWebFluxAutoConfiguration.class,
                ErrorWebFluxAutoConfiguration.class,
                HttpHandlerAutoConfiguration.class,
                WebFluxAutoConfiguration.class))
        .withPropertyValues("talma.cluster.enabled=false")
        .withBean("device", ActorType.class, Device::type)
        .withBean(Home.class)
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
