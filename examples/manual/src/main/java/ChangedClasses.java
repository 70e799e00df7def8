import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.codec.KnownAs;
import dev.talma.store.Stores;
import java.nio.file.Path;

interface Version1 {
  record Customer(String name, int points) {}
}

interface Version2 {
  record Customer(@KnownAs("name") String fullName, long points, String language) {
    Customer(String fullName, long points) { // for stored data without a language
      this(fullName, points, "en");
    }
  }
}

sealed interface Message {}

record Show() implements Message, Request<Message, String> {}

<S> void run(Class<S> stateClass, S initial) {
  var customers =
      ActorType.stateful(
              "customer",
              Message.class,
              stateClass,
              () -> initial,
              (state, message, ctx) -> {
                switch (message) {
                  case Show show -> ctx.reply(show, state.toString());
                }
                return state;
              })
          .durable();
  var store = Stores.sqlite(Path.of("customers.db"));
  try (var system = ActorSystem.create("shop", s -> s.withStore(store).withTypes(customers))) {
    IO.println(system.actor(customers, "ada").ask(new Show()));
  }
}

void main() {
  run(Version1.Customer.class, new Version1.Customer("Ada", 120)); // stores this state
  run(Version2.Customer.class, new Version2.Customer("nobody", 0, "de")); // loads the stored state
}
