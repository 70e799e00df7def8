package dev.talma.durable.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.AskTimeoutException;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.store.MemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that an id of `askOnce` has one outcome, whatever the handler does with its request.
class OneOutcomeTest {
  sealed interface Till {
    record Deposit(int cents) implements Till, Request<Till, Integer> {}

    /// Fails if the balance is too low.
    record Withdraw(int cents) implements Till, Request<Till, Integer> {}

    record Balance() implements Till, Request<Till, Integer> {}

    /// The test replies.
    record Later() implements Till, Request<Till, Integer> {}

    /// Forwarded to another till for each balance.
    record Route() implements Till, Request<Till, Integer> {}
  }

  private final MemoryStore store = new MemoryStore();
  private final BlockingQueue<ReplyTo<Integer>> deferred = new LinkedBlockingQueue<>();
  private ActorType<Till> type =
      ActorType.of("till", Till.class, this::till).withState(Integer.class).durable();
  private ActorSystem system = ActorSystem.create("shop", s -> s.withStore(store));

  private Actor<Till> till() {
    return Actor.<Till, Integer>stateful(
        () -> 0,
        (balance, message, ctx) -> {
          switch (message) {
            case Till.Deposit deposit -> {
              ctx.reply(deposit, balance + deposit.cents);
              return balance + deposit.cents;
            }
            case Till.Withdraw withdraw when withdraw.cents > balance ->
                ctx.fail(withdraw, new IllegalStateException("declined"));
            case Till.Withdraw withdraw -> {
              ctx.reply(withdraw, balance - withdraw.cents);
              return balance - withdraw.cents;
            }
            case Till.Balance read -> ctx.reply(read, balance);
            case Till.Later later -> deferred.add(ctx.deferReply(later));
            case Till.Route _ ->
                ctx.forward(
                    new Till.Deposit(balance + 1), ctx.system().actor(type, "for " + balance));
          }
          return balance;
        });
  }

  private ActorRef<Till> a() {
    return system.actor(type, "a");
  }

  private void restart() {
    system.close();
    system = ActorSystem.create("shop", s -> s.withStore(store));
  }

  @AfterEach
  void close() {
    system.close();
  }

  @Test
  @Tag("DU-17")
  void replyIsRepeatedAlthoughRequestChangedNothing() {
    assertEquals(0, a().askOnce("1", new Till.Balance()));
    a().ask(new Till.Deposit(5));
    assertEquals(0, a().askOnce("1", new Till.Balance()));
    restart();
    assertEquals(0, a().askOnce("1", new Till.Balance()));
  }

  @Test
  @Tag("DU-17")
  void failureIsRepeated() {
    assertThrows(RequestFailedException.class, () -> a().askOnce("1", new Till.Withdraw(5)));
    a().ask(new Till.Deposit(5));
    var again =
        assertThrows(RequestFailedException.class, () -> a().askOnce("1", new Till.Withdraw(5)));
    assertEquals(
        "declined", assertInstanceOf(IllegalStateException.class, again.getCause()).getMessage());
    assertEquals(5, a().ask(new Till.Balance()));
  }

  @Test
  @Tag("DU-17")
  void deferredReplyIsRepeatedAfterReadAndTimeout() throws Exception {
    a().ask(new Till.Balance());
    assertThrows(
        AskTimeoutException.class, () -> a().askOnce("1", new Till.Later(), Duration.ofSeconds(1)));
    ReplyTo<Integer> reply = deferred.take();
    a().ask(new Till.Balance());
    assertThrows(
        AskException.class, () -> a().askOnce("1", new Till.Later(), Duration.ofMillis(100)));
    assertTrue(reply.isOpen());
    reply.reply(7);
    assertEquals(7, a().askOnce("1", new Till.Later()));
    assertEquals(List.of(), List.copyOf(deferred));
  }

  @Test
  @Tag("DU-17")
  void deferredRequestWithoutEffectsIsHandledAgainAfterStop() throws Exception {
    var asked =
        CompletableFuture.supplyAsync(
            () -> a().askOnce("1", new Till.Later(), Duration.ofSeconds(50)));
    ReplyTo<Integer> _ = deferred.take();
    a().stop();
    deferred.take().reply(7);
    assertEquals(7, asked.join());
  }

  @Test
  @Tag("DU-17")
  void forwardedRequestIsNotRoutedAgain() {
    assertEquals(1, a().askOnce("1", new Till.Route()));
    a().ask(new Till.Deposit(5));
    restart();
    assertEquals(1, a().askOnce("1", new Till.Route()));
  }

  @Test
  @Tag("DU-17")
  void idWithRequestOfAnotherClassIsRefused() {
    a().askOnce("1", new Till.Deposit(5));
    var refused =
        assertThrows(RequestFailedException.class, () -> a().askOnce("1", new Till.Withdraw(5)));
    assertTrue(refused.getMessage().contains("it was a Deposit"), refused::getMessage);
    assertEquals(5, a().askOnce("1", new Till.Deposit(5)));
  }

  @Test
  @Tag("DU-17")
  void typeCanCompareFieldsOfRequests() {
    type = type.withRequestComparison();
    a().askOnce("1", new Till.Deposit(5));
    restart();
    assertEquals(5, a().askOnce("1", new Till.Deposit(5)));
    var refused =
        assertThrows(RequestFailedException.class, () -> a().askOnce("1", new Till.Deposit(6)));
    assertTrue(refused.getMessage().contains("other values"), refused::getMessage);
  }
}
