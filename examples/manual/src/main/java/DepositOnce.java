import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.store.Stores;
import java.nio.file.Path;

sealed interface Wallet {
  record Deposit(long cents) implements Wallet, Request<Wallet, Long> {}
}

final ActorType<Wallet> wallets =
    ActorType.stateful(
            "wallet",
            Wallet.class,
            Long.class,
            () -> 0L,
            (balance, message, ctx) ->
                switch (message) {
                  case Wallet.Deposit deposit -> {
                    ctx.reply(deposit, balance + deposit.cents());
                    yield balance + deposit.cents();
                  }
                })
        .durable();

void main() {
  var store = Stores.sqlite(Path.of("deposits.db"));
  try (var system = ActorSystem.create("bank", s -> s.withStore(store).withTypes(wallets))) {
    ActorRef<Wallet> ada = system.actor(wallets, "ada");
    IO.println("First: " + ada.askOnce("payment-1", new Wallet.Deposit(100)));
    IO.println("Repeated: " + ada.askOnce("payment-1", new Wallet.Deposit(100)));
    IO.println("Another id: " + ada.askOnce("payment-2", new Wallet.Deposit(100)));
    try {
      ada.askOnce("payment-1", new Wallet.Deposit(999));
    } catch (RequestFailedException e) {
      IO.println("Another amount: " + e.getCause().getClass().getSimpleName());
    }
  }
}
