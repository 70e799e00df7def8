package dev.talma.project;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.durable.ParkedWork;
import dev.talma.durable.Retries;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.TalmaExtension;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The test in the guide to durable actors. The cart ends before its reminder is due, because the
/// cart is idle.
class DurableSnippetsTest {
  sealed interface Cart {
    record Add(String item) implements Cart, Request<Cart, Done> {}

    record Remind() implements Cart {}

    record IsReminded() implements Cart, Request<Cart, Boolean> {}
  }

  static final ActorType<Cart> CART =
      ActorType.of("cart", Cart.class, DurableSnippetsTest::cart)
          .withState(Boolean.class)
          .withIdleTimeout(Duration.ofMinutes(1))
          .durable();

  static Actor<Cart> cart() {
    return Actor.stateful(
        () -> false,
        (isReminded, message, ctx) ->
            switch (message) {
              case Cart.Add add -> {
                ctx.remind("forgotten", Duration.ofHours(1), new Cart.Remind());
                ctx.reply(add);
                yield false;
              }
              case Cart.Remind _ -> true;
              case Cart.IsReminded get -> {
                ctx.reply(get, isReminded);
                yield isReminded;
              }
            });
  }

  @RegisterExtension
  final TalmaExtension talma =
      TalmaExtension.with(test ->
          test.withVirtualTime().withSystem(s -> s.withStore(new MemoryStore()).withTypes(CART)));

  @Test
  void reminderComesAfterAnHour(TestSystem system) {
    system.actor(CART, "ada").ask(new Cart.Add("book"));
    system.advanceThrough(Duration.ofHours(1));
    assertTrue(system.actor(CART, "ada").ask(new Cart.IsReminded()));
  }

  @Test
  void cartSurvivesMoves(TestSystem system) {
    var cart = system.actor(TestActors.moving(CART), "ada");
    cart.ask(new Cart.Add("book"));
    system.advanceThrough(Duration.ofHours(1));
    assertTrue(cart.ask(new Cart.IsReminded()));
  }

  sealed interface Account {
    record Transfer(long cents, String to) implements Account {}

    record Credit(long cents) implements Account {}

    record Fee() implements Account {}
  }

  static final ActorType<Account> ACCOUNT =
      ActorType.of("account", Account.class, DurableSnippetsTest::account)
          .withState(Long.class)
          .durable();

  static Actor<Account> account() {
    return (mailbox, ctx) -> {
      long balance = ctx.saved(Long.class).orElse(0L);
      ctx.remindEvery("fee", Duration.ofDays(30), new Account.Fee());
      for (Account message : mailbox) {
        switch (message) {
          case Account.Transfer(long cents, String to) -> {
            ctx.system().actor(ACCOUNT, to).send(new Account.Credit(cents)); // a stored message
            balance -= cents;
          }
          case Account.Credit(long cents) -> balance += cents;
          case Account.Fee() -> balance -= 100;
        }
        ctx.save(balance);
      }
    };
  }

  static ActorType<Cart> patientCart() {
    return CART.withRetries(
        new Retries(10, Backoff.between(Duration.ofSeconds(1), Duration.ofMinutes(5))));
  }

  static void retryParkedWork(ActorSystem system) {
    ParkedWork parked = system.parkedWork();
    for (ParkedWork.Item item : parked.list(100)) {
      if (!item.isPartlyDone()) {
        parked.retry(item.id());
      }
    }
  }

  static void printMigrations() {
    System.out.println(Stores.postgresSql());
  }
}
