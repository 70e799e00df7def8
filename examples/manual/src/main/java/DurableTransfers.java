import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.Supervision;
import dev.talma.store.Stores;
import java.nio.file.Path;

sealed interface Wallet {
  record Credit(long cents) implements Wallet {}

  record Pay(long cents, String to) implements Wallet, Request<Wallet, Done> {}

  record Balance() implements Wallet, Request<Wallet, Long> {}
}

final ActorType<Wallet> wallets =
    ActorType.of(
            "wallet",
            Wallet.class,
            () -> Actor.handler(Wallet.class, WalletHandler::new).supervised(Supervision.resume()))
        .withState(Long.class)
        .durable();

final class WalletHandler implements Handler<Wallet> {
  private long balance;

  @Override
  public void init(Context<Wallet> ctx) {
    balance = ctx.saved(Long.class).orElse(0L); // empty for a new name
  }

  @Override
  public void handle(Wallet message, Context<Wallet> ctx) {
    switch (message) {
      case Wallet.Credit(long cents) -> balance += cents;
      case Wallet.Pay pay -> {
        balance -= pay.cents();
        ctx.system().actor(wallets, pay.to()).send(new Wallet.Credit(pay.cents()));
        ctx.reply(pay);
      }
      case Wallet.Balance request -> ctx.reply(request, balance);
    }
    ctx.save(balance);
  }
}

sealed interface FeeWallet {}

record PayWithFee(long cents, String to) implements FeeWallet, Request<FeeWallet, Done> {}

record FeeFor(long cents) implements Request<FeeFor, Long> {}

final ActorType<FeeFor> tariffs =
    ActorType.of(
        "tariff",
        FeeFor.class,
        () -> Actor.handler(() -> (fee, ctx) -> ctx.reply(fee, fee.cents() / 100)));

final class WalletWithFees implements Handler<FeeWallet> {
  private long balance;

  @Override
  public void init(Context<FeeWallet> ctx) {
    balance = ctx.saved(Long.class).orElse(1_000L);
  }

  @Override
  public void handle(FeeWallet message, Context<FeeWallet> ctx) {
    switch (message) {
      case PayWithFee pay -> pay(pay, ctx);
    }
  }

  private void pay(PayWithFee pay, Context<FeeWallet> ctx) {
    long fee = ctx.system().actor(tariffs, "eu").ask(new FeeFor(pay.cents())); // first the ask
    balance -= pay.cents() + fee; // then the changes, which share one commit
    ctx.save(balance);
    ctx.system().actor(wallets, pay.to()).send(new Wallet.Credit(pay.cents()));
    ctx.reply(pay);
  }
}

void main() throws InterruptedException {
  var withFees =
      ActorType.of(
              "wallet-with-fees",
              FeeWallet.class,
              () ->
                  Actor.handler(FeeWallet.class, WalletWithFees::new)
                      .supervised(Supervision.resume()))
          .withState(Long.class)
          .durable();
  var store = Stores.sqlite(Path.of("transfers.db"));
  try (var system =
      ActorSystem.create("bank", s -> s.withStore(store).withTypes(wallets, withFees))) {
    system.actor(wallets, "ada").send(new Wallet.Credit(100));
    system.actor(wallets, "ada").ask(new Wallet.Pay(30, "bob"));
    system.actor(withFees, "eve").ask(new PayWithFee(200, "bob"));
    while (system.actor(wallets, "bob").ask(new Wallet.Balance()) < 230) {
      Thread.sleep(20);
    }
    IO.println("Ada: " + system.actor(wallets, "ada").ask(new Wallet.Balance()));
    IO.println("Bob: " + system.actor(wallets, "bob").ask(new Wallet.Balance()));
  }
}
