import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.store.Stores;
import java.nio.file.Path;

sealed interface Customer {}

record MoveTo(String address) implements Customer, Request<Customer, String> {}

record Address() implements Customer, Request<Customer, String> {}

String handle(String address, Customer message, Context<Customer> ctx) {
  return switch (message) {
    case MoveTo move -> {
      ctx.reply(move, "from " + address + " to " + move.address());
      yield move.address();
    }
    case Address read -> {
      ctx.reply(read, address);
      yield address; // the same object, so nothing is written
    }
  };
}

final ActorType<Customer> customers =
    ActorType.statefulFrom("customer", Customer.class, String.class, "nowhere", this::handle)
        .durable();

void main() {
  var store = Stores.sqlite(Path.of("customers.db"));
  try (var system = ActorSystem.create("shop", s -> s.withStore(store).withTypes(customers))) {
    IO.println(system.actor(customers, "4711").ask(new MoveTo("Mill Lane")));
    IO.println("Erased: " + system.erase(customers, "4711"));
    IO.println("Address: " + system.actor(customers, "4711").ask(new Address()));
    IO.println("Stored customers: " + system.names(customers, "", 10));
  }
}
