package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.springframework.http.HttpStatus;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.server.ResponseStatusException;

class ReusedIdTest {
  record Pay(int amount) implements Request<Pay, Done> {}

  private static RuntimeException refusal() {
    var type =
        ActorType.of(
                "till",
                Pay.class,
                () ->
                    Actor.stateful(
                        () -> 0,
                        (Integer sum, Pay pay, Context<Pay> ctx) -> {
                          ctx.reply(pay);
                          return sum + pay.amount;
                        }))
            .withState(Integer.class)
            .durable();
    try (var system =
        ActorSystem.create(
            "test", s -> s.withStore(new MemoryStore()).withAskTimeout(Duration.ofSeconds(30)))) {
      system.actor(type, "1").askOnce("id", new Pay(5));
      return assertThrows(
          RequestFailedException.class, () -> system.actor(type, "1").askOnce("id", new Pay(6)));
    }
  }

  @Test
  void statusIs422InMvcAndWebFlux() {
    RuntimeException local = refusal();
    for (Exception each : List.of(local, new CompletionException(local))) {
      assertStatusIs422(each);
    }
  }

  @Test
  void workflowWithAnotherInputGives422() {
    var type = WorkflowType.resilient("order", String.class, String.class, (input, _) -> input);
    try (var system =
        ActorSystem.create(
            "test", s -> s.withStore(new MemoryStore()).withAskTimeout(Duration.ofSeconds(30)))) {
      var order = type.on(system, "1").start("tea");
      var refusal = assertThrows(IllegalStateException.class, () -> order.start("milk"));
      assertStatusIs422(refusal);
      assertStatusIs422(new CompletionException(refusal));
    }
    var other = new IllegalStateException();
    assertThat(FailedAsks.withStatus(other)).isSameAs(other);
  }

  @ResponseStatus(HttpStatus.CONFLICT)
  static final class NoFunds extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  @Test
  void repeatedFailureKeepsItsStatus() {
    assertStatus(409, repeated(new NoFunds()));
    assertStatus(409, repeated(new IllegalStateException("404 cents", new NoFunds())));
    // A subclass outside of the application gets a stand-in, also after the starter has run.
    assertStatus(402, repeated(new ResponseStatusException(HttpStatus.PAYMENT_REQUIRED, "no") {}));
    RuntimeException plain = repeated(new IllegalStateException("404 cents"));
    assertThat(FailedAsks.withStatus(plain)).isSameAs(plain);
  }

  private static RuntimeException repeated(RuntimeException cause) {
    Actor.Step<Pay, Integer> step =
        (sum, pay, ctx) -> {
          ctx.fail(pay, cause);
          return sum;
        };
    var type = ActorType.statefulFrom("till", Pay.class, Integer.class, 0, step).durable();
    try (var system =
        ActorSystem.create(
            "test", s -> s.withStore(new MemoryStore()).withAskTimeout(Duration.ofSeconds(30)))) {
      Executable pay = () -> system.actor(type, "1").askOnce("id", new Pay(5));
      assertThat(assertThrows(RequestFailedException.class, pay)).cause().isSameAs(cause);
      return assertThrows(RequestFailedException.class, pay);
    }
  }

  private static void assertStatusIs422(Exception failure) {
    assertStatus(422, failure);
  }

  private static void assertStatus(int status, Exception failure) {
    var response = new MockHttpServletResponse();
    new AskExceptionResolver()
        .resolveException(new MockHttpServletRequest(), response, null, failure);
    assertEquals(status, response.getStatus());
    var reactive =
        new TalmaWebFluxAutoConfiguration().talmaExceptionHandler().handle(null, failure);
    assertEquals(
        status,
        assertThrows(ResponseStatusException.class, reactive::block).getStatusCode().value());
  }

  @Test
  void otherIllegalArgumentOfActorKeepsItsStatus() {
    var failure = new RequestFailedException("failed", new IllegalArgumentException());
    assertThat(FailedAsks.withStatus(failure)).isSameAs(failure);
  }
}
