package dev.talma.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Restart;
import dev.talma.durable.Account.Balance;
import dev.talma.durable.Account.Close;
import dev.talma.durable.Account.Deposit;
import dev.talma.store.MemoryStore;
import dev.talma.support.FirstSetupIsQuick;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests states that an actor deletes, and states that expire.
@ParameterizedClass
@MethodSource("dev.talma.durable.DurableActorsTest#types")
@FirstSetupIsQuick
class StateEndTest {
  private static final Duration MONTH = Duration.ofDays(30);

  private final MemoryStore store = MarkedStores.knowing("restarts", "loop", "stateful");
  private final VirtualTime time = new VirtualTime();
  private ActorSystem system;

  @Parameter ActorType<Account> type;

  @BeforeEach
  void start() {
    system = ActorSystem.create("bank", settings -> settings.withStore(store).withTimeSource(time));
  }

  @AfterEach
  void close() {
    system.close();
  }

  private void restart() {
    system.close();
    start();
  }

  private ActorRef<Account> account(ActorType<Account> ofType) {
    return system.actor(ofType, "a");
  }

  private Optional<String> stored() {
    return store.state(new ActorId(type.name(), "a"));
  }

  @Test
  @Tag("DU-18")
  void actorDeletesItsState() {
    account(type).ask(new Deposit(5));
    assertEquals(5, account(type).ask(new Close()));
    assertEquals(Optional.empty(), stored());
    assertEquals(0, account(type).ask(new Balance()));
    restart();
    assertEquals(0, account(type).ask(new Balance()));
  }

  @Test
  @Tag("DU-18")
  void actorCanSaveNewStateAfterItHasDeletedTheFormerOne() {
    account(type).ask(new Deposit(5));
    account(type).ask(new Close());
    account(type).ask(new Deposit(2));
    restart();
    assertEquals(2, account(type).ask(new Balance()));
  }

  @Test
  @Tag("DU-18")
  void restartedHandlerDoesNotFindItsDeletedState() {
    Actor<Account> keepsItsBalance =
        Actor.<Account, Integer>stateful(
            () -> 0,
            (balance, message, ctx) ->
                switch (message) {
                  case Deposit deposit -> balance + deposit.amount();
                  case Close _ -> {
                    ctx.deleteState();
                    yield balance;
                  }
                  case Balance get -> {
                    ctx.reply(get, balance);
                    yield balance;
                  }
                  default -> throw new IllegalStateException("a crash");
                });
    ActorRef<Account> account =
        account(
            ActorType.of(
                    "restarts", Account.class, () -> keepsItsBalance.supervised(Restart.always()))
                .withState(Integer.class)
                .durable());
    Stream.of(new Deposit(5), new Close(), new Account.Name()).forEach(account::send);
    assertEquals(0, account.ask(new Balance()));
  }

  @Test
  @Tag("DU-18")
  void stateThatDoesNotChangeExpires() {
    ActorType<Account> expiring = type.withStateExpiry(MONTH);
    account(expiring).ask(new Deposit(5));
    time.advance(MONTH.dividedBy(2));
    account(expiring).ask(new Deposit(2));
    time.advance(MONTH.minusSeconds(1));
    restart();
    assertEquals(7, account(expiring).ask(new Balance()));
    time.advance(MONTH.minusSeconds(1));
    restart();
    assertEquals(7, account(expiring).ask(new Balance()), "the last reply has renewed the state");
    time.advance(MONTH);
    restart();
    assertEquals(0, account(expiring).ask(new Balance()));
  }

  /// Every change of the stored data delays the expiry, even if the state stays the same. Such
  /// changes are a new reminder, a stored reply, and a sent message.
  @Test
  @Tag("DU-18")
  void actorThatRunsKeepsItsStateBeyondItsExpiry() {
    ActorType<Account> expiring = type.withStateExpiry(MONTH);
    account(expiring).ask(new Deposit(5));
    time.advance(MONTH.multipliedBy(2));
    assertEquals(5, account(expiring).ask(new Balance()));
    account(expiring).ask(new Account.Transfer(0, system.actor(type, "b")));
    restart();
    assertEquals(5, account(expiring).ask(new Balance()));
  }

  @Test
  @Tag("DU-18")
  void expiryHasToBePositive() {
    assertThrows(IllegalArgumentException.class, () -> type.withStateExpiry(Duration.ZERO));
  }

  /// The actor deletes its state, and then sends a message to another actor.
  @Test
  @Tag("DU-18")
  void deletedStateDoesNotComeBack() {
    ActorType<Account> expiring = type.withStateExpiry(MONTH);
    account(expiring).ask(new Deposit(5));
    account(expiring).ask(new Close());
    account(expiring).ask(new Account.Transfer(0, system.actor(type, "b")));
    assertEquals(Optional.empty(), stored());
  }
}
