package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;
import org.springframework.web.servlet.mvc.method.annotation.ResponseEntityExceptionHandler;

/// A repeated request gets the response of the first one, if that came from one of Spring's exceptions.
class ErrorResponseTest {
  record Buy(String how) implements Request<Buy, Done> {}

  @RestController
  record Shop(ActorRefs<Buy> shops) {
    @GetMapping("/{how}")
    Done buy(@PathVariable("how") String how) {
      return shops.get("tea").askOnce(how, new Buy(how));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableWebMvc
  static class Mvc {}

  @RestControllerAdvice
  static class Problems extends ResponseEntityExceptionHandler {}

  private static ErrorResponseException soldOut(Object left) {
    var problem = ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, "sold out");
    problem.setType(URI.create("urn:sold-out"));
    problem.setTitle("No tea");
    problem.setProperty("left", left);
    var failure = new ErrorResponseException(HttpStatus.CONFLICT, problem, null);
    failure.getHeaders().set("Retry-After", "60");
    return failure;
  }

  private static int handle(int state, Buy buy, Context<Buy> ctx) {
    ctx.fail(
        buy,
        switch (buy.how) {
          case "problem" -> soldOut(Map.of("tea", List.of(7L)));
          case "unsendable" -> soldOut(new Object());
          default -> new ResponseStatusException(HttpStatusCode.valueOf(499), "gone");
        });
    return state;
  }

  /// {@return the status, a header and the body of a request and of its repetition}
  private static List<String> responses(MockMvc web, String how) throws Exception {
    List<String> all = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      MockHttpServletResponse it =
          web.perform(MockMvcRequestBuilders.get("/" + how)).andReturn().getResponse();
      all.add(
          "%d %s %s %s"
              .formatted(
                  it.getStatus(),
                  it.getHeader("Retry-After"),
                  it.getErrorMessage(),
                  it.getContentAsString()));
    }
    return all;
  }

  @Test
  void repetitionHasTheSameStatusHeadersAndBody() {
    new WebApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(TalmaAutoConfiguration.class, TalmaWebMvcAutoConfiguration.class))
        .withUserConfiguration(Mvc.class, Problems.class, Shop.class)
        .withPropertyValues("talma.cluster.enabled=false", "talma.store.in-memory=true")
        .withBean(
            "shops",
            ActorType.class,
            () ->
                ActorType.statefulFrom(
                        "shop", Buy.class, Integer.class, 0, ErrorResponseTest::handle)
                    .durable())
        .run(context -> {
          MockMvc web = MockMvcBuilders.webAppContextSetup(context).build();
          List<String> problem = responses(web, "problem");
          assertThat(problem).containsOnly(problem.getFirst());
          assertThat(problem.getFirst())
              .startsWith("409 60 ")
              .contains("urn:sold-out", "No tea", "sold out", "{\"tea\":[7]}");

          List<String> status = responses(web, "status");
          assertThat(status).containsOnly(status.getFirst());
          assertThat(status.getFirst()).startsWith("499 ").contains("gone");

          assertThat(responses(web, "unsendable")).allMatch(it -> it.startsWith("409 "));
        });
  }
}
