package dev.talma.durable.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.NoProcessException;
import dev.talma.NotAnsweredException;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.TargetStoppedException;
import dev.talma.durable.AtDesk;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// The target of a forwarded `askOnce` does not answer, and the caller repeats its request.
@ParameterizedClass
@EnumSource(names = {"HANDLER", "HANDLER_IN_CLUSTER"})
class ForwardedOnceTest extends AtDesk {
  record Pay(int cents) implements Request<Pay, Integer> {}

  private final AtomicInteger routed = new AtomicInteger();
  private final AtomicInteger taken = new AtomicInteger();
  private volatile boolean cannotStart;
  private volatile boolean crashes;
  private ActorType<Pay> front;

  private Actor<Pay> account() {
    if (cannotStart) {
      throw new IllegalStateException("no start");
    }
    return Actor.<Pay, Integer>stateful(
        () -> 0,
        (balance, pay, ctx) -> {
          taken.incrementAndGet();
          if (crashes) {
            throw new IllegalStateException("on purpose");
          }
          ctx.reply(pay, balance + pay.cents);
          return balance + pay.cents;
        });
  }

  private void openShop(boolean frontChanges, boolean isDurable) {
    var plain = ActorType.of("account", Pay.class, this::account).withState(Integer.class);
    var accounts = isDurable ? plain.durable() : plain;
    Actor<Pay> router =
        Actor.<Pay, Integer>stateful(
            () -> 0,
            (count, pay, ctx) -> {
              routed.incrementAndGet();
              ctx.forward(new Pay(2 * pay.cents), ctx.system().actor(accounts, "ä \"" + count));
              return frontChanges ? count + 1 : count;
            });
    front =
        ActorType.of("front", Pay.class, () -> router)
            .withState(Integer.class)
            .durable()
            .withRequestComparison();
    desk.addType(accounts);
    desk.addType(front);
  }

  private int pay(int cents, Duration timeout) {
    return desk.system().actor(front, "1").askOnce("id", new Pay(cents), timeout);
  }

  private int pay(int cents) {
    return pay(cents, Duration.ofSeconds(20));
  }

  @ParameterizedTest
  @Tag("DU-17")
  @CsvSource({"false,true,3", "true,true,1", "true,false,1"})
  void failedStartIsNoOutcome(boolean frontChanges, boolean isDurable, int routings) {
    openShop(frontChanges, isDurable);
    cannotStart = true;
    assertThrows(NoProcessException.class, () -> pay(5));
    assertThrows(NoProcessException.class, () -> pay(5));
    cannotStart = false;
    desk.restart();
    assertEquals(10, pay(5));
    assertEquals(10, pay(5));
    assertEquals(List.of(routings, 1), List.of(routed.get(), taken.get()));
  }

  @Test
  @Tag("DU-17")
  void durableTargetThatHasCrashedGetsTheRequestAgain() {
    openShop(true, true);
    crashes = true;
    assertThrows(TargetStoppedException.class, () -> pay(5));
    crashes = false;
    assertThrows(RequestFailedException.class, () -> pay(6));
    assertEquals(10, pay(5));
    assertEquals(1, routed.get());
  }

  @Test
  @Tag("DU-17")
  void targetInMemoryNeverTakesTheRequestTwice() {
    openShop(true, false);
    cannotStart = true;
    assertThrows(NoProcessException.class, () -> pay(5));
    cannotStart = false;
    crashes = true;
    assertThrows(TargetStoppedException.class, () -> pay(5));
    crashes = false;
    assertThrows(NotAnsweredException.class, () -> pay(5, Duration.ofMillis(1)));
    assertEquals(1, taken.get());
  }
}
