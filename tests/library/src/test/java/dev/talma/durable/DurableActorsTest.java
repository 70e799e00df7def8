package dev.talma.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.AskTimeoutException;
import dev.talma.TargetStoppedException;
import dev.talma.durable.Account.Balance;
import dev.talma.durable.Account.Deposit;
import dev.talma.durable.Account.DepositAndAsk;
import dev.talma.durable.Account.DepositAndCrash;
import dev.talma.durable.Account.DepositAndTell;
import dev.talma.durable.Account.Pay;
import dev.talma.store.MemoryStore;
import dev.talma.support.FirstSetupIsQuick;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests the promises of durable actors, with a store that the test can make slow or unreachable.
@ParameterizedClass
@MethodSource("types")
@FirstSetupIsQuick
class DurableActorsTest {
  private final MemoryStore store = new MemoryStore();
  private ActorSystem system;

  @Parameter ActorType<Account> type;

  static Stream<ActorType<Account>> types() {
    return Stream.of(Account.LOOP, Account.STATEFUL);
  }

  @BeforeEach
  void start() {
    system = ActorSystem.create("bank", settings -> settings.withStore(store));
  }

  @AfterEach
  void close() {
    store.reconnect();
    store.release();
    system.close();
  }

  private ActorRef<Account> account() {
    return system.actor(type, "a");
  }

  private ActorId id() {
    return new ActorId(type.name(), "a");
  }

  private ActorRef<String> listener(Queue<String> heard) {
    return system.spawn(
        dev.talma.Actor.of(
            String.class,
            (mailbox, ctx) -> {
              for (String text : mailbox) {
                heard.add(text);
              }
            }));
  }

  @Test
  @Tag("DU-8")
  @Tag("C-46")
  void formerOwnerCannotReplyToRead() {
    account().ask(new Deposit(5));
    store.takeOver(id());
    assertThrows(AskException.class, () -> account().ask(new Balance()));
    assertEquals(5, account().ask(new Balance()));
  }

  @Test
  @Tag("DU-8")
  @Tag("C-46")
  void messagesAndAsksOfFormerOwnerDoNotLeave() {
    ActorRef<Account> other = system.actor(type, "b");
    Queue<String> heard = new ConcurrentLinkedQueue<>();
    account().ask(new Deposit(5));
    store.takeOver(id());
    assertThrows(AskException.class, () -> account().ask(new Pay(3, other)));
    assertEquals(5, account().ask(new Balance()));
    store.takeOver(id());
    account().send(new DepositAndTell(3, listener(heard)));
    Await.untilPasses(() -> assertEquals(5, balanceOfNewOwner()));
    assertEquals(0, other.ask(new Balance()));
    assertEquals(List.of(), List.copyOf(heard));
  }

  /// {@return the balance; -1 if the former owner has got the request, and has ended}
  private int balanceOfNewOwner() {
    try {
      return account().ask(new Balance());
    } catch (AskException e) {
      return -1;
    }
  }

  @Test
  @Tag("DU-1")
  void stateSurvivesEndOfSystem() {
    assertEquals(5, account().ask(new Deposit(5)));
    system.close();
    start();
    assertEquals(7, account().ask(new Deposit(2)));
    assertEquals(Optional.of("7"), store.state(id()));
  }

  @Test
  @Tag("DU-1")
  void stateSurvivesEndOfActor() {
    account().ask(new Deposit(5));
    account().stop();
    assertEquals(5, account().ask(new Balance()));
  }

  @Test
  @Tag("DU-2")
  void replyLeavesOnlyOnceChangeIsStored() {
    account().ask(new Balance()); // the state is loaded
    store.hold();
    CompletableFuture<Integer> reply = account().askAsync(new Deposit(5));
    Await.until("a call waits", () -> store.waiting() == 1);
    assertFalse(reply.isDone());
    store.release();
    assertEquals(5, reply.join());
  }

  @Test
  @Tag("DU-2")
  void replyToReadWaitsForEarlierChange() {
    account().ask(new Balance());
    store.hold();
    CompletableFuture<Integer> write = account().askAsync(new Deposit(5));
    CompletableFuture<Integer> read = account().askAsync(new Balance());
    Await.until("a call waits", () -> store.waiting() == 1);
    assertFalse(read.isDone(), "the reply tells of a change that is not stored");
    store.release();
    assertEquals(5, read.join());
    assertEquals(5, write.join());
  }

  @Test
  @Tag("DU-4")
  void manyMessagesShareOneCommit() {
    account().ask(new Balance());
    store.hold();
    List<CompletableFuture<Integer>> replies =
        IntStream.range(0, 500).mapToObj(_ -> account().askAsync(new Deposit(1))).toList();
    Await.until("a call waits", () -> store.waiting() == 1);
    Await.until("the actor has taken all messages", () -> account().waiting() == 0);
    store.release();
    replies.forEach(CompletableFuture::join);
    assertEquals(500, account().ask(new Balance()));
    assertTrue(store.commits() < 20, () -> store.commits() + " commits");
  }

  @Test
  @Tag("DU-3")
  void crashedMessageChangesNothingAndItsOutputIsDropped() {
    Queue<String> heard = new ConcurrentLinkedQueue<>();
    ActorRef<String> listener = listener(heard);
    account().ask(new Deposit(5));
    assertThrows(
        TargetStoppedException.class, () -> account().ask(new DepositAndCrash(9, listener)));
    assertEquals(5, account().ask(new Balance()));
    account().send(new DepositAndTell(1, listener));
    Await.until("a message", () -> !heard.isEmpty());
    assertEquals(List.of("balance 6"), List.copyOf(heard));
  }

  @Test
  @Tag("DU-2")
  void blockingAskLeavesOnlyOnceChangeIsStored() {
    ActorRef<Account> other = system.actor(type, "b");
    other.ask(new Deposit(3));
    assertEquals(3, account().ask(new DepositAndAsk(5, other)));
    assertEquals(5, account().ask(new Balance()));
  }

  @Test
  @Tag("DU-5")
  void changeWhoseAnswerIsLostIsAppliedOnce() {
    account().ask(new Deposit(5));
    store.loseNextAnswer();
    assertEquals(7, account().ask(new Deposit(2)));
    assertEquals(Optional.of("7"), store.state(id()));
  }

  @Test
  @Tag("DU-6")
  void askFailsInTimeWhileStoreIsDownAndActorGoesOnLater() {
    account().ask(new Deposit(5));
    store.disconnect();
    var failure =
        assertThrows(
            AskTimeoutException.class, () -> account().ask(new Deposit(2), Duration.ofMillis(100)));
    assertTrue(failure.getMessage().contains("store"), failure::getMessage);
    store.reconnect();
    assertEquals(7, account().ask(new Balance()));
  }

  @Test
  @Tag("DU-8")
  @Tag("C-46")
  void formerOwnerCannotChangeStateOrReply() {
    account().ask(new Deposit(5));
    store.takeOver(id());
    assertThrows(AskException.class, () -> account().ask(new Deposit(2)));
    assertEquals(5, account().ask(new Balance()), "the next actor loads the state");
    assertEquals(6, account().ask(new Deposit(1)));
  }

  @Test
  @Tag("DU-7")
  void refusedChangeFailsItsAskAndStateStays() {
    account().ask(new Deposit(5));
    store.rejectNext(id());
    assertThrows(TargetStoppedException.class, () -> account().ask(new Deposit(2)));
    assertEquals(5, account().ask(new Balance()));
  }

  @Test
  @Tag("DU-1")
  void closeStoresChangesOfHandledMessages() {
    for (int i = 0; i < 100; i++) {
      account().send(new Deposit(1));
    }
    account().ask(new Balance());
    system.close();
    assertEquals(Optional.of("100"), store.state(id()));
    start();
  }

  @Test
  @Tag("DU-9")
  void systemWithoutStoreRefusesDurableType() {
    try (ActorSystem plain = ActorSystem.create("plain")) {
      var failure = assertThrows(IllegalStateException.class, () -> plain.actor(type, "a"));
      assertTrue(failure.getMessage().contains("withStore"), failure::getMessage);
    }
  }
}
