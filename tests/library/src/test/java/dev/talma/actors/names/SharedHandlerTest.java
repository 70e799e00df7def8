package dev.talma.actors.names;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.support.LoggedErrors;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SharedHandlerTest {
  record Deposit(int cents) implements Request<Deposit, Integer> {}

  private abstract static class Account implements Handler<Deposit> {
    int balance;

    @Override
    public void handle(Deposit deposit, Context<Deposit> ctx) {
      balance += deposit.cents();
      ctx.save(balance);
      ctx.reply(deposit, balance);
    }
  }

  private static final class Wallet extends Account {
    @Override
    public void init(Context<Deposit> ctx) {
      balance = ctx.saved(Integer.class).orElse(0);
    }
  }

  /// Has an injected field, a setting and a field that is shared on purpose.
  private static final class Service implements Handler<Deposit> {
    AtomicLong total = new AtomicLong();
    long fee;
    volatile int last;

    @Override
    public void init(Context<Deposit> ctx) {
      fee = 1_000;
    }

    @Override
    public void handle(Deposit deposit, Context<Deposit> ctx) {
      total.addAndGet(deposit.cents() + fee + last);
      last = deposit.cents();
      ctx.save(deposit.cents());
      ctx.reply(deposit, deposit.cents());
    }
  }

  private final LoggedErrors log = new LoggedErrors(Level.WARN);

  @AfterEach
  void close() {
    log.close();
  }

  private static ActorType<Deposit> type(Supplier<Handler<Deposit>> factory) {
    return ActorType.of("wallet", Deposit.class, () -> Actor.handler(Deposit.class, factory))
        .withState(Integer.class);
  }

  private static void assertRejected(ActorRef<Deposit> wallet) {
    String text = assertThrows(AskException.class, () -> wallet.ask(new Deposit(7))).toString();
    assertTrue(text.matches("(?s).*Wallet .* field balance .*"), text);
  }

  @Test
  @Tag("N-15")
  void secondNameDoesNotStartAfterAFieldHasChanged() {
    var bean = new Wallet();
    var type = type(() -> bean);
    try (var system = ActorSystem.create("bank")) {
      assertEquals(5, system.actor(type, "ada").ask(new Deposit(5)));
      assertRejected(system.actor(type, "bob"));
      assertEquals(6, system.actor(type, "ada").ask(new Deposit(1)));
    }
  }

  @Test
  @Tag("N-15")
  void saveIsRejectedIfBothNamesHaveStartedBeforeTheChange() {
    var bean = new Wallet();
    var type = type(() -> bean);
    try (var system = ActorSystem.create("bank")) {
      assertEquals(0, system.actor(type, "ada").ask(new Deposit(0)));
      assertEquals(0, system.actor(type, "bob").ask(new Deposit(0)));
      assertRejected(system.actor(type, "bob"));
    }
  }

  @Test
  @Tag("N-15")
  void rejectedStartKeepsAMovedStateForTheFixedProgram() {
    var bean = new Wallet();
    var fixed = type(Wallet::new).withRole("worker");
    var shared = type(() -> bean).withRole("worker");
    try (var cluster = DevelopmentCluster.start(1, c -> c.withRoles("caller").withTypes(fixed))) {
      var before = cluster.add(c -> c.withRoles("worker"));
      var ada = cluster.node(0).actor(fixed, "ada");
      assertEquals(5, ada.ask(new Deposit(5)));
      var bob = cluster.node(0).actor(fixed, "bob");
      assertEquals(7, bob.ask(new Deposit(7)));
      var faulty = cluster.add(c -> c.withRoles("worker").withTypes(shared));
      cluster.leave(before);
      String _ = log.next("crashed outside of any message");
      var _ = cluster.add(c -> c.withRoles("worker"));
      cluster.leave(faulty);
      assertEquals(List.of(5, 7), List.of(ada.ask(new Deposit(0)), bob.ask(new Deposit(0))));
    }
  }

  private static void assertAccepted(Supplier<Handler<Deposit>> factory, String... names) {
    var type = type(factory);
    try (var system = ActorSystem.create("bank")) {
      for (String name : names) {
        ActorRef<Deposit> actor = system.actor(type, name);
        assertEquals(100, actor.ask(new Deposit(100)));
        actor.stop();
      }
    }
  }

  @Test
  @Tag("N-15")
  void correctHandlersAreAccepted() {
    assertAccepted(Wallet::new, "ada", "bob", "eve");
    var service = new Service();
    assertAccepted(() -> service, "ada", "bob", "eve");
    var single = new Wallet();
    assertAccepted(() -> single, "ada", "ada", "ada");
    assertAccepted(() -> single, "bob"); // in another system
  }
}
