import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.store.Stores;
import java.nio.file.Path;

sealed interface Wallet {
  record Deposit(long cents) implements Wallet, Request<Wallet, Long> {}
}

final ActorType<Wallet> wallets =
    ActorType.statefulFrom(
            "wallet",
            Wallet.class,
            Long.class,
            0L, // the state of a name that the store does not have yet
            (balance, message, ctx) ->
                switch (message) {
                  case Wallet.Deposit deposit -> {
                    ctx.reply(deposit, balance + deposit.cents());
                    yield balance + deposit.cents();
                  }
                })
        .durable();

void main() {
  for (int run = 1; run <= 2; run++) { // as if the program were started twice
    var store = Stores.sqlite(Path.of("wallets.db"));
    try (var system = ActorSystem.create("bank", s -> s.withStore(store).withTypes(wallets))) {
      IO.println("Run " + run + ": " + system.actor(wallets, "ada").ask(new Wallet.Deposit(100)));
    }
  }
}
