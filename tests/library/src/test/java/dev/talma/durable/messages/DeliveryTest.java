package dev.talma.durable.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.NodeLostException;
import dev.talma.durable.Account;
import dev.talma.durable.Account.Balance;
import dev.talma.durable.Account.Deposit;
import dev.talma.durable.Account.DepositAndAsk;
import dev.talma.durable.Account.Transfer;
import dev.talma.durable.ActorId;
import dev.talma.durable.MarkedStores;
import dev.talma.durable.overload.ClockDriver;
import dev.talma.store.MemoryStore;
import dev.talma.support.FirstSetupIsQuick;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests that no message between durable actors is lost or handled twice.
@ParameterizedClass
@MethodSource("dev.talma.durable.DurableActorsTest#types")
@FirstSetupIsQuick
class DeliveryTest {
  private final MemoryStore store = MarkedStores.knowing("loop", "stateful");
  private final VirtualTime time = new VirtualTime();
  private ActorSystem system;

  @Parameter ActorType<Account> type;

  @BeforeEach
  void start() {
    system = ActorSystem.create("bank", settings -> settings.withStore(store).withTimeSource(time));
  }

  @AfterEach
  void close() {
    store.reconnect();
    system.close();
  }

  private ActorRef<Account> account(String name) {
    return system.actor(type, name);
  }

  private void awaitStored(String name, int balance) {
    Await.untilPasses(() ->
        assertEquals(
            Optional.of(String.valueOf(balance)), store.state(new ActorId(type.name(), name))));
  }

  private int unconfirmed(String name) {
    return store.read(new ActorId(type.name(), name)).orElseThrow().outbox().size();
  }

  @Test
  @Tag("DU-11")
  void messageIsHandledOnceAndThenForgotten() {
    account("a").ask(new Deposit(10));
    assertEquals(7, account("a").ask(new Transfer(3, account("b"))));
    awaitStored("b", 3);
    system.close();
    assertEquals(0, unconfirmed("a"));
    start();
    assertEquals(7, account("a").ask(new Balance()));
    assertEquals(3, account("b").ask(new Balance()));
  }

  @Test
  @Tag("DU-11")
  void messageThatWasLostWithTheProcessIsSentAgain() {
    account("a").ask(new Deposit(10));
    account("b").ask(new Balance());
    store.rejectNext(new ActorId(type.name(), "b")); // the store refuses the next change of b
    account("a").ask(new Transfer(3, account("b")));
    Await.until("the sender waits to send again", () -> time.pending() > 0);
    system.close();
    start();
    account("a").ask(new Balance());
    time.advance(Duration.ofSeconds(1)); // the pause after a failed attempt
    awaitStored("b", 3);
    system.close();
    assertEquals(0, unconfirmed("a"));
    start();
    assertEquals(3, account("b").ask(new Balance()));
  }

  /// Another process has loaded the sending actor, and has sent the message of this actor again. In
  /// the other process, the receiver has handled the second copy of the message. The first copy of
  /// the message still waits in a mailbox of this process.
  @Test
  @Tag("DU-11")
  void lateFirstCopyOfRepeatedMessageIsNotHandled() {
    MemoryStore slow = MarkedStores.knowing("loop", "stateful");
    slow.hold();
    try (ActorSystem elsewhere =
        ActorSystem.create("elsewhere", s -> s.withStore(slow).withTimeSource(time))) {
      account("a").ask(new Deposit(10));
      ActorRef<Account> receiver = account("b");
      CompletableFuture<Integer> busy =
          receiver.askAsync(new DepositAndAsk(0, elsewhere.actor(type, "c")));
      Await.until("the receiver waits for its answer", () -> slow.waiting() > 0);
      account("a").ask(new Transfer(3, receiver));
      // An open system could take the receiver back during the last ask.
      try (ActorSystem next =
          ActorSystem.create("next", s -> s.withStore(store).withTimeSource(time))) {
        assertEquals(7, next.actor(type, "a").ask(new Balance()));
        awaitStored("b", 3);
        Await.until("the message is confirmed", () -> unconfirmed("a") == 0);
      }
      receiver.stop(); // the next actor of the name gets the messages in its mailbox
      slow.release();
      elsewhere.actor(type, "c").ask(new Balance()); // now the receiver has its answer, and ends
      assertThrows(CompletionException.class, busy::join);
      try {
        assertEquals(3, account("b").ask(new Balance()));
      } catch (NodeLostException _) { // the store has refused the late copy, and the read behind it
        assertEquals(3, account("b").ask(new Balance()));
      }
    }
  }

  @Test
  @Tag("DU-11")
  void messageIsSentAgainWhileItsReceiverFails() {
    account("a").ask(new Deposit(10));
    account("b").ask(new Balance());
    store.rejectNext(new ActorId(type.name(), "b"));
    account("a").ask(new Transfer(3, account("b")));
    new ClockDriver(time)
        .jumpUntil(
            Duration.ofSeconds(1),
            () -> assertEquals(Optional.of("3"), store.state(new ActorId(type.name(), "b"))));
    assertEquals(3, account("b").askAsync(new Balance()).join());
  }
}
