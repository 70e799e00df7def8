package dev.talma.durable.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.durable.Account;
import dev.talma.durable.Account.Balance;
import dev.talma.durable.Account.Deposit;
import dev.talma.durable.Account.Transfer;
import dev.talma.durable.ActorId;
import dev.talma.durable.MarkedStores;
import dev.talma.durable.overload.ClockDriver;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests durable actors with unfinished work: after a restart of the process, they continue before
/// they get a new message.
class WorkAfterRestartTest {
  private static final ActorId RECEIVER = new ActorId(Account.STATEFUL.name(), "b");

  private final MemoryStore store = MarkedStores.knowing("loop", "stateful");
  private final VirtualTime time = new VirtualTime();
  private ActorSystem system;

  private void start(ActorType<?>... types) {
    system =
        ActorSystem.create(
            "bank", settings -> settings.withStore(store).withTimeSource(time).withTypes(types));
  }

  /// Closes the system before the receiver of a message has stored its new state.
  @BeforeEach
  void leaveMessageInStore() {
    start();
    ActorRef<Account> sender = system.actor(Account.LOOP, "a");
    ActorRef<Account> receiver = system.actor(Account.STATEFUL, "b");
    sender.ask(new Deposit(10));
    receiver.ask(new Balance());
    store.rejectNext(RECEIVER);
    sender.ask(new Transfer(3, receiver));
    Await.until("the sender waits to send again", () -> time.pending() > 0);
    system.close();
  }

  @AfterEach
  void close() {
    system.close();
  }

  private void awaitDelivery() {
    new ClockDriver(time)
        .jumpUntil(
            Duration.ofSeconds(10), () -> assertEquals(Optional.of("3"), store.state(RECEIVER)));
  }

  @Test
  @Tag("DU-19")
  void messageIsSentAgainIfSettingsNameBothTypes() {
    start(Account.LOOP, Account.STATEFUL);
    awaitDelivery();
  }

  @Test
  @Tag("DU-19")
  void messageIsSentAgainOnceTypeOfReceiverIsKnown() {
    start(Account.LOOP);
    system.actor(Account.LOOP, "a").ask(new Balance()); // the sender has loaded its message
    system.actor(Account.STATEFUL, "c").ask(new Balance());
    awaitDelivery();
  }
}
