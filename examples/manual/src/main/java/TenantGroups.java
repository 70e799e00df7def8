import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.store.Stores;
import java.nio.file.Path;
import java.util.Map;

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

ActorSystem open(String group) {
  var store = Stores.sqlite(Path.of(group + ".db")); // in production: Stores.postgres(dataSource)
  return ActorSystem.create(group, s -> s.withStore(store).withTypes(wallets));
}

void main() {
  try (var first = open("group-1");
      var second = open("group-2")) {
    var systemOfTenant = Map.of("acme", first, "globex", first, "initech", second);
    for (String tenant : new String[] {"acme", "initech"}) {
      ActorSystem system = systemOfTenant.get(tenant);
      long balance =
          system.actor(wallets, tenant + "/ada").askOnce("payment-1", new Wallet.Deposit(100));
      IO.println(tenant + " in " + system.name() + ": " + balance);
    }
  }
}
