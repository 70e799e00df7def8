import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.store.Stores;
import java.nio.file.Path;

record Deposit(long cents) implements Request<Deposit, Long> {}

final ActorType<Deposit> wallets =
    ActorType.stateful(
            "wallet",
            Deposit.class,
            Long.class,
            () -> 0L,
            (balance, deposit, ctx) -> {
              ctx.reply(deposit, balance + deposit.cents());
              return balance + deposit.cents();
            })
        .durable();

void main() {
  var store = Stores.sqlite(Path.of("deposits.db"));
  try (var system = ActorSystem.create("bank", s -> s.withStore(store).withTypes(wallets))) {
    ActorRef<Deposit> ada = system.actor(wallets, "ada");
    IO.println("First: " + ada.askOnce("payment-1", new Deposit(100)));
    IO.println("Repeated: " + ada.askOnce("payment-1", new Deposit(100)));
    IO.println("Another id: " + ada.askOnce("payment-2", new Deposit(100)));
    try {
      ada.askOnce("payment-1", new Deposit(999));
    } catch (RequestFailedException e) {
      IO.println("Another amount: " + e.getCause().getClass().getSimpleName());
    }
  }
}
