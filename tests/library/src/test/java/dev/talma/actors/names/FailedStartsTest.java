package dev.talma.actors.names;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.support.FirstSetupIsQuick;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

@ParameterizedClass
@ValueSource(strings = {"handler", "loop"})
@FirstSetupIsQuick
class FailedStartsTest {
  record Get() implements Request<Get, String> {}

  @Parameter String style;

  private final AtomicInteger starts = new AtomicInteger();
  private final AtomicBoolean exists = new AtomicBoolean();
  private final TestSystem system =
      TestSystem.create("shop", test -> test.withVirtualTime().toleratingCrashes());
  private final ActorType<Get> customers =
      ActorType.of("customer", Get.class, () -> customer().supervised(Restart.always()))
          .withIdleTimeout(Duration.ofSeconds(10));

  @AfterEach
  void close() {
    system.close();
  }

  private String load() {
    starts.incrementAndGet();
    if (!exists.get()) {
      throw new IllegalStateException("no such customer");
    }
    return "Ada";
  }

  private Actor<Get> customer() {
    if (style.equals("handler")) {
      return Actor.handler(() -> {
        load();
        return (get, ctx) -> ctx.reply(get, load());
      });
    }
    return (mailbox, ctx) -> {
      load();
      for (Get get : mailbox) {
        ctx.reply(get, load());
      }
    };
  }

  private boolean keepsRestarting() {
    system.advanceThrough(Duration.ofSeconds(40));
    int before = starts.get();
    system.advanceThrough(Duration.ofSeconds(30));
    return starts.get() > before;
  }

  @Test
  @Tag("N-13")
  void actorEndsAfterItsAsksAndTheirTimeoutNamesTheCrash() {
    var customer = system.actor(customers, "typo");
    var reply = customer.askAsync(new Get(), Duration.ofSeconds(5));

    assertFalse(keepsRestarting());
    String text = assertThrows(CompletionException.class, reply::join).getMessage();
    assertTrue(text.contains("no such customer"), text);
    exists.set(true);
    assertEquals("Ada", customer.ask(new Get()));
  }

  @Test
  @Tag("N-13")
  void openAskKeepsTheActorWhichStillEndsWhenItIsIdleLater() {
    var customer = system.actor(customers, "late");
    var _ = customer.askAsync(new Get(), Duration.ofSeconds(5));
    var reply = customer.askAsync(new Get(), Duration.ofHours(1));

    assertTrue(keepsRestarting());
    exists.set(true);
    system.advanceThrough(Duration.ofMinutes(1));
    assertEquals("Ada", reply.join());
    assertEquals(Optional.empty(), system.find(customer.path()));
  }

  @Test
  @Tag("N-13")
  void pollerThatNobodyAsksKeepsRestartingAndCanBeIdleLater() {
    var poller = system.actor(customers, "poller");

    assertTrue(keepsRestarting());
    exists.set(true);
    system.advanceThrough(Duration.ofMinutes(1));
    assertEquals(Optional.empty(), system.find(poller.path()));
  }

  @Test
  @Tag("N-13")
  void sentMessageKeepsTheActor() {
    var customer = system.actor(customers, "subscriber");
    var _ = customer.askAsync(new Get(), Duration.ofSeconds(5));
    customer.send(new Get());

    assertTrue(keepsRestarting());
  }

  @Test
  @Tag("N-13")
  void actorThatHasStartedOnceKeepsRestarting() {
    exists.set(true);
    var customer = system.actor(customers, "ada");
    system.settle();
    exists.set(false);
    customer.send(new Get());
    var _ = customer.askAsync(new Get(), Duration.ofSeconds(5));

    assertTrue(keepsRestarting());
  }
}
