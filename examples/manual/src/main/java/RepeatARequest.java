import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.store.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

sealed interface Wallet {
  record Deposit(long cents) implements Wallet, Request<Wallet, Long> {}
}

final AtomicBoolean crashes = new AtomicBoolean(true);

long deposit(ActorRef<Wallet> wallet, String id, long cents) throws InterruptedException {
  for (int attempt = 1; ; attempt++) {
    try {
      return wallet.askOnce(id, new Wallet.Deposit(cents), Duration.ofSeconds(10));
    } catch (RequestFailedException e) {
      throw e; // final: a repetition with this id fails again
    } catch (AskException e) {
      if (attempt == 3) {
        throw e; // the outcome is unknown: keep the id, and try again later
      }
      Thread.sleep(Duration.ofSeconds(attempt));
    }
  }
}

void main() throws InterruptedException {
  var wallets =
      ActorType.stateful(
              "wallet",
              Wallet.class,
              Long.class,
              () -> 0L,
              (balance, message, ctx) -> {
                if (crashes.getAndSet(false)) {
                  throw new IllegalStateException("The first request fails");
                }
                return switch (message) {
                  case Wallet.Deposit deposit -> {
                    ctx.reply(deposit, balance + deposit.cents());
                    yield balance + deposit.cents();
                  }
                };
              })
          .durable();
  var store = Stores.sqlite(Path.of("repeats.db"));
  try (var system = ActorSystem.create("bank", s -> s.withStore(store).withTypes(wallets))) {
    IO.println(deposit(system.actor(wallets, "ada"), "payment-1", 100));
  }
}
