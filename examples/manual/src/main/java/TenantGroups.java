import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.store.Stores;
import java.nio.file.Path;
import java.util.Map;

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
      long balance = system.actor(wallets, tenant + "/ada").askOnce("payment-1", new Deposit(100));
      IO.println(tenant + " in " + system.name() + ": " + balance);
    }
  }
}
