import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.store.Stores;
import java.nio.file.Path;

record Visit() implements Request<Visit, Integer> {} // a message whose reply is an Integer

Actor<Visit> counter() {
  return Actor.stateful(
      () -> 0, // the initial state
      (count, visit, ctx) -> {
        ctx.reply(visit, count + 1);
        return count + 1; // the next state
      });
}

void main() {
  var type = ActorType.of("counter", Visit.class, this::counter).withState(Integer.class).durable();
  var store = Stores.sqlite(Path.of("visits.db"));
  try (var system = ActorSystem.create("demo", s -> s.withStore(store))) {
    IO.println("Visits: " + system.actor(type, "home").ask(new Visit()));
  }
}
