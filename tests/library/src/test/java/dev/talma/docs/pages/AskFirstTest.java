package dev.talma.docs.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.TalmaExtension;
import dev.talma.testkit.junit.TolerateCrashes;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The rule "ask first, then change" of the page about durable actors.
class AskFirstTest {
  record FeeFor(long cents) implements Request<FeeFor, Long> {}

  sealed interface Wallet {
    record Pay(long cents, String to) implements Wallet {}

    record PayTooEarly(long cents, String to) implements Wallet {}

    record Credit(long cents) implements Wallet {}

    record Balance() implements Wallet, Request<Wallet, Long> {}
  }

  private static final long REFUSED = 13;

  static final ActorType<FeeFor> TARIFF =
      ActorType.of(
          "tariff",
          FeeFor.class,
          () ->
              Actor.handler(() ->
                  (ask, ctx) -> {
                    if (ask.cents() == REFUSED) {
                      ctx.fail(ask, new IllegalStateException("no tariff"));
                    } else {
                      ctx.reply(ask, 1L);
                    }
                  }));

  static final ActorType<Wallet> WALLET =
      ActorType.of("wallet", Wallet.class, () -> wallet().supervised(Restart.always()))
          .withState(Long.class)
          .durable();

  static Actor<Wallet> wallet() {
    return (mailbox, ctx) -> {
      long balance = ctx.saved(Long.class).orElse(100L);
      for (Wallet message : mailbox) {
        switch (message) {
          case Wallet.Pay(long cents, String to) -> {
            long fee = ctx.system().actor(TARIFF, "eu").ask(new FeeFor(cents)); // first the ask
            ctx.save(balance -= cents + fee); // then the changes, in one commit
            ctx.system().actor(WALLET, to).send(new Wallet.Credit(cents));
          }
          case Wallet.PayTooEarly(long cents, String to) -> {
            ctx.save(balance -= cents);
            ctx.save(balance -= ctx.system().actor(TARIFF, "eu").ask(new FeeFor(cents)));
            ctx.system().actor(WALLET, to).send(new Wallet.Credit(cents));
          }
          case Wallet.Credit(long cents) -> ctx.save(balance += cents);
          case Wallet.Balance ask -> ctx.reply(ask, balance);
        }
      }
    };
  }

  @RegisterExtension
  final TalmaExtension talma =
      TalmaExtension.with(
          test -> test.withSystem(s -> s.withStore(new MemoryStore()).withTypes(WALLET)));

  private static List<Long> balancesAfter(TestSystem system, Wallet payment) {
    ActorRef<Wallet> ada = system.actor(WALLET, "ada");
    ada.send(payment);
    return List.of(
        ada.ask(new Wallet.Balance()), system.actor(WALLET, "bob").ask(new Wallet.Balance()));
  }

  @Test
  void paymentReachesTheOtherWallet(TestSystem system) {
    system.actor(WALLET, "ada").send(new Wallet.Pay(10, "bob"));
    assertEquals(89, system.actor(WALLET, "ada").ask(new Wallet.Balance()));
    system.await("bob is paid", () -> system.actor(WALLET, "bob").ask(new Wallet.Balance()) == 110);
  }

  @Test
  @TolerateCrashes
  void failedAskLeavesBothWalletsAsTheyWere(TestSystem system) {
    assertEquals(List.of(100L, 100L), balancesAfter(system, new Wallet.Pay(REFUSED, "bob")));
  }

  @Test
  @TolerateCrashes
  void askAfterASaveIsRejectedAndLeavesBothWallets(TestSystem system) {
    assertEquals(List.of(100L, 100L), balancesAfter(system, new Wallet.PayTooEarly(10, "bob")));
  }
}
