import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.store.Stores;
import java.nio.file.Path;

record MoveTo(String address) implements Request<MoveTo, String> {}

String move(String address, MoveTo move, Context<MoveTo> ctx) {
  ctx.reply(move, "from " + address + " to " + move.address());
  return move.address();
}

void main() {
  var customers =
      ActorType.stateful("customer", MoveTo.class, String.class, () -> "nowhere", this::move)
          .durable();
  var store = Stores.sqlite(Path.of("customers.db"));
  try (var system = ActorSystem.create("shop", s -> s.withStore(store).withTypes(customers))) {
    IO.println(system.actor(customers, "4711").ask(new MoveTo("Mill Lane")));
    IO.println("Erased: " + system.erase(customers, "4711"));
    IO.println("Stored customers: " + system.names(customers, "", 10));
  }
}
